package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.CommittedOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A producer and one consumer on three partitions, advanced in steps of 100 ms and checked by the monitor about every 5 seconds. */
final class SimulatedGroup {
    private static final int PARTITIONS = 3;
    private static final long STEP_MS = 100;
    private static final long START_MS = 1_000_000_000;

    /** Records per second and partition, by the second of the run. */
    LongToDoubleFunction produceRate = second -> 100;

    /** Records per second across all partitions. */
    double capacity = 1e6;

    /** The consumer takes up to this many records from one partition before it turns to the next. */
    double fetchRecords = 10;

    /** The consumer stays this far behind the end of each partition, as one that buffers its output does. */
    int trailingSeconds;

    long commitIntervalMs = 5_000;
    Optional<Long> retentionMs = Optional.empty();
    StartOffset start = new StartOffset.Reset(TopicId.ZERO, 0, "m-1");
    long logStartOffset;
    int unstableRecords;
    int stuckPartition = -1;
    boolean selfAssigned;

    /** Makes this a share group with a second member. */
    boolean shared;

    /** The consumer stays a member, but neither consumes nor commits. */
    boolean hung;

    boolean running = true;
    boolean leaderAvailable = true;

    final List<GroupAlert> raised = new ArrayList<>();

    private MonitoredGroups monitored = newMonitor();
    private final Random random;
    private final double[] end = new double[PARTITIONS];
    private final long[] timestampsMs = new long[PARTITIONS];
    private final double[] position = new double[PARTITIONS];
    private final Map<Integer, CommittedOffset> committed = new HashMap<>();
    private long nowMs = START_MS;
    private long nextCheckMs;
    private long nextCommitMs;
    private int current;
    private double fetched;

    SimulatedGroup(Random random) {
        this.random = random;
        this.nextCheckMs = nowMs + random.nextInt(5_000);
        this.nextCommitMs = nowMs + random.nextInt(5_000);
    }

    void produce(double recordsPerPartition) {
        Arrays.setAll(end, partition -> end[partition] + recordsPerPartition);
    }

    /** Produces the first records of a partition, with the current time as their timestamp. */
    void produceFirst(int partition, int records) {
        end[partition] = records;
        timestampsMs[partition] = nowMs;
    }

    /** Only the members and the committed offsets survive. */
    void restartBroker() {
        monitored = newMonitor();
        start = StartOffset.Missing.NOT_OBSERVED;
        raised.clear();
    }

    /** The new coordinator also gets what the alert ledger has. */
    void moveCoordinator() {
        Map<String, Long> intervalsMs = monitored.longCommitIntervalsMs();
        restartBroker();
        monitored.inheritCommitIntervals(intervalsMs);
    }

    /** Returns whether the coordinator reports an alert that is firing in the cluster, as active or as undecided. */
    boolean keepsFiring(GroupAlert alert) {
        return monitored.endRound().active().stream().anyMatch(active -> active.kind() == alert.kind())
                || !monitored.undecided(List.of(alert)).isEmpty();
    }

    private static MonitoredGroups newMonitor() {
        return new MonitoredGroups(AlertRules.DEFAULTS, 1_000, (group, rebalance) -> {});
    }

    /** Returns the status at the end. */
    HealthStatus run(int seconds) {
        for (long untilMs = nowMs + seconds * 1_000L; nowMs < untilMs; nowMs += STEP_MS) {
            produce(produceRate.applyAsDouble((nowMs - START_MS) / 1_000) * jitteredStepSeconds());
            if (running && !hung) {
                consume();
                commit();
            }
            if (nowMs >= nextCheckMs) {
                nextCheckMs += 4_900 + random.nextInt(200);
                monitored.beginRound(nowMs);
                monitored.observe(0, check(), true);
                raised.addAll(monitored.endRound().raised());
            }
        }
        return latest().health().status();
    }

    GroupLag latest() {
        return monitored.withLatestHealth(check(), true);
    }

    private double jitteredStepSeconds() {
        return STEP_MS / 1e3 * (0.7 + 0.6 * random.nextDouble());
    }

    private void consume() {
        double budget = capacity * jitteredStepSeconds();
        double trailingRecords = trailingSeconds * produceRate.applyAsDouble((nowMs - START_MS) / 1_000);
        for (int empty = 0; budget > 0 && empty < PARTITIONS; ) {
            if (fetched <= 0) {
                current = (current + 1) % PARTITIONS;
                double available = Math.max(0, end[current] - trailingRecords - position[current]);
                fetched = current == stuckPartition ? 0 : Math.min(fetchRecords, available);
            }
            double taken = Math.min(budget, fetched);
            empty = taken > 1e-6 ? 0 : empty + 1;
            position[current] += taken;
            fetched -= taken;
            budget -= taken;
        }
    }

    /** Like librdkafka, commits only the partitions from which it has consumed. */
    private void commit() {
        if (nowMs >= nextCommitMs) {
            nextCommitMs = nowMs + commitIntervalMs;
            IntStream.range(0, PARTITIONS)
                    .filter(partition -> Math.round(position[partition]) > 0)
                    .forEach(partition -> committed.put(
                            partition,
                            new CommittedOffset(
                                    TopicId.ZERO, Math.round(position[partition]), -1, "", nowMs, Optional.empty())));
        }
    }

    private GroupLag check() {
        Optional<String> owner = running && !selfAssigned ? Optional.of("m-1") : Optional.empty();
        List<MemberView> members = owner.stream()
                .flatMap(id -> shared ? Stream.of(id, "m-2") : Stream.of(id))
                .map(id -> new MemberView(
                        id, Optional.empty(), new ClientIdentity("worker", "/127.0.0.1"), Optional.of(nowMs)))
                .toList();
        List<PartitionView> partitions = IntStream.range(0, PARTITIONS)
                .filter(partition -> !selfAssigned || committed.containsKey(partition))
                .mapToObj(partition -> new PartitionView(
                        TopicId.ZERO,
                        new TopicPartition("orders", partition),
                        Optional.ofNullable(committed.get(partition)),
                        owner))
                .toList();
        GroupView view = new GroupView(
                "app",
                "Stable",
                shared ? "Share" : "Classic",
                selfAssigned ? "" : "consumer",
                members,
                partitions,
                0,
                List.of());
        return GroupLag.of(
                view,
                partitions.stream().collect(Collectors.toMap(PartitionView::partition, each -> start)),
                this::log,
                nowMs);
    }

    /** By default, the records have old timestamps, which must not affect the status. */
    private Optional<LogView> log(PartitionView view) {
        long endOffset = Math.round(end[view.partition().partition()]);
        var first = new LogView.FirstUnconsumed(
                timestampsMs[view.partition().partition()], retentionMs.map(ms -> nowMs + ms), Optional.empty());
        return leaderAvailable
                ? Optional.of(new LogView(logStartOffset, endOffset, endOffset + unstableRecords, Optional.of(first)))
                : Optional.empty();
    }
}
