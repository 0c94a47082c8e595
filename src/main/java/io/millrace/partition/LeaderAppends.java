package io.millrace.partition;

import io.millrace.common.ActiveProducer;
import io.millrace.common.OperationError;
import io.millrace.common.metrics.Traffic;
import io.millrace.log.AppendOutcome;
import io.millrace.log.PartitionLog;
import io.millrace.log.record.RecordBatch;
import io.millrace.metadata.MirrorTopic;
import io.millrace.partition.append.PendingAppends;
import io.millrace.partition.append.RestoreRules;
import io.millrace.partition.dispatch.RejectedBatchTracker;
import io.millrace.partition.dispatch.RejectedBatchTracker.Rejection;
import io.millrace.partition.flush.FlushState;
import io.millrace.partition.flush.StorageHealth;
import io.millrace.partition.replica.LeaderState;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.partition.role.ReplicaState;
import io.millrace.partition.transaction.ProduceTransaction;
import io.millrace.partition.transaction.Unsettled;
import io.millrace.partition.transaction.VerificationRequest;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Handles client appends on the leader: admits them, writes them, and completes them either immediately or once the ISR
 * has them. Owned by the partition's context. Invariant: every append is completed exactly once.
 */
final class LeaderAppends {
    /** Stands for the end offset of a log that has lost all of its records. */
    private static final long NO_RECORDS = -1;

    /** The time after a failed write by which all batches that were then in flight have arrived. */
    private static final long GAP_MS = 30_000;

    private final PartitionLog log;
    private final Traffic traffic;
    private final ReplicaState state;
    private final OwnerAssignment assignment;
    private final FlushState flush;
    private final StorageHealth health;
    private final RestoreRules restore;
    private final Function<Throwable, OperationError> goOffline;
    private final TransactionVerificationQueue verificationQueue;
    private final RejectedBatchTracker rejectedBatchTracker;
    private final PendingAppends pending = new PendingAppends();
    private long writeFailedAtMs = -GAP_MS;

    /** @param goOffline takes the partition offline after a bug, and returns the error to report */
    LeaderAppends(
            HostedPartition partition,
            ReplicaState state,
            OwnerAssignment assignment,
            FlushState flush,
            StorageHealth health,
            RestoreRules restore,
            Function<Throwable, OperationError> goOffline) {
        this.log = partition.log();
        this.traffic = partition.traffic();
        this.verificationQueue = new TransactionVerificationQueue(partition);
        this.rejectedBatchTracker = partition.rejectedBatches();
        this.state = state;
        this.assignment = assignment;
        this.flush = flush;
        this.health = health;
        this.restore = restore;
        this.goOffline = goOffline;
    }

    void append(QueuedAppend append) {
        short acks = acks(append);
        if (append.isCoordinatorMarker() && state.followsSource()) {
            complete(append, skippedMarkerOutcome());
            return;
        }
        Optional<OperationError> refusal = admit(append, acks);
        if (refusal.isPresent()) {
            rejectAndTrack(append, refusal.get());
            return;
        }
        ProduceTransaction transaction = append.batch().transaction();
        if (transaction == null || verificationQueue.admit(append, transaction)) {
            appendAdmitted(append, acks);
        }
    }

    /**
     * A local transaction has no records in a partition with an append source, because they were rejected. Its coordinator still needs
     * the marker to succeed.
     */
    private AppendOutcome skippedMarkerOutcome() {
        long last = log.logEnd().offset() - 1;
        return new AppendOutcome.Duplicate(last, last, RecordBatch.NO_TIMESTAMP, log.logStartOffset());
    }

    /** Returns the effective acks: the producer's, or the topic's {@code acks.min} if that is stronger. */
    private short acks(QueuedAppend append) {
        short asked = append.batch().acks();
        short least = log.config().acksMin();
        boolean weaker =
                asked == LeaderState.ACKS_NONE || (asked == LeaderState.ACKS_LEADER && least != LeaderState.ACKS_NONE);
        return weaker ? least : asked;
    }

    /** Applies the coordinator's verification result and resumes the appends that were waiting for it. */
    void onVerified(VerificationRequest verification, Optional<OperationError> refusal) {
        for (QueuedAppend append : verificationQueue.onVerified(verification, refusal)) {
            Optional<OperationError> closed = refusal.isPresent() ? refusal : admit(append, acks(append));
            if (closed.isPresent()) {
                rejectAndTrack(append, closed.get());
            } else if (verificationQueue.skipsFirstBatch(append)) {
                AppendOutcome.Rejected gap = rejected(new OperationError(
                        OperationError.Reason.OUT_OF_ORDER_SEQUENCE,
                        log.topicPartition() + " has no state for producer " + verification.producerId()
                                + ", and this is not the producer's first batch"));
                complete(
                        append,
                        handleSequenceGap(
                                gap, rejectedBatchTracker.earlierRejection(append.records(), append.start())));
            } else {
                appendAdmitted(append.asVerified(), acks(append));
            }
        }
    }

