package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.ClientErrors;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import io.millrace.common.text.Amounts;
import io.millrace.feature.mirror.cli.failback.FailbackReplicator;
import io.millrace.feature.mirror.cli.failback.FailbackTopics;
import io.millrace.feature.mirror.cli.failback.FailbackVerifier;
import io.millrace.feature.mirror.cli.failback.RetriableErrors;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mirror back}: replicates new records to the original cluster after a cut-over, so that failback stays
 * possible.
 */
@Command(
        name = "back",
        description = {
            "Replicate new records back to the source cluster, so that you can roll back a migration.",
            "  millrace mirror back --to kafka:9092",
            "Runs until it is interrupted. When restarted, it resumes where it stopped."
        })
final class MirrorBackCommand implements Callable<Integer> {
    private static final long STATUS_MS = 5_000;
    private static final long PAUSE_MS = 2_000;

    private final Console console;
    private final Clock clock;

    @Option(
            names = "--to",
            paramLabel = "host:port",
            required = true,
            description = "Bootstrap servers of the source cluster.")
    private String to = "";

    @Option(
            names = "--to-config",
            paramLabel = "file",
            description = "Properties file with the Kafka client configuration for the source cluster.")
    private Optional<Path> toConfig = Optional.empty();

    @Option(
            names = "--topics",
            paramLabel = "name",
            split = ",",
            description = "Topics to replicate back. * matches any characters. Default: all topics that have the same"
                    + " topic ID on both clusters.")
    private List<String> topics = List.of("*");

    @Option(names = "--exclude-topics", paramLabel = "name", split = ",", description = "Topics to exclude.")
    private List<String> withoutTopics = List.of();

    @Option(
            names = "--finish",
            description = "Exit after all records are replicated and both clusters are verified. Stop the producers of"
                    + " this cluster first.")
    private boolean finish;

    @Option(
            names = "--quiet-period",
            paramLabel = "duration",
            description = "With --finish, how long this cluster must be without writes. Default: twice the longest"
                    + " recent pause between writes, at least 5s and at most 45s.")
    private Optional<Duration> quietPeriod = Optional.empty();

    @Mixin
    private CheckOptions checks = new CheckOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private ClientOptions options = new ClientOptions();

    private long written;
    private String waitingFor = "";

    MirrorBackCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        Map<String, Object> there =
                new HashMap<>(toConfig.map(ClientOptions::load).orElse(Map.of()));
        there.put("bootstrap.servers", to);
        there.putIfAbsent("enable.metrics.push", "false");
        there.putIfAbsent("request.timeout.ms", Integer.toString(options.timeoutMs()));
        there.putIfAbsent("default.api.timeout.ms", there.get("request.timeout.ms"));
        NamePatterns wanted = new NamePatterns(topics);
        NamePatterns unwanted = new NamePatterns(withoutTopics);
        Set<Check> skipped = checks.skipped();
        try (Admin here = options.admin();
                Admin other = Admin.create(there)) {
            FailbackTopics selection =
                    new FailbackTopics(here, other, name -> wanted.matches(name) && !unwanted.matches(name));
            change.confirm(console, plan(selection.find()));
            keepWriting(new FailbackVerifier(selection, options.properties(Map.of()), there), skipped);
            return ExitCode.OK;
        } catch (ExecutionException | KafkaException failed) {
            throw isReplaced(failed)
                    ? CommandFailure.failed(
                            "This process was fenced by another 'millrace mirror back' to " + to
                                    + ". Only one can run at a time.",
                            failed)
                    : ClientErrors.explain(failed);
        }
    }

    private List<String> plan(FailbackTopics.Selection found) {
        if (found.shared().isEmpty()) {
            throw CommandFailure.failed("No topic on this cluster was migrated from " + to
                    + ". Topics are matched by topic ID, not by name.");
        }
        List<String> plan = new ArrayList<>();
        plan.add("New records will be replicated to " + to + ". No other producer may write to these topics there: "
                + DisplayFormat.names(List.copyOf(found.shared().keySet())));
        if (!found.growing().isEmpty()) {
            plan.add("Partitions that were added on this cluster will be added at the source: "
                    + DisplayFormat.names(List.copyOf(found.growing())));
        }
        if (!found.onlyHere().isEmpty()) {
            plan.add("These topics were not migrated from the source and will not be replicated back: "
                    + DisplayFormat.names(List.copyOf(found.onlyHere().keySet())));
        }
        return plan;
    }

    private static boolean isReplaced(Throwable failed) {
        for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
            if (cause instanceof ProducerFencedException || cause instanceof InvalidProducerEpochException) {
                return true;
            }
        }
        return false;
    }

    /**
     * Retries while a cluster is temporarily unavailable, because this runs for as long as the other cluster is kept.
     */
    private void keepWriting(FailbackVerifier verifier, Set<Check> skipped)
            throws ExecutionException, InterruptedException {
        boolean begun = false;
        while (true) {
            try (FailbackReplicator back = new FailbackReplicator(verifier.settingsHere(), verifier.settingsThere())) {
                FailbackTopics.Selection found = verifier.topics().find();
                verifier.topics().addPartitions(found);
                begun |= !found.growing().isEmpty(); // The new partitions may not have leaders yet.
                back.begin(found.partitions());
                begun = true;
                if (write(back, verifier, found, skipped)) {
                    return;
                }
            } catch (ExecutionException | KafkaException failed) {
                Optional<String> passing = RetriableErrors.of(failed);
                if (!begun || passing.isEmpty()) {
                    throw failed;
                }
                console.printErr("One of the clusters is unavailable. Replication will resume when both respond: "
                        + passing.get());
                Thread.sleep(PAUSE_MS);
            }
        }
    }

    /** Returns true once it has finished, and false when the partitions have changed and it has to begin again. */
    private boolean write(
            FailbackReplicator back, FailbackVerifier verifier, FailbackTopics.Selection begun, Set<Check> skipped)
            throws ExecutionException, InterruptedException {
        long nextStatusMs = clock.monotonicMs();
        while (true) {
            int records = back.step();
            written += records;
            boolean done = finish && records == 0 && back.lag() == 0 && isQuiet(back, verifier, begun);
            boolean onlyWaiting = records == 0 && !waitingFor.isEmpty();
            if (!done && (onlyWaiting || clock.monotonicMs() < nextStatusMs)) {
                continue;
            }
            FailbackTopics.Selection found = verifier.topics().find();
            if (!found.shared().equals(begun.shared())) {
                console.printErr("Topics or partitions have changed. Continuing with the current ones.");
                return false;
            }
            Map<String, Map<TopicPartition, OffsetAndMetadata>> committed =
                    committedOffsets(verifier.topics().here());
            List<Difference> unmoved = back.commitGroupOffsets(committed);
            long lost = back.deleted();
            console.printErr("Replicated " + DisplayFormat.count(written, "record") + " back, lag: " + back.lag() + "."
                    + (lost == 0
                            ? ""
                            : " " + Amounts.count(lost, "offset was", "offsets were")
                                    + " deleted here before being replicated."));
            if (!done) {
                unmoved.forEach(difference -> console.printErr(difference.message()));
            } else if (isVerified(back, verifier, found, committed, unmoved, skipped)) {
                back.finish();
                console.printErr("Applications can resume on " + to + ".");
                return true;
            }
            nextStatusMs = clock.monotonicMs() + STATUS_MS;
        }
    }

    private boolean isQuiet(FailbackReplicator back, FailbackVerifier verifier, FailbackTopics.Selection found)
            throws ExecutionException, InterruptedException {
        Optional<String> pending =
                verifier.pending(back, found.partitions(), clock.nowMs(), quietPeriod.map(Duration::toMillis));
        pending.filter(reason -> !reason.equals(waitingFor)).ifPresent(console::printErr);
        waitingFor = pending.orElse("");
        return pending.isEmpty();
    }

    /** False if records arrived during the verification; a difference ends the command. */
    private boolean isVerified(
            FailbackReplicator back,
            FailbackVerifier verifier,
            FailbackTopics.Selection found,
            Map<String, Map<TopicPartition, OffsetAndMetadata>> committed,
            List<Difference> unmoved,
            Set<Check> skipped)
            throws ExecutionException, InterruptedException {
        List<Difference> differences = new ArrayList<>(verifier.verify(back, found, committed, skipped));
        if (back.lag() > 0) {
            return false;
        }
        differences.addAll(unmoved);
        long lost = back.deleted();
        if (lost > 0) {
            differences.add(Difference.different(
                    Check.RECORDS,
                    Amounts.count(lost, "offset was", "offsets were") + " deleted here before being replicated."));
        }
        Verification.of(found.partitions().size(), differences, skipped)
                .require(
                        console,
                        "Resolve these differences before you move applications to " + to
                                + ". --skip-checks can skip every check except records.");
        return true;
    }

    private static Map<String, Map<TopicPartition, OffsetAndMetadata>> committedOffsets(Admin here)
            throws ExecutionException, InterruptedException {
        Map<String, ListConsumerGroupOffsetsSpec> groups = new HashMap<>();
        here.listGroups().all().get().stream()
                .filter(group -> group.type().isEmpty()
                        || List.of("classic", "consumer", "streams")
                                .contains(group.type().get().toString().toLowerCase(Locale.ROOT)))
                .forEach(group -> groups.put(group.groupId(), new ListConsumerGroupOffsetsSpec()));
        return groups.isEmpty()
                ? Map.of()
                : here.listConsumerGroupOffsets(groups).all().get();
    }
}
