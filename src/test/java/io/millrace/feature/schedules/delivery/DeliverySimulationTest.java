package io.millrace.feature.schedules.delivery;

import static io.millrace.feature.schedules.delivery.SimulatedCluster.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.feature.schedules.index.DueRecord;
import io.millrace.feature.schedules.index.ScheduleIndex;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordHeader;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs the real index and dispatcher under random due times, cancellations, transactions, cleaning and clock jumps.
 * Leaders die, or are deposed without knowing it, between any two events. A new leader starts with a high
 * watermark that lags.
 */
@SuppressWarnings("NullAway.Init") // The fields depend on the seed.
class DeliverySimulationTest {
    private static final int STEPS = 4_000;
    private static final long CLIENT_PRODUCER_ID = 2;
    private static final long INTERVAL_MS = 700;

    private final List<Expected> records = new ArrayList<>();
    private final Map<String, Expected> byId = new HashMap<>();
    private final List<Expected> uncommitted = new ArrayList<>();
    private final List<SimulatedReplica> replicas = new ArrayList<>();
    private final List<Dispatcher> dispatchers = new ArrayList<>();
    private final List<String> early = new ArrayList<>();
    private long wallMs = 1_900_000_000_000L;
    private long monotonicMs;
    private Random random;
    private SimulatedCluster cluster;
    private SimulatedLog log;
    private SimulatedCluster.Leader leader;
    private int leaderReplica;

    private final Clock clock = new Clock() {
        @Override
        public long nowMs() {
            return wallMs;
        }

        @Override
        public long nowNanos() {
            return monotonicMs * NANOS_PER_MS;
        }
    };

    /** What may happen to a record. */
    private static final class Expected {
        private String value = "";
        private long offset;
        private long dueMs;
        private boolean repeats;
        private boolean wasDue;
        private int minDeliveries = 1;
        private int maxDeliveries = 1;

        void cancel() {
            minDeliveries = 0;
            maxDeliveries = wasDue ? maxDeliveries : 0;
        }
    }

    @SeededTest(rounds = 30, longRounds = 2_000)
    void deliversEachRecordExactlyOnceAndNeverEarly(int repetition) throws Exception {
        random = Seeds.random("DeliverySimulationTest", repetition);
        cluster = new SimulatedCluster(random);
        log = cluster.log(SOURCE);
        IntStream.range(0, 3).forEach(replica -> replicas.add(new SimulatedReplica(log)));
        elect();

        for (int step = 0; step < STEPS; step++) {
            step();
        }
        drain();

        List<Map<String, String>> delivered = new ArrayList<>();
        for (TopicPartition target : SimulatedCluster.TARGETS) {
            delivered.addAll(cluster.log(target).committedRecords());
        }
        assertThat(delivered)
                .hasSizeGreaterThan(10)
                .noneMatch(record -> record.getOrDefault("value", "").startsWith(SimulatedCluster.INVALID));
        delivered.addAll(cluster.log(SimulatedCluster.DLQ).committedRecords());
        Map<String, List<Long>> times = delivered.stream()
                .collect(Collectors.groupingBy(
                        record -> record.getOrDefault("value", ""),
                        Collectors.mapping(
                                record -> Long.parseLong(record.getOrDefault("scheduled-for", "")),
                                Collectors.toList())));
        assertThat(early).isEmpty();
        for (Expected record : records) {
            assertThat(times.getOrDefault(record.value, List.of()))
                    .as("the deliveries of offset %d", record.offset)
                    .hasSizeBetween(record.minDeliveries, record.maxDeliveries)
                    .doesNotHaveDuplicates()
                    .allMatch(dueMs -> dueMs >= record.dueMs, "not before the due time");
        }
    }