    private void rejectAndTrack(QueuedAppend append, OperationError operationError) {
        rejectedBatchTracker.onRejected(append.records(), append.start(), operationError);
        complete(append, rejected(operationError));
    }

    private void appendAdmitted(QueuedAppend append, short acks) {
        AppendOutcome outcome = write(append);
        if (!awaitsIsr(acks)) {
            complete(append, outcome);
            return;
        }
        switch (outcome) {
            case AppendOutcome.Appended appended -> park(append, appended.end().offset(), outcome);
            case AppendOutcome.Duplicate duplicate -> park(append, duplicate.lastOffset() + 1, outcome);
            case AppendOutcome.OldDuplicate forgotten -> park(append, forgotten.beforeOffset(), outcome);
            case AppendOutcome.Rejected _
            when stopsProducer(outcome) ->
                park(append, log.logEnd().offset(), outcome); // Until every later leader has the marker.
            case AppendOutcome.Rejected _ -> complete(append, outcome);
        }
    }

    private static boolean stopsProducer(AppendOutcome outcome) {
        return outcome instanceof AppendOutcome.Rejected rejected
                && rejected.error().reason() == OperationError.Reason.PRODUCER_FENCED;
    }

    /** During a handover, acks=1 waits too, because the next leader would truncate a record that it has not fetched. */
    private boolean awaitsIsr(short acks) {
        return acks == LeaderState.ACKS_ALL
                || (acks == LeaderState.ACKS_LEADER
                        && assignment.owner().ports().handingOver().getAsBoolean()
                        && state.isServing()
                        && state.leader().canHandOver());
    }

    private Optional<OperationError> admit(QueuedAppend append, short acks) {
        if (!state.isServing()) {
            return state.clientError();
        }
        if (append.leaderEpoch() != QueuedAppend.ANY_EPOCH && append.leaderEpoch() != state.leaderEpoch()) {
            return Optional.of(new OperationError(
                    OperationError.Reason.NOT_LEADER,
                    log.topicPartition() + " is at leader epoch " + state.leaderEpoch()
                            + ", but the append was issued in leader epoch " + append.leaderEpoch()));
        }
        Optional<OperationError> readOnly = state.leadership().readOnlyError();
        if (readOnly.isPresent()) {
            return readOnly;
        }
        Optional<OperationError> unsettled = endOldTransactions();
        if (unsettled.isPresent()) {
            return unsettled;
        }
        if (restore.isClosed() && append.origin().isFromProducer()) {
            // All clients retry after this error.
            return Optional.of(new OperationError(
                    OperationError.Reason.NOT_ENOUGH_REPLICAS,
                    log.topicPartition() + " accepts no records, because its topic is being deleted"));
        }
        Optional<OperationError> separated = acks == LeaderState.ACKS_ALL ? isolationError() : Optional.empty();
        return separated.isPresent() ? separated : state.leader().checkAppend(acks);
    }

    /** See {@link RestoreRules#endOldTransactions}. After an error, the next append tries again. */
    Optional<OperationError> endOldTransactions() {
        try {
            restore.endOldTransactions();
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(health.writeFailed(failure));
        }
    }

    /** A replica that cannot become the leader, or mirrors another cluster, has nothing to wait for. */
    Unsettled closeForDeletion(Object token) {
        restore.close(token);
        return state.down()
                        || !state.leadership().isEligible()
                        || state.leadership().readOnlyError().isPresent()
                ? Unsettled.NOTHING
                : new Unsettled(
                        hasPending(),
                        log.producers().openTransactions().stream()
                                .map(ActiveProducer::producerId)
                                .toList());
    }

    /** Returns an error if the required replicas can neither respond nor be removed from the ISR at present. */
    private Optional<OperationError> isolationError() {
        return state.leader().registration().isr().size() > 1
                ? assignment.owner().ports().isolationError().get()
                : Optional.empty();
    }

