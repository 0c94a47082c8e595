package io.millrace.feature.mirror.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.testkit.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

class ParallelFetchRangesTest {
    private static final int MAX_BYTES = 100_000;

    /** A log as its broker answers from it: whole batches from the one with the offset on, the last one cut. */
    private static WholeBatches fetch(List<ByteBuffer> log, long offset, int maxBytes) {
        ByteBuffer sent = ByteBuffer.allocate(maxBytes);
        for (ByteBuffer batch : log) {
            if (lastOffset(batch) >= offset && sent.hasRemaining()) {
                sent.put(batch.duplicate().limit(Math.min(batch.limit(), sent.remaining())));
            }
        }
        return WholeBatches.in(sent.flip(), offset, 0);
    }

    private static long lastOffset(ByteBuffer batch) {
        return batch.getLong(0) + batch.getInt(23);
    }

    /** With batches of all sizes, and holes as compaction leaves them. */
    private static List<ByteBuffer> log(Random random) {
        List<ByteBuffer> log = new ArrayList<>();
        long offset = random.nextInt(100);
        int scale = 1 + random.nextInt(20_000);
        for (int batch = 0; batch < 200; batch++) {
            RecordBatchBuilder builder = RecordBatchBuilder.uncompressed().baseOffset(offset);
            int count = 1 + random.nextInt(5);
            for (int record = 0; record < count; record++) {
                builder.append(1, null, ByteBuffer.wrap(new byte[random.nextInt(scale / count + 1)]));
            }
            log.add(builder.build());
            offset += count + (random.nextInt(4) == 0 ? random.nextInt(50) : 0);
        }
        return log;
    }

    @RepeatedTest(50)
    void givesAwayEachBatchOnceAndInOrderWhateverComesFirst(RepetitionInfo repetition) {
        Random random = Seeds.random("pieces", repetition.getCurrentRepetition());
        List<ByteBuffer> log = log(random);
        long end = lastOffset(log.get(log.size() - 1)) + 1;
        ParallelFetchRanges parallelFetchRanges = new ParallelFetchRanges();
        parallelFetchRanges.updateEstimate(1 + random.nextInt(100), 1 + random.nextInt(50_000));
        List<ParallelFetchRanges.Range> underWay = new ArrayList<>();
        List<Long> given = new ArrayList<>();
        long next = log.get(0).getLong(0);

        while (next < end) {
            while (underWay.size() < 4) {
                Optional<ParallelFetchRanges.Range> piece = parallelFetchRanges.add(next, end, MAX_BYTES);
                if (piece.isEmpty()) {
                    break;
                }
                underWay.add(piece.get());
            }
            assertThat(underWay).as("what is missing is asked for").isNotEmpty();
            ParallelFetchRanges.Range piece = underWay.remove(random.nextInt(underWay.size()));
            assertThat(parallelFetchRanges.complete(
                            piece, fetch(log, piece.from(), Math.max(30_000, piece.maxBytes()))))
                    .isTrue();
            for (Optional<WholeBatches> taken = parallelFetchRanges.take(next);
                    taken.isPresent();
                    taken = parallelFetchRanges.take(next)) {
                ByteBuffer records = taken.get().records();
                while (records.hasRemaining()) {
                    given.add(records.getLong(records.position()));
                    records.position(records.position() + 12 + records.getInt(records.position() + 8));
                }
                next = taken.get().nextOffset();
            }
        }

        assertThat(given)
                .containsExactlyElementsOf(
                        log.stream().map(batch -> batch.getLong(0)).toList());
    }
}
