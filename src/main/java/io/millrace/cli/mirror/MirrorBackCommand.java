package io.millrace.cli.mirror;

import io.millrace.cli.client.ClientErrors;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Confirmation;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Wording;
import io.millrace.common.Clock;
import io.millrace.mirror.compare.Difference;
import io.millrace.mirror.compare.Difference.Check;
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

/** {@code mirror back}: keeps the cluster that topics came from usable, after this one has taken over. */
@Command(
        name = "back",
        description = {
            "Write what is new here into the cluster that the topics came from, so that applications can return to it:",
            "mirror back --to kafka:9092",
            "Runs until it is interrupted, and goes on where it was when it is started again."
        })
final class MirrorBackCommand implements Callable<Integer> {
    private static final long STATUS_MS = 5_000;
    private static final long PAUSE_MS = 2_000;

    private final Console console;
    private final Clock clock;

    @Option(names = "--to", paramLabel = "host:port", required = true, description = "Broker of the other cluster.")
    private String to = "";

    @Option(
            names = "--to-config",
            paramLabel = "file",
            description = "Properties file with settings of a Kafka client for the other cluster.")
    private Optional<Path> toConfig = Optional.empty();

    @Option(
            names = "--topics",
            paramLabel = "name",
            split = ",",
            description =
                    "Topics to write back; * stands for any characters. Default: all that are the same by their ids.")
    private List<String> topics = List.of("*");

    @Option(names = "--without-topics", paramLabel = "name", split = ",", description = "Topics to leave out.")
    private List<String> withoutTopics = List.of();

    @Option(
            names = "--finish",
            description =
                    "End when nothing is missing there, and verify that. Producers of this cluster have to be stopped.")
    private boolean finish;

    @Option(
            names = "--quiet-period",
            paramLabel = "duration",
            description =
                    "With --finish: how long this cluster must have had no writes. Default: twice the longest recent pause between writes,"
                            + " at least 5s and at most 45s.")
    private Optional<Duration> quietPeriod = Optional.empty();

    @Mixin
    private CheckOptions checks = new CheckOptions();

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Mixin
    private ClientOptions options = new ClientOptions();

