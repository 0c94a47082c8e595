package io.millrace.cli.cluster;

import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.Endpoint;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.startup.QuorumLossDecisions;
import io.millrace.metadata.controller.startup.QuorumLossDecisions.Losses;
import io.millrace.metadata.log.UnsafeQuorumRecovery;
import io.millrace.metadata.quorum.MetadataLogState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Recovers a cluster that has permanently lost its majority. No broker may decide this on its own. */
@Command(
        name = "recover",
        description = {
            "Recover a cluster after a majority of its brokers have permanently lost their disks.",
            "Run this command on the data directory of a surviving broker while that broker is stopped."
                    + " It shows the data loss and prompts for confirmation."
        })
final class ClusterRecoverCommand implements Callable<Integer> {
    private static final int PROBE_TIMEOUT_MS = 1_000;

    private final Console console;

    @Option(
            names = "--data",
            paramLabel = "dir",
            required = true,
            description = "Data directory of the stopped broker (the one in its log.dirs that holds the metadata log).")
    private Path data = Path.of("");

    @Option(
            names = "--lost",
            paramLabel = "broker-id",
            required = true,
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            description = "Comma-separated IDs of the brokers whose disks are permanently lost.")
    private Set<Integer> lost = new TreeSet<>();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    ClusterRecoverCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        try (UnsafeQuorumRecovery journal = UnsafeQuorumRecovery.open(data)) {
            MetadataLogState state = journal.state();
            Set<Integer> left =
                    survivors(state.voters(), state.state().image().brokers().keySet());
            Decision<Losses> decision = QuorumLossDecisions.recover(state.state(), lost, new SecureRandom());
            change.confirm(console, plan(journal, left, decision.reply()));
            journal.removeLostVoters(lost, decision.changes());
            console.printlnAndFlush(
                    "Recovered the cluster with " + nodes(left) + ". Start " + (left.size() == 1 ? "it" : "them")
                            + " as usual. Replacement brokers can rejoin with the IDs of the lost brokers and empty log"
                            + " directories. Their replicas are then rebuilt."
                            + " For a lost broker that you do not replace, run 'millrace broker retire ID'.");
            return ExitCode.OK;
        } catch (IOException unusable) {
            throw CommandFailure.failed(FileErrorMessages.describe(unusable), unusable);
        }
    }

    private Set<Integer> survivors(Set<Integer> voters, Set<Integer> registered) {
        Set<Integer> left = new TreeSet<>(voters);
        List<Integer> unknown = lost.stream()
                .filter(id -> !voters.contains(id) && !registered.contains(id))
                .toList();
        if (!unknown.isEmpty()) {
            throw CommandFailure.usage(
                    "The cluster has no " + nodes(unknown) + ". It consists of " + nodes(left) + ".");
        }
        left.removeAll(lost);
        if (left.isEmpty()) {
            throw CommandFailure.usage("--lost lists every broker in the cluster. Omit the surviving brokers.");
        }
        if (2 * left.size() > voters.size()) {
            throw CommandFailure.failed("No recovery is needed: " + nodes(left) + " are a majority of " + nodes(voters)
                    + ". Start them, and then start the others, with empty log directories if necessary.");
        }
        return left;
    }

    private List<String> plan(UnsafeQuorumRecovery journal, Set<Integer> survivors, Losses losses) {
        List<String> plan = new ArrayList<>();
        plan.add("The cluster will continue with " + nodes(survivors) + " and without " + nodes(lost)
                + ", using the metadata in " + data.toAbsolutePath() + " as of "
                + journal.lastWritten().truncatedTo(ChronoUnit.SECONDS) + ".");
        plan.add("Records and metadata changes that the lost brokers committed after that time without this"
                + " broker will be lost.");
        if (!losses.behind().isEmpty()) {
            plan.add(DisplayFormat.count(losses.behind().size(), "partition")
                    + " may lose records, because the surviving replicas were not in sync: "
                    + DisplayFormat.names(losses.behind()) + ".");
        }
        if (!losses.gone().isEmpty()) {
            plan.add(DisplayFormat.count(losses.gone().size(), "partition")
                    + " will be empty, because no replica survives: " + DisplayFormat.names(losses.gone()) + ".");
        }
        if (survivors.size() > 1) {
            plan.add("Confirm only on the surviving broker that shows the latest time above. Nothing is changed"
                    + " unless you confirm.");
        }
        journal.state().state().image().brokers().values().stream()
                .filter(broker -> lost.contains(broker.nodeId()))
                .forEach(broker -> listeningEndpoint(broker)
                        .ifPresent(endpoint -> plan.add(
                                "Broker %s may not be lost: %s:%s accepts connections. Stop it unless it is a replacement with empty disks."
                                        .formatted(broker.nodeId(), endpoint.host(), endpoint.port()))));
        plan.add("Never restart the lost brokers with their old disks. They could form a second cluster (split"
                + " brain).");
        return plan;
    }

    private static Optional<Endpoint> listeningEndpoint(BrokerRegistration broker) {

        return broker.endpoints().stream()
                .filter(endpoint -> !endpoint.host().isEmpty())
                .filter(endpoint -> acceptsConnections(new InetSocketAddress(endpoint.host(), endpoint.port())))
                .findFirst();
    }

    private static String nodes(Collection<Integer> numbers) {
        return (numbers.size() == 1 ? "broker " : "brokers ")
                + numbers.stream().sorted().map(String::valueOf).collect(Collectors.joining(", "));
    }

    static boolean acceptsConnections(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, PROBE_TIMEOUT_MS);
            return true;
        } catch (IOException unreachable) {
            return false;
        }
    }
}