    private void step() throws Exception {
        int choice = random.nextInt(1_000);
        if (choice < 400) {
            cluster.runEvent();
        } else if (choice < 600) {
            advance(index(random.nextInt(3) == 0 ? random.nextInt(3) : leaderReplica));
        } else if (choice < 620) {
            replicas.get(random.nextInt(3)).learnHighWatermark();
        } else if (choice < 800) {
            dispatchers.get(random.nextInt(dispatchers.size())).poll();
        } else if (choice < 803) {
            cluster.fail(random.nextBoolean() ? SOURCE : SimulatedCluster.TARGETS.get(random.nextInt(2)));
        } else if (choice < 807) {
            cluster.repair();
        } else if (choice < 822) {
            monotonicMs += ProducerSlots.BLOCKED_MS;
        } else if (choice < 830) {
            runLeader();
        } else if (choice < 900) {
            long passedMs = random.nextInt(100);
            monotonicMs += passedMs;
            setClock(wallMs + passedMs);
        } else if (choice < 940) {
            produce();
        } else if (choice < 960) {
            cancel();
        } else if (choice < 968) {
            endClientTransaction(random.nextBoolean());
        } else if (choice < 978) {
            setClock(wallMs + random.nextInt(10_000) - 5_000);
        } else if (choice < 984) {
            failOver();
        } else if (choice < 987) {
            cluster.timeOutTransaction();
        } else if (choice < 990) {
            cluster.toggleTarget();
        } else if (choice < 994) {
            log.deleteBefore(index(leaderReplica).firstNeededOffset());
        } else {
            long end = replicas.stream()
                    .mapToLong(replica -> replica.index().endOffset())
                    .min()
                    .orElseThrow();
            log.clean(index(random.nextInt(3)), random.nextLong(end + 1));
        }
    }

    private ScheduleIndex index(int replica) {
        return replicas.get(replica).index();
    }

    private void advance(ScheduleIndex index) throws Exception {
        if (index.isStale()) {
            assertThat(index)
                    .as("only followers fall behind the log start offset")
                    .isNotSameAs(index(leaderReplica));
            index.clear();
        }
        index.advance(1 + random.nextInt(2_000));
    }

    private void setClock(long nowMs) {
        wallMs = nowMs;
        records.forEach(record -> record.wasDue |= record.dueMs <= nowMs);
    }

    /** Lets the leader take several steps before a client or a follower does anything. */
    private void runLeader() throws Exception {
        for (int steps = random.nextInt(40); steps > 0; steps--) {
            advance(index(leaderReplica));
            dispatchers.get(dispatchers.size() - 1).poll();
            cluster.runEvent();
        }
    }

    private void failOver() throws Exception {
        runLeader();
        if (dispatchers.size() > 1) {
            dispatchers.remove(0); // The earlier deposed leader notices. Its step in flight continues.
        }
        if (random.nextBoolean()) {
            leader.kill();
            dispatchers.clear();
            replicas.set(leaderReplica, new SimulatedReplica(log));
        }
        leaderReplica = random.nextInt(3);
        elect();
        if (random.nextBoolean()) {
            runLeader();
        }
    }

    private void elect() {
        SimulatedReplica replica = replicas.get(leaderReplica);
        ScheduleIndex index = replica.index();
        log.ledBy(replica);
        long timeoutMs = random.nextBoolean() ? 3_000 : 300_000;
        if (index.isStale()) {
            index.clear();
        }
        leader = cluster.elect(clock, (record, plannedAtMs) -> {
            if (Long.parseLong(record.getOrDefault("scheduled-for", "")) > plannedAtMs) {
                early.add(record.toString());
            }
        });
        dispatchers.add(new Dispatcher(
                new Dispatcher.Partition(SOURCE, replica, index, () -> timeoutMs),
                leader,
                clock,
                new DeliveryTotals(new RepeatRateLimiter(clock, () -> 1 << 20)),
                () -> {}));
    }

