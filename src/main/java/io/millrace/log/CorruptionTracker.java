package io.millrace.log;

import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.SegmentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks corruption in a log. A reader that encounters corrupt bytes has them verified here, once. The owner truncates
 * the log at that point if other replicas have the records.
 *
 * <p>Thread-safe because the first corruption is a single atomic reference. A finding counts only if the log was not
 * truncated during the read, because a slow reader then sees bytes change in a healthy log.
 */
public final class CorruptionTracker {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptionTracker.class);

    private final LogState state;
    private final AtomicReference<@Nullable Finding> first = new AtomicReference<>();

    /** Whether a read has failed since the owner last checked the files. */
    private volatile boolean fileCheckRequested;

    /** Not tied to a segment, because compaction and retention remove segments without closing the gap. */
    private volatile @Nullable LogCorruption gap;

    private volatile Runnable listener = () -> {};

    record Finding(LogSegment segment, LogCorruption corruption) {
        boolean isBefore(LogPosition end) {
            return segment.baseOffset() < end.segmentBaseOffset()
                    || (segment.baseOffset() == end.segmentBaseOffset() && corruption.position() < end.position());
        }
    }

    CorruptionTracker(LogState state) {
        this.state = state;
    }

    /**
     * Sets the listener that is called, on any thread, after corruption was found or a file check was requested. It stays in place when
     * the log moves to another directory.
     */
    public void onSuspected(Runnable listener) {
        this.listener = listener;
    }

    void inheritListener(CorruptionTracker former) {
        listener = former.listener;
    }

    /** Returns the first known corruption in the log, until it is truncated or deleted. Any thread. */
    public Optional<LogCorruption> first() {
        LogCorruption missing = gap;
        return missing != null ? Optional.of(missing) : firstFinding().map(Finding::corruption);
    }

    /** Returns the gap of {@link #recordGap}, until it is truncated or accepted. Any thread. */
    public Optional<LogCorruption> gap() {
        return Optional.ofNullable(gap);
    }

    /** Returns the first corruption within a segment. */
    Optional<Finding> firstFinding() {
        Finding found = first.get();
        return found != null && isPresent(found) ? Optional.of(found) : Optional.empty();
    }

    private boolean isPresent(Finding firstFinding) {
        return state.segments().contains(firstFinding.segment())
                && firstFinding.corruption().position()
                        < firstFinding.segment().records().sizeBytes();
    }

    /**
     * Scans a segment with suspected corruption from its start. May block on disk I/O. The caller holds a reference to
     * the segment file.
     *
     * @return the first corruption in the segment, or empty if it is intact
     */
    Optional<LogCorruption> confirm(LogSegment segment) throws IOException {
        Optional<Finding> known = firstFinding();
        if (known.isPresent() && known.get().segment() == segment) {
            return known.map(Finding::corruption);
        }
        long truncations = state.truncations();
        LogPosition end = state.logEnd();
        int limit = segment.baseOffset() == end.segmentBaseOffset()
                ? end.position()
                : segment.records().sizeBytes();
        LogCorruption logCorruption = new SegmentVerifier(state, segment, limit).check(0, 0, limit);
        if (logCorruption == null
                || truncations != state.truncations()
                || !state.segments().contains(segment)) {
            return Optional.empty();
        }
        recordFinding(new Finding(segment, logCorruption), truncations);
        return Optional.of(logCorruption);
    }

    /**
     * Treats a gap that was found at startup as corruption, so that the records after it stay until a leader can replace them.
     *
     * @return false if there are no records after the gap
     */
    public boolean recordGap(long firstMissing) {
        for (LogSegment segment : state.segments().list()) {
            if (segment.baseOffset() > firstMissing && segment.records().sizeBytes() > 0) {
                gap = new LogCorruption(
                        segment.records().path(),
                        0,
                        firstMissing,
                        "the segment before this file is missing",
                        OptionalLong.of(segment.baseOffset()));
                return true;
            }
        }
        return false;
    }

    void clearGap() throws IOException {
        MissingRecordsMarker.delete(state.directory());
        gap = null;
    }

    /** Records a failed read, so that the owner checks whether the files still exist. */
    void requestFileCheck() {
        if (!fileCheckRequested) {
            fileCheckRequested = true;
            listener.run();
        }
    }

    /** Returns whether a read has failed since the files were last checked. */
    public boolean needsFileCheck() {
        return fileCheckRequested;
    }

    /**
     * Checks that each segment file exists and has at least the expected length; otherwise the whole segment counts as
     * corrupt. Queries one file length per segment and reads no data. Segments that were verified long ago are verified
     * again by their next reader. Called by the owner, which alone renames and truncates the files.
     */
    public void checkFiles() throws IOException {
        state.failIfClosed();
        fileCheckRequested = false;
        LogSegment active = state.segments().active();
        for (LogSegment segment : state.segments().list()) {
            Optional<String> fault = fileError(segment.records());
            if (fault.isEmpty() && state.manifest().hasShortIndexFile(segment)) {
                fault = Optional.of("the transaction index has lost entries, which a restart of the broker rebuilds");
            }
            if (fault.isPresent()) {
                LogCorruption logCorruption =
                        new LogCorruption(segment.records().path(), 0, segment.baseOffset(), fault.get());
                if (first().filter(known -> known.offset() <= logCorruption.offset())
                        .isEmpty()) {
                    recordFinding(new Finding(segment, logCorruption), state.truncations());
                }
                return; // Later segments are truncated with it.
            }
            if (segment != active) {
                segment.expireVerification(state.nowMs());
            }
        }
    }

    /**
     * Starts a scrub of the log. Any thread.
     *
     * @param all whether to include bytes that were already verified or were written by this process
     */
    public LogScrub scrub(boolean all) {
        return new LogScrub(state, this, all);
    }

    private static Optional<String> fileError(SegmentFile records) throws IOException {
        try {
            int expected = records.writtenBytes();
            long present = Files.size(records.path());
            return present < expected
                    ? Optional.of("the file has " + present + " bytes, expected " + expected)
                    : Optional.empty();
        } catch (NoSuchFileException gone) {
            return Optional.of("the file is missing");
        }
    }

    /** Discards corruption found beyond the new log end after a truncation. Owner only. */
    void discardFrom(LogPosition end) {
        first.updateAndGet(found -> found != null && !found.isBefore(end) ? null : found);
    }

    private void recordFinding(Finding firstFinding, long truncations) {
        LOG.error("{}: {}", state.topicPartition(), firstFinding.corruption().describe());
        first.updateAndGet(known -> known != null
                        && isPresent(known)
                        && known.corruption().offset()
                                <= firstFinding.corruption().offset()
                ? known
                : firstFinding);
        if (truncations != state.truncations()) {
            first.compareAndSet(
                    firstFinding, null); // Raced with a truncation. If the corruption remains, it will be found again.
        }
        listener.run();
    }
}
