package io.millrace.log;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.producer.CompletedTransaction;
import io.millrace.log.producer.ProducerStateManager;
import io.millrace.log.producer.ProducerVerdict;
import io.millrace.log.record.Compression;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchValidator;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.delay.DelayLimit;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.RollPolicy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Appends batches to a log: validates them, assigns offsets and the leader epoch, rolls, writes, and updates the
 * in-memory state.
 *
 * <p>Owned by the partition's context. An append is atomic: the log end advances last, and the remains of a failed
 * append are cleared before the next one writes.
 */
final class LogAppender {
    private final LogState state;
    private final LogReader reader;
    private final LogRoller roller;
    private final LogTruncation truncation;
    private final RecordBatchValidator validator = new RecordBatchValidator();
    private final RecordBatch batch = new RecordBatch();
    private RecordBatchValidator.Rules rules;

    /** Results of the pass over the batches; valid until the next append. */
    private long nextOffset;

    private long maxTimestampMs;
    /** Whether the leader's log has offset gaps from compaction. */
    private boolean skipsOffsets;

    LogAppender(LogState state, LogReader reader, LogRoller roller, LogTruncation truncation) {
        this.state = state;
        this.reader = reader;
        this.roller = roller;
        this.truncation = truncation;
        this.rules = rulesOf(state.config());
    }

    void onConfigChange() {
        rules = rulesOf(state.config());
    }

    private static RecordBatchValidator.Rules rulesOf(TopicConfig config) {
        return new RecordBatchValidator.Rules(
                config.maxMessageBytes(),
                config.cleanupCompact(),
                config.logAppendTime(),
                config.timestampBeforeMaxMs(),
                config.timestampAfterMaxMs(),
                Compression.ofConfig(config.compressionType()),
                config.compressionLevel(),
                Math.min(config.maxDecompressedMessageBytes(), RecordReader.MAX_RECORD_BYTES),
                config.parsesRecords(),
                RecordBatchValidator.RecordCheck.NONE);
    }

    /** @param jobs whether a share group consumes the records, so that their delay headers have an effect */
    AppendOutcome append(ByteBuffer batches, int leaderEpoch, AppendOrigin origin, boolean deferred, boolean jobs)
            throws IOException {
        try {
            return validateAndWrite(batches, leaderEpoch, origin, deferred, jobs);
        } finally {
            validator.clear();
            batch.clear();
        }
    }

    private AppendOutcome validateAndWrite(
            ByteBuffer batches, int leaderEpoch, AppendOrigin origin, boolean deferred, boolean jobs)
            throws IOException {
        state.failIfClosed();
        truncation.finish();
        ProducerStateManager producers = state.producers();
        if (producers.needsReload() || producers.endOffset() != state.logEnd().offset()) {
            truncation.scheduleRollback();
            truncation.finish();
        }
        long nowMs = state.nowMs();
        Outcome<ByteBuffer> checked = switch (origin) {
            case CLIENT, VERIFIED_CLIENT ->
                validator.validateClient(batches, jobs ? rules.with(DelayLimit.of(state.config())) : rules, nowMs);
            case COORDINATOR, BUMPED_MARKER -> validator.validateCoordinator(batches, rules, nowMs);
            case REPLICATION -> validator.validateReplicated(batches);
        };
        if (checked instanceof Outcome.Refused<ByteBuffer> refused) {
            return reject(refused.error());
        }
        ByteBuffer bytes = checked.orElseThrow();
        try {
            AppendOutcome early = validateAndAssign(bytes, leaderEpoch, origin);
            if (early != null) {
                return early;
            }
        } catch (CorruptRecordException corrupt) {
            return reject(
                    OperationError.Reason.CORRUPT_MESSAGE,
                    "A batch for " + state.topicPartition() + " is corrupt: " + corrupt.getMessage());
        }
        long firstOffset = batch.wrap(bytes, bytes.position()).baseOffset();
        if (skipsOffsets) {
            state.allowGaps(); // Before a roll, which can leave the gap between two segments.
        }
        if (RollPolicy.shouldRoll(
                state.segments(), state.config(), bytes.remaining(), nextOffset - 1, maxTimestampMs, nowMs)) {
            roller.roll(firstOffset, nextOffset - 1);
        }
        if (!RollPolicy.fits(state.segments().active(), nextOffset - 1)) {
            return reject(
                    OperationError.Reason.INVALID_RECORD,
                    "The batches span more than 2^31 offsets. Send them separately.");
        }
        if (origin != AppendOrigin.REPLICATION) {
            state.inheritTombstoneWatermark(0);
        }
        state.epochs().beforeAppend();
        write(bytes, deferred);
        return new AppendOutcome.Appended(
                firstOffset,
                origin != AppendOrigin.REPLICATION && rules.logAppendTime() ? nowMs : RecordBatch.NO_TIMESTAMP,
                state.logStartOffset(),
                state.logEnd());
    }