    private AppendOutcome write(QueuedAppend append) {
        try {
            Rejection earlier = append.origin().isFromProducer()
                    ? rejectedBatchTracker.earlierRejection(append.records(), append.start())
                    : Rejection.NONE;
            AppendOutcome outcome = appendInOrder(append, earlier);
            if (outcome instanceof AppendOutcome.Appended appended) {
                flush.onAppended(append.sizeBytes());
                health.onWriteSuccess();
                verificationQueue.onAppended(append);
                traffic.appended(appended.end().offset() - appended.baseOffset(), append.sizeBytes());
            } else if (outcome instanceof AppendOutcome.Rejected refused) {
                if (stopsProducer(refused)) {
                    restore.stop(new RecordBatch().wrap(append.records(), append.start()));
                }
                traffic.appendRejected(refused.error().reason());
                rejectedBatchTracker.onRejected(append.records(), append.start(), refused.error());
                return handleSequenceGap(refused, earlier);
            } else if (repeatsSourceBatch(append, outcome)) {
                // After these errors, clients continue with a new epoch: a transactional one once it has aborted.
                return rejected(new OperationError(
                        append.batch().transaction() == null
                                ? OperationError.Reason.UNKNOWN_PRODUCER_ID
                                : OperationError.Reason.OUT_OF_ORDER_SEQUENCE,
                        log.topicPartition() + " has mirrored records with the same producer ID and sequence number."
                                + " The batch was not written: send it again with a new producer epoch."));
            }
            rejectedBatchTracker.onAppended(append.records(), append.start());
            return outcome;
        } catch (IOException failure) {
            traffic.appendFailed();
            writeFailedAtMs = assignment.owner().nowMs();
            OperationError error = health.writeFailed(failure);
            rejectedBatchTracker.onRejected(append.records(), append.start(), error);
            return rejected(error);
        } catch (RuntimeException | Error broken) {
            return rejected(
                    goOffline.apply(broken)); // Also on OutOfMemoryError, or the queued appends would never complete.
        }
    }

    /** The log detects a sequence gap only for a producer that it knows. */
    private AppendOutcome appendInOrder(QueuedAppend append, Rejection earlier) throws IOException {
        if (earlier != Rejection.NONE
                && !log.producers()
                        .hasProducer(new RecordBatch()
                                .wrap(append.records(), append.start())
                                .producerId())) {
            return rejected(new OperationError(
                    OperationError.Reason.OUT_OF_ORDER_SEQUENCE,
                    log.topicPartition() + ": the producer's first batch was rejected and must be retried first"));
        }
        if (mayOvertakeBatchAtOldLeader(append)) {
            return retriableError(OperationError.Reason.NOT_ENOUGH_REPLICAS, "may be waiting at the previous leader");
        }
        return acks(append) == LeaderState.ACKS_ALL
                ? log.appendDeferred(append.records(), state.leaderEpoch(), append.origin())
                : log.append(append.records(), state.leaderEpoch(), append.origin());
    }

    /**
     * The Java producer sends new batches to a new leader while earlier ones are in flight to the old one, but retries a batch
     * only after all earlier ones have completed. One retry therefore restores the order for a producer that the log does not know.
     */
    private boolean mayOvertakeBatchAtOldLeader(QueuedAppend append) throws IOException {
        if (!append.origin().isFromProducer()
                || !RejectedBatchTracker.hasProducerId(append.records(), append.start())
                || !state.isInHandover(assignment.owner().nowMs())) {
            return false;
        }
        RecordBatch batch = new RecordBatch().wrap(append.records(), append.start());
        return batch.baseSequence() > 0
                && !log.producers().hasProducer(batch.producerId())
                && !rejectedBatchTracker.isRetry(batch);
    }

    /**
     * Returns whether a batch looks like a retry of one that came from an append source. Both clusters may have
     * issued the same producer ID before they were linked, so the match proves nothing, and an acknowledgment would
     * lose the batch.
     */
    private boolean repeatsSourceBatch(QueuedAppend append, AppendOutcome outcome) {
        if (!RejectedBatchTracker.hasProducerId(append.records(), append.start())) {
            return false;
        }
        int lastSourceEpoch = MirrorTopic.lastMirroredEpoch(state.leaderEpoch());
        long original = switch (outcome) {
            case AppendOutcome.Duplicate duplicate -> duplicate.lastOffset();
            case AppendOutcome.OldDuplicate forgotten -> forgotten.beforeOffset();
            case AppendOutcome.Appended _, AppendOutcome.Rejected _ -> NO_RECORDS;
        };
        return original != NO_RECORDS
                && lastSourceEpoch >= 0
                && log.epochOf(original).orElse(0) <= lastSourceEpoch;
    }

