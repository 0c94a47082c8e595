package io.millrace.feature.schedules.delivery;

import static io.millrace.feature.schedules.delivery.SimulatedCluster.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Clock;
import io.millrace.common.TopicPartition;
import io.millrace.feature.schedules.index.DueRecord;
import io.millrace.feature.schedules.index.ScheduleIndex;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordHeader;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A repeating record that is declared again and again, while leaders change and the log is cleaned. */
@SuppressWarnings("NullAway.Init") // The fields depend on the seed.
class RedeclarationTest {
    private static final long START_MS = 1_900_000_000_000L;
    private static final long INTERVAL_MS = 10_000;
    private static final int INTERVALS = 20;

    private long wallMs = START_MS;
    private SimulatedCluster cluster;
    private SimulatedLog log;
    private SimulatedCluster.Leader leader;
    private ScheduleIndex index;
    private Dispatcher dispatcher;

    private final Clock clock = new Clock() {
        @Override
        public long nowMs() {
            return wallMs;
        }

        @Override
        public long nowNanos() {
            return (wallMs - START_MS) * NANOS_PER_MS;
        }
    };

    @SeededTest(rounds = 30, longRounds = 1_000)
    void isDeliveredOnceInEachIntervalOfItsFirstDeclaration(int repetition) throws Exception {
        Random random = Seeds.random("RedeclarationTest", repetition);
        start(random);
        List<String> timing = List.of(
                        List.of("deliver-every", "10s"),
                        List.of("deliver-every", "10s", "deliver-after", "10s"),
                        List.of("deliver-every", "10s", "deliver-at", Long.toString(START_MS + INTERVAL_MS)),
                        List.of("deliver-cron", "*/10 * * * * *", "deliver-after", "10s"))
                .get(random.nextInt(4));
        declare("job", timing, false);

        for (int interval = 1; interval <= INTERVALS; interval++) {
            wallMs = START_MS + interval * INTERVAL_MS - 1_000;
            for (int step = 0; step < 200; step++) {
                wallMs += random.nextInt(20);
                int choice = random.nextInt(100);
                if (choice < 5) {
                    declare("job", timing, random.nextInt(4) == 0);
                } else if (choice < 7) {
                    leader.kill();
                    elect();
                } else if (choice < 12) {
                    log.clean(index, random.nextLong(index.endOffset() + 1));
                } else if (choice < 14) {
                    log.deleteBefore(index.firstNeededOffset());
                } else {
                    index.advance(1 + random.nextInt(2_000));
                    dispatcher.poll();
                    cluster.runEvent();
                }
            }
            settle();
        }

        List<Long> delivered = new ArrayList<>();
        for (TopicPartition target : SimulatedCluster.TARGETS) {
            cluster.log(target)
                    .committedRecords()
                    .forEach(record -> delivered.add(Long.parseLong(record.getOrDefault("scheduled-for", ""))));
        }
        assertThat(delivered)
                .containsExactlyElementsOf(LongStream.rangeClosed(1, INTERVALS)
                        .mapToObj(interval -> START_MS + interval * INTERVAL_MS)
                        .toList());
    }

    @Test
    void releasesItsPredecessorOnceTheDueTimeIsStored() throws Exception {
        start(new Random(1));
        declare("job", List.of("deliver-every", "1h", "traceparent", "1"), false);
        wallMs += 1_000;
        declare("job", List.of("traceparent", "2", "deliver-every", "1h"), false);

        settle();

        assertThat(index.firstNeededOffset()).isEqualTo(1);
        assertThat(index.pending().withId("id")).hasValue(new DueRecord(START_MS + 3_600_000, 1));
    }

    @Test
    void startsOverIfItsValueOrTimingHasChanged() throws Exception {
        start(new Random(1));
        declare("job", List.of("deliver-every", "1h"), false);

        for (List<String> changed : List.of(List.of("other", "1h"), List.of("other", "2h"))) {
            wallMs += 1_000;
            declare(changed.get(0), List.of("deliver-every", changed.get(1)), false);
            index.advance(1 << 20);

            assertThat(index.pending().withId("id").map(DueRecord::dueMs))
                    .hasValue(wallMs + (changed.get(1).equals("1h") ? 1 : 2) * 3_600_000L);
        }
    }

    private void start(Random random) {
        cluster = new SimulatedCluster(random);
        cluster.heal();
        log = cluster.log(SOURCE);
        elect();
    }

    /** The new leader reads what is left of the log. */
    private void elect() {
        SimulatedReplica replica = new SimulatedReplica(log);
        index = replica.index();
        log.ledBy(replica);
        leader = cluster.elect(clock, (_, _) -> {});
        replica.learnHighWatermark();
        dispatcher = new Dispatcher(
                new Dispatcher.Partition(SOURCE, replica, index, () -> 600_000),
                leader,
                clock,
                new DeliveryTotals(new RepeatRateLimiter(clock, () -> 1 << 20)),
                () -> {});
    }

    private void settle() throws Exception {
        for (int round = 0; round < 6; round++) {
            wallMs += 1_000;
            do {
                index.advance(1 << 20);
                dispatcher.poll();
            } while (cluster.runEvent() || index.position() < log.highWatermark());
        }
    }

    private void declare(String value, List<String> namesAndValues, boolean transactional) {
        List<RecordHeader> headers = new ArrayList<>(List.of(new RecordHeader("schedule-id", text("id"))));
        for (int at = 0; at < namesAndValues.size(); at += 2) {
            headers.add(new RecordHeader(namesAndValues.get(at), text(namesAndValues.get(at + 1))));
        }
        RecordBatchBuilder batch = RecordBatchBuilder.uncompressed().logAppendTime(wallMs);
        if (transactional) {
            batch.producer(2, (short) 0, RecordBatch.NO_SEQUENCE).transactional();
        }
        DeliveryException.valueOf(
                log.append(batch.append(wallMs, null, text(value), headers).build()));
        if (transactional) {
            log.end(2, (short) 0, true);
        }
        log.commit();
    }

    private static ByteBuffer text(String text) {
        return StandardCharsets.UTF_8.encode(text);
    }
}