    /**
     * Checks each batch against the producer state and assigns offsets and the epoch. Returns null if all may be
     * appended.
     */
    private @Nullable AppendOutcome validateAndAssign(ByteBuffer bytes, int leaderEpoch, AppendOrigin origin)
            throws CorruptRecordException, IOException {
        nextOffset = state.logEnd().offset();
        maxTimestampMs = RecordBatch.NO_TIMESTAMP;
        skipsOffsets = false;
        if (!bytes.hasRemaining()) {
            return reject(
                    OperationError.Reason.INVALID_RECORD, "Nothing to append: the data contains no complete batch.");
        }
        // A follower must accept what the leader has, even if segment.bytes was lowered since.
        if (origin != AppendOrigin.REPLICATION
                && bytes.remaining() > state.config().segmentBytes()) {
            return reject(
                    OperationError.Reason.RECORD_LIST_TOO_LARGE,
                    "An append of " + bytes.remaining() + " bytes to " + state.topicPartition()
                            + " exceeds segment.bytes=" + state.config().segmentBytes() + ".");
        }
        for (int at = bytes.position(); at < bytes.limit(); at += batch.sizeBytes()) {
            batch.wrap(bytes, at);
            AppendOutcome early = origin == AppendOrigin.REPLICATION
                    ? admitAsFollower(leaderEpoch)
                    : admitAsLeader(leaderEpoch, origin);
            if (early != null) {
                if (origin.isFromProducer()) {
                    rollIfDue(bytes.remaining());
                }
                return early;
            }
            nextOffset = batch.nextOffset();
            maxTimestampMs = Math.max(maxTimestampMs, batch.maxTimestampMs());
        }
        return null;
    }

    /** As in Kafka, a segment that is due rolls even for a duplicate or a batch that is out of sequence. */
    private void rollIfDue(int rejectedBytes) throws IOException {
        long end = state.logEnd().offset();
        if (RollPolicy.shouldRoll(
                state.segments(), state.config(), rejectedBytes, end, batch.maxTimestampMs(), state.nowMs())) {
            roller.roll(end, end);
        }
    }

    /**
     * A deposed leader may have truncated and refilled its log while a response was being sent. The response then holds
     * newer records that do not continue this log.
     */
    private @Nullable AppendOutcome admitAsFollower(int leaderEpoch) {
        if (batch.leaderEpoch() > leaderEpoch) {
            return reject(
                    OperationError.Reason.CORRUPT_MESSAGE,
                    "A replicated batch at offset " + batch.baseOffset() + " has leader epoch " + batch.leaderEpoch()
                            + ", so it cannot come from the leader in epoch " + leaderEpoch + " of "
                            + state.topicPartition() + ".");
        }
        if (batch.baseOffset() >= nextOffset) {
            skipsOffsets |= batch.baseOffset() > nextOffset;
            return null;
        }
        return reject(
                OperationError.Reason.OFFSET_OUT_OF_RANGE,
                "A replicated batch at offset " + batch.baseOffset() + " is below the log end offset " + nextOffset
                        + " of " + state.topicPartition() + ".");
    }

