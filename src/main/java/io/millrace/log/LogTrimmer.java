package io.millrace.log;

import io.millrace.common.file.FileReplacement;
import io.millrace.common.text.Amounts;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.DiskSpaceReserve;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.Retention;
import io.millrace.log.segment.RollPolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the head of a log, for retention and DeleteRecords. Owned by the partition's context. */
public final class LogTrimmer {
    private static final Logger LOG = LoggerFactory.getLogger(LogTrimmer.class);

    private final LogState state;
    private final LogReader reader;
    private final LogRoller roller;
    private final LogTruncation truncation;
    private final ExpiredRecords expiredRecords;

    LogTrimmer(
            LogState state,
            LogReader reader,
            LogRoller roller,
            LogTruncation truncation,
            ExpiredRecords expiredRecords) {
        this.expiredRecords = expiredRecords;
        this.state = state;
        this.reader = reader;
        this.roller = roller;
        this.truncation = truncation;
    }

    /** Rolls the active segment if {@code max.compaction.lag.ms} requires it to become cleanable. */
    public void rollForCompaction() throws IOException {
        truncation.prepareChange();
        roller.rollForCompaction();
    }

    /**
     * Advances the log start offset (DeleteRecords, retention). Segments entirely below it are deleted later.
     *
     * @return the new log start offset, which is unchanged if {@code offset} is not above it
     */
    public long advanceLogStart(long offset) throws IOException {
        truncation.prepareChange();
        if (offset > state.logStartOffset()) {
            preserveProducers(offset);
            state.advanceLogStart(offset);
            state.epochs().truncateFromStart(offset);
            state.producers().onLogStart(offset);
            state.refreshFirstUnstable(reader);
        }
        return state.logStartOffset();
    }

    /** Recovery does not replay deleted batches. Without a snapshot, it would forget their producers and accept a retry again. */
    void preserveProducers(long newLogStart) {
        try {
            boolean isOutdated = state.producers().dependsOnBatchesBelow(newLogStart);
            if (isOutdated) {
                state.segments().active().records().writeTail(); // Recovery ignores a snapshot beyond the log end.
                state.takeProducerSnapshot();
            }
            state.producers().fsyncRequests();
            if (isOutdated) {
                state.producers()
                        .snapshots()
                        .deleteStrays(state.segments().list().stream()
                                .map(LogSegment::baseOffset)
                                .collect(Collectors.toSet()));
            }
        } catch (IOException failed) { // Deleting records must work on a full disk.
            LOG.warn(
                    "{}: cannot write a producer snapshot before deleting records: {}",
                    state.topicPartition(),
                    failed.toString());
        }
    }

    /**
     * Applies size and time retention, rolling if necessary. Only records below {@code highWatermark} are deleted.
     *
     * @return the number of segments deleted
     */
    public int applyRetention(long highWatermark) throws IOException {
        return applyRetention(highWatermark, 0);
    }

    /**
     * Applies retention to a log whose segments below {@code copiedEnd} are in tiered storage. If the topic is tiered,
     * no other segments are deleted.
     */
    public int applyRetention(long highWatermark, long copiedEnd) throws IOException {
        return applyRetention(highWatermark, copiedEnd, RetentionHold.NONE);
    }

    /** Applies retention, keeping the expired segments that {@code hold} still needs. */
    public int applyRetention(long highWatermark, long copiedEnd, RetentionHold hold) throws IOException {
        return applyRetention(highWatermark, copiedEnd, hold, RetentionHold.Limit.NONE);
    }

    /** Applies retention, keeping the expired segments that {@code hold} still needs, and the records from {@code limit} on. */
    public int applyRetention(long highWatermark, long copiedEnd, RetentionHold hold, RetentionHold.Limit limit)
            throws IOException {
        truncation.prepareChange();
        LogPosition end = state.logEnd();
        rollForUpload(end, highWatermark);
        int expired = Retention.deletableCount(
                state.segments().list(),
                state.segments().sizeBytes(),
                state.config(),
                state.logStartOffset(),
                end.offset(),
                highWatermark,
                copiedEnd,
                state.nowMs());
        List<RetentionHold.OffsetRange> ranges = spans(expired, end);
        expiredPartOf(expired, highWatermark).ifPresent(ranges::add);
        int released = hold.deletableCount(ranges, state.nowMs());
        long keptFrom =
                Math.min(RetentionHold.OffsetRange.endOfFirst(released, ranges), limit.keptFrom(ranges, released));
        int count = RetentionHold.OffsetRange.countBefore(ranges.subList(0, Math.min(released, expired)), keptFrom);
        if (count > 0) {
            List<DestructionReason> reasons = spans(count, end).stream()
                    .map(span -> reasonFor(span.endOffset(), highWatermark, copiedEnd))
                    .toList();
            if (count == state.segments().count()) {
                rollExpired(end, reasons);
            }
            deleteFirst(reasons);
        }
        if (released > count && state.config().expiresWithinSegments()) {
            advanceLogStart(keptFrom);
        }
        if (RollPolicy.shouldRollForRetention(state.segments(), state.config(), state.nowMs())) {
            roller.rollNow();
        }
        return count;
    }