    private long written;
    private long deleted;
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
        there.putIfAbsent("request.timeout.ms", Integer.toString(options.timeoutMs()));
        there.putIfAbsent("default.api.timeout.ms", there.get("request.timeout.ms"));
        NamePatterns wanted = new NamePatterns(topics);
        NamePatterns unwanted = new NamePatterns(withoutTopics);
        Set<Check> skipped = checks.skipped();
        try (Admin here = options.admin();
                Admin other = Admin.create(there)) {
            BackTopics selection = new BackTopics(here, other, name -> wanted.take(name) && !unwanted.take(name));
            Confirmation.require(console, plan(selection.find()), yes);
            keepWriting(new BackVerifier(selection, options.properties(Map.of()), there), skipped);
            return ExitCode.OK;
        } catch (ExecutionException | KafkaException failed) {
            throw isReplaced(failed)
                    ? CommandFailure.failed(
                            "Another 'millrace mirror back' to " + to
                                    + " has begun and goes on: only one can write there.",
                            failed)
                    : ClientErrors.explain(failed);
        }
    }

    private List<String> plan(BackTopics.Found found) {
        if (found.shared().isEmpty()) {
            throw CommandFailure.failed(
                    "No topic of this cluster came from " + to + ": the ids of topics are compared, not their names.");
        }
        List<String> plan = new ArrayList<>();
        plan.add("What is new here is written to " + to + ", where nobody else may write to these topics: "
                + Wording.names(List.copyOf(found.shared().keySet())));
        if (!found.growing().isEmpty()) {
            plan.add("Partitions that were added here are added there too: "
                    + Wording.names(List.copyOf(found.growing())));
        }
        if (!found.onlyHere().isEmpty()) {
            plan.add("These topics did not come from there and do not go back: "
                    + Wording.names(List.copyOf(found.onlyHere().keySet())));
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

    /** A cluster that is away for a while is waited for: this runs for as long as the other one stands. */
    private void keepWriting(BackVerifier verifier, Set<Check> skipped)
            throws ExecutionException, InterruptedException {
        boolean begun = false;
        while (true) {
            try (WayBack back = new WayBack(verifier.settingsHere(), verifier.settingsThere())) {
                BackTopics.Found found = verifier.topics().find();
                verifier.topics().addPartitions(found);
                begun |= !found.growing().isEmpty(); // The new partitions may not have leaders yet.
                back.begin(found.partitions());
                begun = true;
                try {
                    if (write(back, verifier, found, skipped)) {
                        return;
                    }
                } finally {
                    deleted += back.deleted();
                }
            } catch (ExecutionException | KafkaException failed) {
                Optional<String> passing = PassingTrouble.of(failed);
                if (!begun || passing.isEmpty()) {
                    throw failed;
                }
                console.note("One of the clusters does not answer, and it goes on where it was when both do: "
                        + passing.get());
                Thread.sleep(PAUSE_MS);
            }
        }
    }

    /** Returns true once it has finished, and false when the partitions have changed and it has to begin again. */
    private boolean write(WayBack back, BackVerifier verifier, BackTopics.Found begun, Set<Check> skipped)
            throws ExecutionException, InterruptedException {
        long nextStatusMs = clock.monotonicMs();
        while (true) {
            int records = back.step();
            written += records;
            boolean done = finish && records == 0 && back.missing() == 0 && isQuiet(back, verifier, begun);
            boolean onlyWaiting = records == 0 && !waitingFor.isEmpty();
            if (!done && (onlyWaiting || clock.monotonicMs() < nextStatusMs)) {
                continue;
            }
            BackTopics.Found found = verifier.topics().find();
            if (!found.shared().equals(begun.shared())) {
                console.note("Topics or partitions have changed. Continuing with the current ones.");
                return false;
            }
            List<Difference> unmoved =
                    back.bringPositions(positions(verifier.topics().here()));
            long lost = deleted + back.deleted();
            console.note(
                    Wording.count(written, "record") + " went back, " + back.missing() + " offsets are missing there."
                            + (lost == 0 ? "" : " " + lost + " were deleted here before they could go back."));
            if (!done) {
                unmoved.forEach(difference -> console.note(difference.message()));
            } else if (isVerified(
                    back, verifier, found, skipped.contains(Check.OFFSETS) ? List.of() : unmoved, skipped)) {
                console.note("Applications can go on at " + to + ".");
                return true;
            }
            nextStatusMs = clock.monotonicMs() + STATUS_MS;
        }
    }

    private boolean isQuiet(WayBack back, BackVerifier verifier, BackTopics.Found found)
            throws ExecutionException, InterruptedException {
        Optional<String> pending =
                verifier.pending(back, found.partitions(), clock.nowMs(), quietPeriod.map(Duration::toMillis));
        pending.filter(reason -> !reason.equals(waitingFor)).ifPresent(console::note);
        waitingFor = pending.orElse("");
        return pending.isEmpty();
    }

    /** False if records arrived during the verification; a difference ends the command. */
    private boolean isVerified(
            WayBack back, BackVerifier verifier, BackTopics.Found found, List<Difference> unmoved, Set<Check> skipped)
            throws ExecutionException, InterruptedException {
        List<Difference> differences = new ArrayList<>(verifier.verify(back, found, skipped));
        if (back.missing() > 0) {
            return false;
        }
        differences.addAll(unmoved);
        long lost = deleted + back.deleted();
        if (lost > 0) {
            differences.add(Difference.different(
                    Check.RECORDS, lost + " offsets were deleted here before they could go back."));
        }
        new Verification(found.partitions().size(), differences, 0, skipped)
                .require(
                        console,
                        "Check these differences before applications return to " + to
                                + ". --skip-checks accepts all but those in records.");
        return true;
    }

    private static Map<String, Map<TopicPartition, OffsetAndMetadata>> positions(Admin here)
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
