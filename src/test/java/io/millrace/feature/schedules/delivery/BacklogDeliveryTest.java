package io.millrace.feature.schedules.delivery;

import static io.millrace.feature.schedules.delivery.SimulatedCluster.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.file.HeapPages;
import io.millrace.feature.schedules.index.DueRecord;
import io.millrace.feature.schedules.index.ScheduleIndex;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordHeader;
import io.millrace.testkit.ManualClock;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backlog in large batches, whose due times may be unrelated to the order in which it was produced. */
class BacklogDeliveryTest {
    private static final int BATCHES = 30;
    private static final int BATCH_RECORDS = 500;
    private static final int RECORDS = BATCHES * BATCH_RECORDS;
    private static final int SPREAD_MS = 60_000;

    private final ManualClock clock = new ManualClock(1_900_000_000_000L);
    private final SimulatedCluster cluster = new SimulatedCluster(new Random(1));
    private final SimulatedLog log = cluster.log(SOURCE);
    private final ScheduleIndex index = new ScheduleIndex(log, new HeapPages(), clock::nowMs);
    private final DeliveryTotals totals = new DeliveryTotals(new RepeatRateLimiter(clock, () -> 1));
    private final Dispatcher dispatcher = new Dispatcher(
            new Dispatcher.Partition(SOURCE, log, index, () -> Long.MAX_VALUE / 2),
            cluster.elect(clock, (record, plannedAtMs) -> {}),
            clock,
            totals,
            () -> {});
    private final List<DueRecord> dueOrder = new ArrayList<>();

    private void produceBacklog(int spreadMs) throws Exception {
        cluster.heal();
        Random random = new Random(2);
        for (int batches = 0; batches < BATCHES; batches++) {
            RecordBatchBuilder batch = RecordBatchBuilder.uncompressed().logAppendTime(clock.nowMs());
            for (int records = 0; records < BATCH_RECORDS; records++) {
                ByteBuffer delay = StandardCharsets.UTF_8.encode(Integer.toString(1 + random.nextInt(spreadMs)));
                batch.append(
                        clock.nowMs(),
                        null,
                        ByteBuffer.allocate(1_000),
                        List.of(new RecordHeader("deliver-after", delay)));
            }
            log.append(batch.build());
        }
        log.commit();
        runUntil(() -> false);
        dueOrder.addAll(index.pending().range(new DueRecord(0, 0), Long.MAX_VALUE, RECORDS));
        clock.advanceMs(SPREAD_MS);
        totals.addReadingAhead(2); // Other partitions leave room for one.
    }

    @Test
    void readsABatchForManyRecordsAndKeepsTheOrder() throws Exception {
        produceBacklog(SPREAD_MS);
        runUntil(() -> false);

        assertThat(dueOrder).hasSize(RECORDS);
        assertDeliveredInOrder();
        assertThat(log.reads()).isLessThan(RECORDS / 20);
        assertThat(totals.mayReadAhead()).isTrue();
    }

    @Test
    void doesNotDeliverRecordsThatAreCanceledAfterTheyWereRead() throws Exception {
        produceBacklog(SPREAD_MS);
        runUntil(() -> totals.delivered() > 500);
        List<DueRecord> canceled = dueOrder.subList(2_500, 2_600);
        canceled.forEach(due -> dispatcher.cancel(new Instruction.CancelOffset(due.offset())));
        canceled.clear();

        runUntil(() -> false);

        assertDeliveredInOrder();
        assertThat(totals.mayReadAhead()).isTrue();
    }

    @Test
    void letsAnotherPartitionReadAheadAfterLosingTheLeadership() throws Exception {
        produceBacklog(SPREAD_MS);
        runUntil(() -> totals.delivered() > 500);
        assertThat(totals.mayReadAhead()).isFalse();

        dispatcher.close();

        assertThat(totals.mayReadAhead()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "1, 1"})
    void writesSeveralBatchesInOneRoundUnlessAnotherRoundHoldsMemory(long otherBytes, int batchesPerRound)
            throws Exception {
        produceBacklog(1);
        totals.addBytesInFlight(otherBytes);

        runUntil(() -> false);

        assertDeliveredInOrder();
        ByteBuffer delivered = cluster.log(SimulatedCluster.TARGETS.get(0)).read(0, 8 << 20);
        List<Integer> firstRoundBytes = new ArrayList<>();
        try (LogCursor cursor = LogCursor.over(delivered, 0)) {
            while (cursor.nextBatch() && !cursor.batch().isControl()) {
                firstRoundBytes.add(cursor.batch().sizeBytes());
            }
        }
        assertThat(firstRoundBytes).hasSize(batchesPerRound).allMatch(bytes -> bytes < 1 << 20);
    }

    private void assertDeliveredInOrder() throws Exception {
        List<String> delivered = cluster.log(SimulatedCluster.TARGETS.get(0)).committedRecords().stream()
                .map(record -> record.get("scheduled-from"))
                .toList();
        assertThat(delivered)
                .isEqualTo(dueOrder.stream()
                        .map(due -> SOURCE + "@" + due.offset())
                        .toList());
    }

    /** Also ends when nothing is left to do. */
    private void runUntil(BooleanSupplier done) throws Exception {
        do {
            index.advance(128 << 10);
            dispatcher.poll();
        } while (!done.getAsBoolean() && (cluster.runEvent() || index.position() < log.highWatermark()));
    }
}
