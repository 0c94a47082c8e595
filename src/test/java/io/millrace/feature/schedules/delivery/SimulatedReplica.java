package io.millrace.feature.schedules.delivery;

import io.millrace.common.file.HeapPages;
import io.millrace.feature.schedules.index.ScheduleIndex;
import io.millrace.feature.schedules.index.ScheduleLog;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * One broker's view of the schedule partition. A follower learns the high watermark late, so a new leader may not know
 * that acknowledged records are committed. Confined to the test's thread.
 */
final class SimulatedReplica implements ScheduleLog {
    private final SimulatedLog log;

    /** Takes no append time for a future one, so that all replicas have the due times that the simulation expects. */
    private final ScheduleIndex index = new ScheduleIndex(this, new HeapPages(), () -> Long.MAX_VALUE);

    private long highWatermark;

    SimulatedReplica(SimulatedLog log) {
        this.log = log;
    }

    ScheduleIndex index() {
        return index;
    }

    void learnHighWatermark() {
        highWatermark = log.highWatermark();
    }

    @Override
    public long startOffset() {
        return log.startOffset();
    }

    @Override
    public long tombstoneWatermark() {
        return 0; // The log is never copied again.
    }

    @Override
    public long highWatermark() {
        return Math.max(highWatermark, log.startOffset());
    }

    @Override
    public ByteBuffer read(long offset, int maxBytes) throws IOException {
        return log.read(offset, maxBytes, highWatermark());
    }

    @Override
    public boolean wasTruncated(long offset, int leaderEpoch) {
        return log.wasTruncated(offset, leaderEpoch);
    }
}
