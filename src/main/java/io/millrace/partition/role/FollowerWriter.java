package io.millrace.partition.role;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.log.AppendOutcome;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.RecordBatch;
import io.millrace.partition.flush.FlushState;
import io.millrace.partition.flush.StorageHealth;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.replica.FollowerState;
import io.millrace.partition.replica.FollowerState.EpochAndEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies fetch responses to a follower's log: appends new records, truncates a diverging tail, or restarts at the
 * leader's log start offset. Owned by the partition's context.
 */
public final class FollowerWriter {
    private static final Logger log = LoggerFactory.getLogger(FollowerWriter.class);

    private final PartitionLog partitionLog;
    private final FlushState flush;
    private final StorageHealth health;
    private final RecordBatch batch = new RecordBatch();

    public FollowerWriter(PartitionLog partitionLog, FlushState flush, StorageHealth health) {
        this.partitionLog = partitionLog;
        this.flush = flush;
        this.health = health;
    }

    /** Applies a fetch response. The result is false if it is for another leader epoch or log end offset. */
    public Outcome<Boolean> apply(FollowerState state, LeaderFetchResult response) {
        if (!state.acceptsResponse(response.point(), lastEpoch())) {
            return Outcome.done(false);
        }
        state.onLeaderResponse();
        try {
            switch (response) {
                case LeaderFetchResult.Records records -> {
                    return append(state, records);
                }
                case LeaderFetchResult.Diverging diverging -> truncate(state, diverging);
                case LeaderFetchResult.OutOfRange range -> restart(state, range);
            }
            return Outcome.done(true);
        } catch (IOException failure) {
            return new Outcome.Refused<>(health.writeFailed(failure));
        } finally {
            batch.clear();
            alignWithLog(state);
        }
    }

    /** Empties the log instead of applying a response that may lack tombstones for it. The result is false. */
    public Outcome<Boolean> discard(FollowerState state, LeaderFetchResult.Records response) {
        try {
            startCopy(state, response);
            return Outcome.done(false);
        } catch (IOException failure) {
            return new Outcome.Refused<>(health.writeFailed(failure));
        } finally {
            alignWithLog(state);
        }
    }

    /** A truncation moves the log's offsets even if it then fails to change the files. */
    private void alignWithLog(FollowerState state) {
        state.onTruncated(partitionLog.logEnd().offset());
        state.onLeaderHighWatermark(partitionLog.logStartOffset());
    }

    /**
     * Returns whether this replica may acknowledge records. It may not if its disk rejects writes or its log is
     * corrupt.
     */
    public boolean canAcknowledge() {
        return health.diskError().isEmpty() && partitionLog.corruption().first().isEmpty();
    }

    /** Leader epoch of the last record of the log. */
    public int lastEpoch() {
        long end = partitionLog.logEnd().offset();
        return end > partitionLog.logStartOffset()
                ? partitionLog.epochOf(end - 1).orElse(FetchPoint.NO_EPOCH)
                : FetchPoint.NO_EPOCH;
    }

    private Outcome<Boolean> append(FollowerState state, LeaderFetchResult.Records response) throws IOException {
        advanceLogStart(state, response); // First, because it may free disk space for the records.
        if (state.mayMissTombstones(response.tombstoneWatermark()) && startCopy(state, response)) {
            return Outcome.done(true);
        }
        ByteBuffer records = response.records();
        long start = partitionLog.logStartOffset();
        boolean within = maybeRestartAtBatch(state, records);
        int end = records.limit();
        boolean appended = end == records.position();
        for (int next = endOfChunk(records); next > records.position(); next = endOfChunk(records.limit(end))) {
            int sizeBytes = next - records.position();
            partitionLog.swap().inheritTombstoneWatermark(response.tombstoneWatermark());
            AppendOutcome outcome =
                    partitionLog.appendDeferred(records.limit(next), state.leaderEpoch(), AppendOrigin.REPLICATION);
            if (outcome instanceof AppendOutcome.Rejected refused) {
                return new Outcome.Refused<>(refused.error());
            }
            records.position(next);
            appended = true;
            flush.onAppended(sizeBytes);
            health.onWriteSuccess();
            state.onAppended(partitionLog.logEnd().offset());
        }
        if (!appended) {
            return Outcome.refused(
                    OperationError.Reason.CORRUPT_MESSAGE,
                    partitionLog.topicPartition() + ": the leader sent " + records.remaining() + " bytes for offset "
                            + state.fetchOffset() + " that contain no complete batch");
        }
        if (within) {
            state.onLeaderHighWatermark(start);
            partitionLog.trimmer().advanceLogStart(start);
        }
        if (partitionLog.corruption().gap().isEmpty()) { // The records after a gap are about to be replaced.
            state.onLeaderHighWatermark(response.highWatermark());
        }
        advanceLogStart(state, response);
        return Outcome.done(true);
    }

    /**
     * Starts to copy the leader's log from the beginning. This log ends below committed records, so it is not eligible.
     *
     * @return whether an incomplete copy was discarded, in which case the response no longer applies
     */
    private boolean startCopy(FollowerState state, LeaderFetchResult.Records response) throws IOException {
        boolean discards =
                partitionLog.sizeBytes() > 0 || partitionLog.firstUnstable().isPresent();
        if (discards) {
            long start = Math.max(partitionLog.logStartOffset(), response.logStartOffset());
            log.info(
                    "{} epoch {}: the local log ends at offset {}, and the leader has removed tombstones or transaction"
                            + " markers up to offset {}; fetching the log again from offset {}",
                    partitionLog.topicPartition(),
                    state.leaderEpoch(),
                    state.fetchOffset(),
                    response.tombstoneWatermark(),
                    start);
            partitionLog
                    .truncation()
                    .truncateFullyAndStartAt(
                            start, new DestructionReason.Refetch(start), start, ByteBuffer.allocate(0));
            state.onRestarted(start);
        }
        state.onCopyStarted(response.tombstoneWatermark());
        return discards;
    }

