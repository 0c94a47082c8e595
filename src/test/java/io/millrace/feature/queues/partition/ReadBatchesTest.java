package io.millrace.feature.queues.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Backoff;
import io.millrace.feature.queues.coordinator.AcquireRequest;
import io.millrace.feature.queues.coordinator.AcquiredRun;
import io.millrace.feature.queues.coordinator.ShareLimits;
import io.millrace.feature.queues.coordinator.SharePartition;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.HeapSlice;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordSlice;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A compacted log in which one record is left of each batch of 1,000 offsets, and a million offsets lie between the batches. */
class ReadBatchesTest {
    private static final List<Long> OFFSETS = List.of(1_000_000L, 2_000_000L, 3_000_000L);

    private final SharePartition partition =
            new SharePartition(new ShareLimits(1_000, 5, 4_000, Backoff.NONE), 0, List.of());

    @Test
    void gapsDoNotCountAgainstTheRecordLimit() throws CorruptRecordException {
        for (long offset : OFFSETS) {
            assertThat(acquire(1, true)).containsExactly(new AcquiredRun(offset, offset, 1));
        }
    }

    @Test
    void gapsBetweenBatchesTakeNoLocks() throws CorruptRecordException {
        assertThat(acquire(3_000, false)).extracting(AcquiredRun::first).isEqualTo(OFFSETS);
    }

    private List<AcquiredRun> acquire(int maxRecords, boolean exact) throws CorruptRecordException {
        RecordSlice log = HeapSlice.of(OFFSETS.stream()
                .map(offset -> RecordBatchBuilder.uncompressed()
                        .baseOffset(offset)
                        .append(0, null, ByteBuffer.allocate(1))
                        .offsets(offset, offset + 999)
                        .build())
                .toList());
        try (LogCursor cursor = LogCursor.over(log, 0, partition.nextOffset().orElseThrow())) {
            List<AcquireRequest.Batch> ranges = ReadBatches.of(
                            cursor,
                            Long.MAX_VALUE,
                            false,
                            new ShareFetchParams(0, 1, 1 << 20, maxRecords, maxRecords, exact))
                    .stream()
                    .map(ReadBatches.PositionedBatch::batch)
                    .toList();
            return partition.acquire(new AcquireRequest("member", ranges, maxRecords, exact, maxRecords), 0);
        }
    }
}
