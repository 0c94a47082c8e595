package io.millrace.feature.schedules.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.schedules.index.DueRecord;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordHeader;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Once all transactions have ended, the index equals the committed records applied in offset order. */
class OverlappingTransactionsTest {
    private static final int PRODUCERS = 3;
    private static final long NOW_MS = 1_900_000_000_000L;

    private record Written(long offset, String header, String argument, boolean hasValue) {}

    @SeededTest(rounds = 40, longRounds = 2_000)
    void appliesCancellationsAndReplacementsInOffsetOrder(int repetition) throws Exception {
        Random random = Seeds.random("OverlappingTransactionsTest", repetition);
        SimulatedLog log = new SimulatedLog();
        SimulatedReplica replica = new SimulatedReplica(log);
        log.ledBy(replica);
        Map<Long, Written> committed = new TreeMap<>();
        List<List<Written>> open =
                Stream.<List<Written>>generate(ArrayList::new).limit(PRODUCERS).toList();

        for (int left = 60; left >= 0; left--) {
            int producer = left < PRODUCERS ? left : random.nextInt(-1, PRODUCERS);
            if (producer < 0) {
                Written record = append(log, producer, random);
                committed.put(record.offset(), record);
            } else if (left >= PRODUCERS && random.nextInt(5) > 0) {
                open.get(producer).add(append(log, producer, random));
            } else {
                boolean commit = random.nextInt(4) > 0;
                log.end(producer, (short) 0, commit);
                open.get(producer).stream()
                        .filter(record -> commit)
                        .forEach(record -> committed.put(record.offset(), record));
                open.get(producer).clear();
            }
            log.commit();
            replica.index().advance(1 + random.nextInt(300));
        }
        replica.index().advance(1 << 20);

        assertThat(replica.index().pending().range(new DueRecord(0, 0), Long.MAX_VALUE, 100))
                .extracting(DueRecord::offset)
                .containsExactlyElementsOf(pendingAfter(committed.values()));
    }

    private static List<Long> pendingAfter(Collection<Written> records) {
        List<Written> pending = new ArrayList<>();
        for (Written record : records) {
            pending.removeIf(earlier -> record.argument()
                    .equals(
                            record.header().equals("schedule-id")
                                    ? earlier.argument()
                                    : Long.toString(earlier.offset())));
            if (record.hasValue()) {
                pending.add(record);
            }
        }
        return pending.stream().map(Written::offset).toList();
    }

    private static Written append(SimulatedLog log, int producer, Random random) {
        boolean hasId = random.nextInt(4) > 0;
        boolean hasValue = hasId && random.nextInt(3) > 0;
        String header = hasId ? "schedule-id" : "schedule-cancel";
        String argument = hasId
                ? "id-" + random.nextInt(12)
                : Long.toString(Math.max(0, log.highWatermark() + 1 - random.nextInt(10)));
        RecordBatchBuilder batch = RecordBatchBuilder.uncompressed().logAppendTime(NOW_MS);
        if (producer >= 0) {
            batch.producer(producer, (short) 0, RecordBatch.NO_SEQUENCE).transactional();
        }
        batch.append(
                NOW_MS,
                null,
                hasValue ? ByteBuffer.allocate(1) : null,
                List.of(new RecordHeader(header, StandardCharsets.UTF_8.encode(argument))));
        return new Written(log.append(batch.build()).orElseThrow(), header, argument, hasValue);
    }
}