    private void produce() {
        boolean transactional = random.nextInt(5) == 0;
        RecordBatchBuilder batch = RecordBatchBuilder.uncompressed().logAppendTime(wallMs);
        if (transactional) {
            batch.producer(CLIENT_PRODUCER_ID, (short) 0, RecordBatch.NO_SEQUENCE)
                    .transactional();
        }
        List<Expected> added = new ArrayList<>();
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            added.add(add(batch, !transactional && random.nextBoolean()));
        }
        long offset = append(batch);
        for (Expected record : added) {
            record.offset = offset++;
        }
        if (transactional) {
            uncommitted.addAll(added);
        }
    }

    private Expected add(RecordBatchBuilder batch, boolean hasId) {
        Expected record = new Expected();
        long delayMs = random.nextInt(6_000) - 500L;
        record.value = (random.nextInt(15) == 0 ? SimulatedCluster.INVALID : "") + records.size();
        record.repeats = hasId && delayMs > 0 && random.nextInt(5) == 0;
        record.dueMs = wallMs + Math.max(0, delayMs);
        record.wasDue = delayMs <= 0;
        List<RecordHeader> headers = new ArrayList<>();
        headers.add(
                delayMs < 0 || random.nextBoolean()
                        ? header("deliver-at", wallMs + delayMs)
                        : header("deliver-after", delayMs));
        if (hasId) {
            String id = "id-" + random.nextInt(20);
            headers.add(header("schedule-id", id));
            Optional.ofNullable(byId.put(id, record)).ifPresent(Expected::cancel);
        }
        if (record.repeats) {
            headers.add(header("deliver-every", INTERVAL_MS));
            record.maxDeliveries = Integer.MAX_VALUE;
        }
        records.add(record);
        batch.append(wallMs, random.nextBoolean() ? null : text("key"), text(record.value), headers);
        return record;
    }

    private void cancel() {
        if (random.nextBoolean()) {
            cancelId("id-" + random.nextInt(20));
            return;
        }
        if (records.isEmpty()) {
            return;
        }
        Expected record = records.get(records.size() - 1 - random.nextInt(Math.min(20, records.size())));
        if (random.nextBoolean()) {
            append(RecordBatchBuilder.uncompressed()
                    .logAppendTime(wallMs)
                    .append(wallMs, null, null, List.of(header("schedule-cancel", record.offset))));
            record.cancel();
            if (random.nextBoolean()) { // It becomes due before the index has read the cancellation.
                setClock(Math.max(wallMs, record.dueMs));
                dispatchers.get(dispatchers.size() - 1).poll();
            }
            return;
        }
        record.minDeliveries = 0;
        dispatchers
                .get(dispatchers.size() - 1)
                .cancel(new Instruction.CancelOffset(record.offset))
                .onSuccess(result -> {
                    if (result instanceof Outcome.Done<List<DueRecord>> done
                            && !done.value().isEmpty()
                            && !record.repeats) {
                        record.maxDeliveries = 0; // A confirmed cancellation holds even for a record that was due.
                    }
                });
    }

    private void appendCancel(String id) {
        append(RecordBatchBuilder.uncompressed()
                .logAppendTime(wallMs)
                .append(wallMs, null, null, List.of(header("schedule-id", id))));
    }

    private void cancelId(String id) {
        appendCancel(id);
        Optional.ofNullable(byId.remove(id)).ifPresent(Expected::cancel);
    }

    private void endClientTransaction(boolean commit) {
        log.end(CLIENT_PRODUCER_ID, (short) 0, commit);
        if (!commit) {
            uncommitted.forEach(record -> {
                record.minDeliveries = 0;
                record.maxDeliveries = 0;
            });
        }
        uncommitted.clear();
    }

    /** Ends the faults, and runs until nothing is pending. Repeating records are canceled once they have been delivered. */
    private void drain() throws Exception {
        cluster.heal();
        endClientTransaction(true);
        Dispatcher dispatcher = dispatchers.get(dispatchers.size() - 1);
        ScheduleIndex index = index(leaderReplica);
        for (int round = 0; round < 200; round++) {
            if (round == 100) {
                byId.forEach((id, record) -> appendCancel(id));
            }
            if (round % 50 == 0) {
                cluster.timeOutTransaction(); // A dead leader may have used a transactional ID that nothing fences.
            }
            monotonicMs += 1_000;
            setClock(wallMs + 2_000);
            do {
                advance(index);
                dispatcher.poll();
            } while (cluster.runEvent() || index.position() < log.highWatermark());
        }
        assertThat(index.pending().count()).as("pending records").isZero();
        cluster.timeOutTransaction();
        while (cluster.runEvent()) {
            advance(index);
        }
    }

    private long append(RecordBatchBuilder batch) {
        long offset = DeliveryException.valueOf(log.append(batch.build()));
        log.commit();
        return offset;
    }

    private static RecordHeader header(String name, Object value) {
        return new RecordHeader(name, text(value.toString()));
    }

    private static ByteBuffer text(String text) {
        return StandardCharsets.UTF_8.encode(text);
    }
}