    /** Returns the expired records at the start of the first segment that stays. Its corruption must not keep the earlier segments. */
    private Optional<RetentionHold.OffsetRange> expiredPartOf(int index, long highWatermark) {
        if (!state.config().expiresWithinSegments() || index == state.segments().count()) {
            return Optional.empty();
        }
        long from = Math.max(
                state.logStartOffset(), state.segments().list().get(index).baseOffset());
        try {
            long end = expiredRecords.endOffset(state.config(), from, highWatermark);
            return end > from ? Optional.of(new RetentionHold.OffsetRange(from, end, 0)) : Optional.empty();
        } catch (IOException unreadable) {
            LOG.warn(
                    "{}: the records from offset {} on expire only with their whole segment, because {}",
                    state.topicPartition(),
                    from,
                    unreadable.toString());
            return Optional.empty();
        }
    }

    private DestructionReason reasonFor(long endOffset, long highWatermark, long copiedEnd) {
        if (endOffset <= state.logStartOffset()) {
            return new DestructionReason.BelowLogStart(endOffset, state.logStartOffset());
        }
        return state.config().tier().enabled()
                ? new DestructionReason.Uploaded(endOffset, copiedEnd)
                : new DestructionReason.Retention(endOffset, highWatermark);
    }

    /** A roll needs disk space. If it fails, deleting the sealed segments frees some for the next attempt. */
    private void rollExpired(LogPosition end, List<DestructionReason> reasons) throws IOException {
        try {
            DiskSpaceReserve.runWithReserve(
                    FileReplacement.directoryOf(state.directory()), () -> roller.roll(end.offset(), end.offset()));
        } catch (IOException failed) {
            if (state.segments().count() > 1) {
                deleteFirst(reasons.subList(0, state.segments().count() - 1));
            }
            throw failed;
        }
    }

    private List<RetentionHold.OffsetRange> spans(int count, LogPosition end) {
        List<LogSegment> segments = state.segments().list();
        List<RetentionHold.OffsetRange> spans = new ArrayList<>(count);
        for (int index = 0; index < count; index++) {
            long next = index + 1 < segments.size() ? segments.get(index + 1).baseOffset() : end.offset();
            LogSegment segment = segments.get(index);
            spans.add(new RetentionHold.OffsetRange(
                    segment.baseOffset(), next, segment.records().sizeBytes()));
        }
        return spans;
    }

    /**
     * Rolls an idle active segment that is past its age limit, because only sealed segments are uploaded to tiered
     * storage.
     */
    private void rollForUpload(LogPosition end, long highWatermark) throws IOException {
        LogSegment active = state.segments().active();
        if (state.config().tier().enabled()
                && active.records().sizeBytes() > 0
                && highWatermark >= end.offset()
                && Retention.isPastLocalRetention(active, state.config(), state.nowMs())) {
            roller.rollNow();
        }
    }

    /** Deletes one leading segment for each reason. */
    private void deleteFirst(List<DestructionReason> reasons) throws IOException {
        int count = reasons.size();
        List<LogSegment> segments = state.segments().list();
        long newStart = Math.max(state.logStartOffset(), segments.get(count).baseOffset());
        advanceLogStart(newStart);
        state.manifest().remove(0, segments.get(count).baseOffset());
        state.segments().removeFirst(count);
        state.producers()
                .snapshots()
                .deleteStrays(segments.subList(count, segments.size()).stream()
                        .map(LogSegment::baseOffset)
                        .toList());
        LOG.info(
                state.config().tier().enabled()
                        ? "{}: deleting {} from this broker; the local log start offset is now {}, and older records"
                                + " remain in remote storage"
                        : "{}: deleting {} due to retention; the log start offset is now {}",
                state.topicPartition(),
                Amounts.count(count, "segment"),
                newStart);
        for (int index = 0; index < count; index++) {
            scheduleDeletion(segments.get(index), reasons.get(index));
        }
    }

    /** Renames the files and queues them for deletion. Readers that hold a reference can continue. */
    private void scheduleDeletion(LogSegment segment, DestructionReason reason) throws IOException {
        // A power failure may undo the rename after the WAL has dropped the entries. Recovery would truncate the log at
        // the hole.
        segment.records().fsyncIfWritten();
        segment.renameForDeletion(state.directory(), reason);
        for (var path : segment.paths()) {
            state.environment().deletions().add(path, state.config().fileDeleteDelayMs());
        }
        segment.close();
    }
}
