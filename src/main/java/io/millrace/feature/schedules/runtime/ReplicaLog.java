package io.millrace.feature.schedules.runtime;

import io.millrace.common.Outcome;
import io.millrace.feature.schedules.index.ScheduleLog;
import io.millrace.log.record.RecordSlice;
import io.millrace.partition.HostedPartition;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads the committed part of a hosted partition. Thread-safe because it uses only published state. */
record ReplicaLog(HostedPartition hosted) implements ScheduleLog {
    @Override
    public long startOffset() {
        return hosted.log().logStartOffset();
    }

    @Override
    public long highWatermark() {
        return hosted.snapshot().highWatermark().offset();
    }

    @Override
    public long tombstoneWatermark() {
        return hosted.log().swap().tombstoneWatermark();
    }

    @Override
    public ByteBuffer read(long offset, int maxBytes) throws IOException {
        Outcome<RecordSlice> outcome =
                hosted.log().read(offset, maxBytes, hosted.snapshot().highWatermark(), true);
        if (outcome instanceof Outcome.Refused<RecordSlice> refused) {
            throw new IOException(refused.error().message());
        }
        try (RecordSlice slice = outcome.orElseThrow()) {
            if (slice.sizeBytes() == 0) {
                throw new IOException(
                        "Offset " + offset + " of " + hosted.topicPartition() + " is no longer in the log.");
            }
            return RecordSlice.copyOf(slice);
        }
    }

    @Override
    public boolean wasTruncated(long offset, int leaderEpoch) {
        return offset >= hosted.log().logEnd().offset()
                || hosted.log()
                        .epochOf(offset)
                        .filter(epoch -> epoch != leaderEpoch)
                        .isPresent();
    }
}
