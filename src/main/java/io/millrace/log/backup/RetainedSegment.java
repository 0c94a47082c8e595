package io.millrace.log.backup;

import io.millrace.log.LogPosition;
import io.millrace.log.LogState;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.LogFiles;
import io.millrace.log.segment.LogSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The bytes that a segment had at one instant. A reference keeps them readable after the log has deleted it. Confined to one thread at a time. */
public final class RetainedSegment {
    private final PartitionLog log;
    private final LogState state;
    private final LogSegment segment;
    private final long truncations;
    private int sizeBytes;
    private boolean cutOff;
    private boolean retained;

    RetainedSegment(PartitionLog log, LogSegment segment, int sizeBytes) {
        this.log = log;
        this.state = log.components().state();
        this.segment = segment;
        this.sizeBytes = sizeBytes;
        this.truncations = state.truncations();
        this.retained = segment.records().retain();
    }

    /** Returns its path in a log directory. */
    public String name() {
        return log.topicPartition() + "/" + LogFiles.of(Path.of(""), segment.baseOffset(), LogFiles.RECORDS);
    }

    public int sizeBytes() {
        return sizeBytes;
    }

    /** Leaves out everything from a position in the log on. */
    void cutAt(LogPosition end) throws IOException {
        if (segment.baseOffset() == end.segmentBaseOffset()) {
            sizeBytes = Math.min(sizeBytes, end.position());
        } else if (segment.baseOffset() > end.segmentBaseOffset()) {
            cutOff = true;
            release();
        }
    }

    public boolean isCutOff() {
        return cutOff;
    }

    /** Returns an object that stays the same for as long as the segment only grows, or is {@link #truncations truncated}. */
    public Object identity() {
        return segment;
    }

    public long truncations() {
        return truncations;
    }

    public boolean isRetained() {
        return retained;
    }

    /** Returns whether retention, compaction or a move has taken the segment out of its log. */
    public boolean isReplaced() {
        return !log.components().state().segments().contains(segment);
    }

    public boolean isLowOnDiskSpace() {
        return state.diskBudget().isLowOnSpace();
    }

    /**
     * Reads until the buffer is full or the file ends.
     *
     * @throws NoSuchFileException if it is released, or its log was truncated
     */
    public void read(ByteBuffer destination, long position) throws IOException {
        if (retained) {
            segment.records().readFully(destination, position);
        }
        if (!retained || state.truncations() != truncations) {
            throw new NoSuchFileException(name());
        }
    }

    public void release() throws IOException {
        if (retained) {
            retained = false;
            segment.records().release();
        }
    }
}