    /**
     * Handles batches that are out of order only because an earlier in-flight batch was rejected; see {@link
     * RejectedBatchTracker}.
     */
    private AppendOutcome handleSequenceGap(AppendOutcome.Rejected rejected, Rejection earlier) {
        if (rejected.error().reason() != OperationError.Reason.OUT_OF_ORDER_SEQUENCE) {
            return rejected;
        }
        if (assignment.owner().nowMs() - writeFailedAtMs < GAP_MS) {
            return retriableError(OperationError.Reason.STORAGE_ERROR, "could not be written");
        }
        return earlier == Rejection.RETRIABLE
                ? retriableError(OperationError.Reason.NOT_ENOUGH_REPLICAS, "was rejected")
                : rejected;
    }

    /** @param reason an error after which all clients retry the batch unchanged */
    private AppendOutcome retriableError(OperationError.Reason reason, String what) {
        return rejected(new OperationError(
                reason, log.topicPartition() + ": an earlier batch " + what + " and must be retried first"));
    }

    private void park(QueuedAppend append, long requiredOffset, AppendOutcome outcome) {
        if (requiredOffset <= state.highWatermark()) {
            complete(append, outcome);
            return;
        }
        pending.park(append.batch(), append.slot(), requiredOffset, append.isSafeToRetry(), outcome);
        assignment.owner().expireAt(append.batch().deadlineNanos());
    }

    /** Completes the appends that the high watermark has reached. */
    void acknowledge() {
        pending.onHighWatermark(state.highWatermark(), assignment.owner());
    }

    /** Fails the pending appends once the ISR is too small for the high watermark to reach them. */
    void failIfBelowMinIsr() {
        if (hasPending() && state.isServing()) {
            state.leader()
                    .checkMinIsrAfterAppend()
                    .ifPresent(error -> pending.failAll(rejected(error), assignment.owner()));
        }
    }

    /** Returns whether any append is waiting for the ISR. */
    boolean hasPending() {
        return !pending.isEmpty();
    }

    /** Times out the expired pending appends and returns the earliest remaining deadline. */
    OptionalLong expire(long nowNanos) {
        return pending.expire(nowNanos, written -> timedOut(), assignment.owner());
    }

    private AppendOutcome timedOut() {
        return rejected(new OperationError(
                OperationError.Reason.TIMED_OUT,
                log.topicPartition()
                        + ": the records were written, but the request timed out before all in-sync replicas had"
                        + " fsynced them"));
    }

    /**
     * Fails the pending appends while this broker is isolated from the quorum. Another leader may be able to
     * acknowledge them, and waiting for the timeout would only delay the producer's failover.
     */
    void failIfIsolated() {
        if (hasPending() && state.isServing()) {
            isolationError().ifPresent(this::failRetriable);
        }
    }

    /**
     * Fails pending appends so that producers retry on the new leader, which deduplicates the batches that it already
     * has. Appends without a producer ID would be duplicated, so they keep waiting for their outcome.
     */
    void failRetriable(OperationError reason) {
        pending.failRetriable(rejected(reason), assignment.owner());
        verificationQueue.clear().forEach(append -> complete(append, rejected(reason)));
    }

    /**
     * Completes the appends left from this replica's time as leader, after it has applied a fetch response as a
     * follower.
     */
    void onLeaderFetchApplied(LeaderFetchResult answer) {
        if (!hasPending()) {
            return;
        }
        switch (answer) {
            case LeaderFetchResult.Records _ -> pending.onHighWatermark(state.highWatermark(), assignment.owner());
            case LeaderFetchResult.Diverging _ -> onTruncated(log.logEnd().offset());
            case LeaderFetchResult.OutOfRange _ -> onTruncated(NO_RECORDS);
        }
    }

    /** Fails the appends that a follower truncated, because it is unknown whether the leader has them. */
    void onTruncated(long logEnd) {
        state.clientError().ifPresent(reason -> pending.failAbove(logEnd, rejected(reason), assignment.owner()));
    }

    /** Fails all pending appends, because the high watermark will not reach them soon. */
    void failAll(OperationError reason) {
        pending.failAll(rejected(reason), assignment.owner());
        verificationQueue.clear().forEach(append -> complete(append, rejected(reason)));
    }

    private AppendOutcome.Rejected rejected(OperationError operationError) {
        return new AppendOutcome.Rejected(operationError, log.logStartOffset());
    }

    private void complete(QueuedAppend append, AppendOutcome outcome) {
        assignment.owner().complete(append.batch(), append.slot(), outcome);
    }
}