    private @Nullable AppendOutcome admitAsLeader(int leaderEpoch, AppendOrigin origin)
            throws CorruptRecordException, IOException {
        return switch (state.producers().check(batch, origin)) {
            case ProducerVerdict.Duplicate duplicate ->
                new AppendOutcome.Duplicate(
                        duplicate.baseOffset(),
                        duplicate.lastOffset(),
                        rules.logAppendTime() ? duplicate.timestampMs() : RecordBatch.NO_TIMESTAMP,
                        state.logStartOffset());
            case ProducerVerdict.OldDuplicate forgotten ->
                new AppendOutcome.OldDuplicate(forgotten.beforeOffset(), state.logStartOffset());
            case ProducerVerdict.RepeatedMarker _ -> {
                // The marker's offset is unknown, but it is committed once the whole log is.
                long last = nextOffset - 1;
                yield new AppendOutcome.Duplicate(last, last, RecordBatch.NO_TIMESTAMP, state.logStartOffset());
            }
            case ProducerVerdict.Rejected refused -> reject(refused.error());
            case ProducerVerdict.Accepted _ -> {
                batch.baseOffset(nextOffset);
                batch.leaderEpoch(leaderEpoch);
                yield null;
            }
        };
    }

    private void write(ByteBuffer bytes, boolean deferred) throws IOException {
        LogSegment active = state.segments().active();
        int position = active.records().sizeBytes();
        int from = bytes.position();
        int sizeBytes = bytes.remaining();
        try {
            state.wal().write(active.records(), bytes, deferred);
            applyBatches(active, bytes, from, from + sizeBytes);
        } catch (CorruptRecordException corrupt) {
            active.records().rollBackWrite(corrupt);
            throw new IOException("A control batch for " + state.topicPartition() + " is corrupt", corrupt);
        } catch (IOException | RuntimeException | Error failed) {
            active.records().rollBackWrite(failed);
            throw failed;
        }
        active.records().commitWrite(sizeBytes);

        state.hotTail()
                .onAppend(
                        state.logEnd().offset(),
                        sizeBytes,
                        state.environment().clock().monotonicMs());
        state.producers().endOffset(nextOffset);
        state.advanceLogEnd(new LogPosition(nextOffset, active.baseOffset(), position + sizeBytes));
        state.refreshFirstUnstable(reader);
    }

    private void applyBatches(LogSegment active, ByteBuffer bytes, int from, int to)
            throws IOException, CorruptRecordException {
        int position = active.records().sizeBytes();
        try {
            for (int at = from; at < to; at += batch.sizeBytes()) {
                applyBatch(active, batch.wrap(bytes, at), position + at - from);
            }
        } catch (IOException | CorruptRecordException | RuntimeException | Error failed) {
            truncation.scheduleRollback();
            throw failed;
        }
    }

    private void applyBatch(LogSegment active, RecordBatch written, int position)
            throws IOException, CorruptRecordException {
        state.epochs().assign(written.leaderEpoch(), written.baseOffset());
        Optional<CompletedTransaction> completed = state.producers().append(written);
        if (completed.isPresent() && completed.get().aborted()) {
            CompletedTransaction aborted = completed.get();
            active.indexes()
                    .transactions()
                    .append(new AbortedTransaction(
                            aborted.producerId(),
                            aborted.firstOffset(),
                            aborted.lastOffset(),
                            state.producers().lastStableOffset(aborted)));
        }
        active.indexBatch(written, position);
    }

    private AppendOutcome reject(OperationError.Reason reason, String message) {
        return reject(new OperationError(reason, message));
    }

    private AppendOutcome reject(OperationError operationError) {
        return new AppendOutcome.Rejected(operationError, state.logStartOffset());
    }
}
