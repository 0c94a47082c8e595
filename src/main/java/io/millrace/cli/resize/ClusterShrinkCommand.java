package io.millrace.cli.resize;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import io.millrace.http.admin.AdminNodeResource.DrainStatus;
import io.millrace.http.admin.ClusterOverview;
import io.millrace.http.admin.ResizeResource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Drains several brokers at once, and removes each one when the operator has stopped it. */
@Command(
        name = "shrink",
        description =
                "Drain brokers, and remove them from the cluster once you have stopped them. Prompts for confirmation.")
public final class ClusterShrinkCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Parameters(paramLabel = "broker-id", arity = "1..*", split = ",", description = "IDs of the brokers to remove.")
    private List<Integer> brokers = new ArrayList<>();

    @Option(
            names = "--reduce-replicas",
            description = "Lower the replication factor of topics that have more replicas than the remaining brokers.")
    private boolean reduceReplicas;

    @Option(
            names = "--no-remove",
            description = "Exit when the brokers are drained. Run the command again to remove them.")
    private boolean noRemove;

    @Mixin
    private ResizeOptions options = new ResizeOptions();

    @Mixin
    private NodeOptions node = new NodeOptions();

    public ClusterShrinkCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        ResizeRun run = new ResizeRun(console, clock, node.httpClient(), options);
        ClusterOverview cluster = cluster();
        Set<Integer> registered = states(cluster).keySet();
        List<Integer> leaving = registered.stream().filter(brokers::contains).toList();
        brokers.stream()
                .filter(id -> !registered.contains(id))
                .forEach(id -> console.printErr(
                        "Warning: broker " + id + " is not registered. It has been removed, or the ID is wrong."));
        if (leaving.isEmpty()) {
            run.nothingToDo("Nothing to remove. The cluster has brokers " + registered + ".");
            return ExitCode.OK;
        }
        if (!noRemove) {
            requireRemovable(leaving, cluster.answeredBy());
        }
        String title = "Drain brokers " + leaving + (noRemove ? "." : ", and remove them once they are stopped.");
        var body = new ResizeResource.Shrink(leaving, reduceReplicas, options.maxMoves.orElse(null));
        run.execute(title, "/admin/cluster/shrink", body, () -> {
            for (int broker : leaving) {
                awaitDrained(run, broker);
            }
            run.report("Brokers " + leaving + " are drained.");
            if (!noRemove) {
                removeWhenStopped(run, leaving);
            }
        });
        return ExitCode.OK;
    }

    private void requireRemovable(List<Integer> leaving, int connectedTo) {
        if (leaving.contains(connectedTo) && !options.change.dryRun()) {
            throw CommandFailure.usage("This command is connected to broker " + connectedTo
                    + ", which is to be removed. Set --http to a broker that remains.");
        }
    }

    /** A broker holds more than replicas, such as the files of tables. */
    private void awaitDrained(ResizeRun run, int broker) throws InterruptedException {
        long sinceMs = clock.monotonicMs();
        while (true) {
            DrainStatus drain = drainStatus(broker);
            if (drain.finished()) {
                return;
            }
            String remaining = String.join(" ", drain.remaining());
            if (!drain.running() && run.isStalledSince(sinceMs)) {
                throw CommandFailure.failed("Broker " + broker + " is down and still holds data. " + remaining
                        + " Start it, and run the command again.");
            }
            run.pause("Waiting for broker " + broker + ". " + remaining);
        }
    }

    private void removeWhenStopped(ResizeRun run, List<Integer> leaving) throws InterruptedException {
        Map<Integer, String> states = states(cluster());
        while (!Collections.disjoint(states.keySet(), leaving)) {
            Optional<Integer> stopped = nextToRemove(states, leaving);
            run.pause(
                    stopped.isPresent() && !drainStatus(stopped.get()).running()
                            ? remove(stopped.get())
                            : stopInstruction(states, leaving));
            states = states(cluster());
        }
        run.report("The cluster now has brokers " + states.keySet()
                + ". Remove the other addresses from their 'cluster' config.");
    }

    /** A broker that died during its startup is never fenced, and stays unreachable. */
    static Optional<Integer> nextToRemove(Map<Integer, String> states, List<Integer> leaving) {
        return inState(states, "FENCED", "UNREACHABLE", "STARTING", "JOINING")
                .filter(leaving::contains)
                .findFirst();
    }

    private DrainStatus drainStatus(int broker) throws InterruptedException {
        return node.httpClient()
                .withTimeout(Duration.ofMinutes(1))
                .get("/admin/brokers/" + broker + "/drain", DrainStatus.class);
    }

    private String remove(int broker) throws InterruptedException {
        BrokerHttpClient.Response response = node.httpClient().send("DELETE", "/admin/brokers/" + broker, "");
        if (response.status() >= ResizeRun.SERVER_ERROR) {
            return "Removing broker " + broker + " failed with HTTP status " + response.status()
                    + ". Retrying. 'millrace cluster status' shows whether there is a quorum.";
        }
        node.httpClient().requireSuccess(response);
        return "Removed broker " + broker + ".";
    }

    /** A broker votes until it is removed, so only as many may stop at a time as leave a majority running. */
    static String stopInstruction(Map<Integer, String> states, List<Integer> leaving) {
        List<Integer> running = inState(states, "ACTIVE").toList();
        List<Integer> inTransition = leaving.stream()
                .filter(id -> states.containsKey(id) && !running.contains(id))
                .toList();
        if (!inTransition.isEmpty()) {
            return "Waiting until brokers " + inTransition + " are down.";
        }
        int spare = running.size() - (states.size() / 2 + 1);
        return spare <= 0
                ? "Stopping a broker now would leave the metadata quorum without a majority. First start the brokers that are down."
                : "Stop brokers "
                        + running.stream()
                                .filter(leaving::contains)
                                .limit(spare)
                                .toList() + " now, and no others. Each one is removed when it is down.";
    }

    private static Stream<Integer> inState(Map<Integer, String> states, String... wanted) {
        return states.keySet().stream()
                .filter(id -> List.of(wanted).contains(states.get(id)))
                .sorted();
    }

    private ClusterOverview cluster() throws InterruptedException {
        return node.httpClient().get("/admin/cluster", ClusterOverview.class);
    }

    private static Map<Integer, String> states(ClusterOverview cluster) {
        Map<Integer, String> states = new TreeMap<>();
        cluster.brokers().forEach(broker -> states.put(broker.id(), broker.state()));
        return states;
    }
}