    private void advanceLogStart(FollowerState state, LeaderFetchResult.Records response) throws IOException {
        long logStart = Math.min(response.logStartOffset(), state.highWatermark());
        if (logStart > partitionLog.logStartOffset()) {
            partitionLog.trimmer().advanceLogStart(logStart);
        }
    }

    /**
     * Restarts an empty log at the first batch's base offset if that is below the log's start. This happens when
     * DeleteRecords has moved the leader's log start offset into a batch. The start offset is advanced again as soon as
     * the batch is appended.
     */
    private boolean maybeRestartAtBatch(FollowerState state, ByteBuffer records) throws IOException {
        long next = partitionLog.logEnd().offset();
        if (next > partitionLog.logStartOffset() || records.remaining() < RecordBatch.HEADER_BYTES) {
            return false;
        }
        batch.wrap(records, records.position());
        boolean within = batch.baseOffset() < next && batch.nextOffset() > next;
        if (within) {
            partitionLog
                    .truncation()
                    .truncateFullyAndStartAt(
                            batch.baseOffset(),
                            new DestructionReason.BelowLogStart(next, partitionLog.logStartOffset()));
            state.onRestarted(batch.baseOffset());
        }
        return within;
    }

    /**
     * Returns the end of the complete batches to append together: as many as fit in the active segment, so that
     * segments roll where the leader's do. A trailing partial batch, caused by the fetch size limit, is excluded.
     */
    private int endOfChunk(ByteBuffer records) {
        int end = records.position();
        long room = (long) partitionLog.rollBytes() - partitionLog.logEnd().position();
        while (records.limit() - end >= RecordBatch.LOG_OVERHEAD_BYTES) {
            int sizeBytes = batch.wrap(records, end).sizeBytes();
            boolean cut = sizeBytes < RecordBatch.HEADER_BYTES || sizeBytes > records.limit() - end;
            boolean full = end > records.position() && sizeBytes > room;
            if (cut || full) {
                break;
            }
            end += sizeBytes;
            room -= sizeBytes;
        }
        return end;
    }

    /** Truncates the log at its first corruption, so that the records are fetched again. */
    public void truncateCorruption(FollowerState state) {
        try {
            partitionLog.truncation().truncateAtCorruption();
        } catch (IOException failure) {
            health.writeFailed(failure);
        }
        alignWithLog(state);
    }

    /** Returns the truncation offset for a diverging epoch response. */
    public long truncationOffset(FollowerState state, LeaderFetchResult.Diverging response) {
        Optional<EpochAndEnd> own = partitionLog
                .endOffsetForEpoch(response.epoch())
                .map(end -> new EpochAndEnd(end.leaderEpoch(), end.endOffsetExclusive()));
        return state.truncationOffset(new EpochAndEnd(response.epoch(), response.endOffsetExclusive()), own);
    }

    /** Returns the offset at which a response would truncate the log; the log end offset if it would not. */
    public long retainedEnd(FollowerState state, LeaderFetchResult response) {
        if (!state.acceptsResponse(response.point(), lastEpoch())) {
            return state.fetchOffset();
        }
        return switch (response) {
            case LeaderFetchResult.Records _ -> state.fetchOffset();
            case LeaderFetchResult.Diverging diverging -> truncationOffset(state, diverging);
            case LeaderFetchResult.OutOfRange range -> Math.min(state.fetchOffset(), range.logEndOffset());
        };
    }

    private void truncate(FollowerState state, LeaderFetchResult.Diverging response) throws IOException {
        long target = truncationOffset(state, response);
        log.info(
                "{} epoch {}: epoch {} ends at offset {} on the leader; truncating the local log from offset"
                        + " {} to {}",
                partitionLog.topicPartition(),
                state.leaderEpoch(),
                response.epoch(),
                response.endOffsetExclusive(),
                state.fetchOffset(),
                target);
        partitionLog
                .truncation()
                .truncateTo(target, new DestructionReason.DivergesFromLeader(state.leaderEpoch(), target));
    }

    private void restart(FollowerState state, LeaderFetchResult.OutOfRange response) throws IOException {
        log.info(
                "{} epoch {}: fetch offset out of range: the leader has offsets {} to {}, and the local log"
                        + " end offset is {}",
                partitionLog.topicPartition(),
                state.leaderEpoch(),
                response.logStartOffset(),
                response.logEndOffset(),
                state.fetchOffset());
        DestructionReason diverges =
                new DestructionReason.DivergesFromLeader(state.leaderEpoch(), response.logEndOffset());
        if (response.logEndOffset() < state.fetchOffset()) {
            partitionLog
                    .truncation()
                    .truncateTo(Math.max(response.logEndOffset(), partitionLog.logStartOffset()), diverges);
            state.onTruncated(partitionLog.logEnd().offset());
        }
        if (response.logStartOffset() >= state.fetchOffset()
                || response.logEndOffset() < partitionLog.logStartOffset()) {
            long end = partitionLog.logEnd().offset();
            partitionLog
                    .truncation()
                    .truncateFullyAndStartAt(
                            response.logStartOffset(),
                            end <= response.logStartOffset()
                                    ? new DestructionReason.BelowLogStart(end, response.logStartOffset())
                                    : diverges,
                            state.highWatermark(),
                            response.requests());
            state.onRestarted(response.logStartOffset());
        }
    }
}
