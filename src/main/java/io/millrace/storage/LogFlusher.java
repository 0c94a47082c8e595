package io.millrace.storage;

import io.millrace.storage.segment.LogSegment;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a log's flush tickets and accounts for those that came back.
 *
 * <p>Owned by the partition's context; only the tickets travel. Beside the records it writes, every few MB and without
 * waiting for the disk, index entries and a snapshot of the producers, so that a start after a crash need not read what
 * was flushed.
 */
final class LogFlusher {
    private static final Logger LOG = LoggerFactory.getLogger(LogFlusher.class);
    /**
     * Bytes between two writings of index entries and producers, and the time: each bounds what a recovery reads before its point,
     * and together how many small files are written while much comes in.
     */
    private static final long COMPANION_INTERVAL_BYTES = 2 << 20;

    private static final long COMPANION_INTERVAL_NANOS = 1_000_000_000;

    private final LogState state;
    private final FlushHealth health = new FlushHealth();
    private final SpaceAhead space;
    private LogPosition companionsAt;
    private long companionsAtNanos;
    /** Offset of the last snapshot taken here, which the next one replaces. */
    private long snapshotOffset = -1;

    private boolean companionsFailed;

    LogFlusher(LogState state) {
        this.state = state;
        this.space = new SpaceAhead(state);
        this.companionsAt = state.logEnd();
        this.companionsAtNanos = state.environment().clock().nowNanos() - COMPANION_INTERVAL_NANOS;
    }

    FlushTicket prepare() {
        LogPosition end = state.logEnd();
        LogPosition from = state.flushedEnd();
        List<LogSegment> dirty = from.offset() == end.offset() ? List.of() : dirtySince(from);
        restoreCompanions(dirty);
        return new LogFlush(state, health, dirty, from, end);
    }

    /** Record bytes are written again by the flush itself, because there may be many. */
    private void restoreCompanions(List<LogSegment> dirty) {
        state.epochs().restore();
        for (LogSegment segment : dirty) {
            segment.indexes().transactions().restore();
            if (segment != state.segments().active()) {
                segment.indexes().restore(segment.records());
            }
        }
    }

    private List<LogSegment> dirtySince(LogPosition from) {
        LogSegment active = state.segments().active();
        if (active.baseOffset() == from.segmentBaseOffset()) {
            return List.of(active);
        }
        return state.segments().list().stream()
                .filter(segment -> segment.baseOffset() >= from.segmentBaseOffset())
                .toList();
    }

    SpaceAhead space() {
        return space;
    }

    void onFlushed(FlushTicket ticket) {
        LogFlush flush = (LogFlush) ticket;
        if (!flush.isOf(state) || flush.truncations() != state.truncations()) {
            return; // The log moved or was cut meanwhile; what lies behind the cut is not what was forced.
        }
        long flushedBytes = flush.sizeBytes();
        state.environment().backlog().add(flushedBytes);
        space.onFlushed(flushedBytes);
        state.advanceFlushedEnd(flush.end());
        LogPosition end = state.logEnd();
        long nowNanos = state.environment().clock().nowNanos();
        if (end.segmentBaseOffset() != companionsAt.segmentBaseOffset()
                || (end.position() - companionsAt.position() >= intervalBytes()
                        && nowNanos - companionsAtNanos >= COMPANION_INTERVAL_NANOS)) {
            companionsAtNanos = nowNanos;
            writeCompanions(end);
        }
    }

    /** Large snapshots are written less often, so that they stay a fraction of what the log writes. */
    private long intervalBytes() {
        return Math.max(
                COMPANION_INTERVAL_BYTES, 4 * state.producers().snapshots().lastSizeBytes());
    }

    private void writeCompanions(LogPosition end) {
        companionsAt = end;
        if (state.isClosed()) {
            return;
        }
        try {
            state.segments().active().persistIndexes();
            snapshot(end);
            companionsFailed = false;
        } catch (IOException failed) {
            if (!companionsFailed) {
                LOG.warn(
                        "{}: cannot write index entries or the producer snapshot in {}; a start after a crash will take"
                                + " longer. Cause: {}",
                        state.topicPartition(),
                        state.directory(),
                        failed.toString());
            }
            companionsFailed = true;
        }
    }

    private void snapshot(LogPosition end) throws IOException {
        state.takeProducerSnapshot();
        LogSegment floor = state.segments().floor(snapshotOffset);
        if (snapshotOffset >= 0
                && snapshotOffset < end.offset()
                && floor != null
                && floor.baseOffset() != snapshotOffset) {
            state.producers().snapshots().delete(snapshotOffset); // Those at the start of a segment stay with it.
        }
        snapshotOffset = end.offset();
    }
}
