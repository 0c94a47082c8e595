package io.millrace.partition;

import io.millrace.common.ActiveProducer;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.ReaderId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.metrics.Traffic;
import io.millrace.log.PartitionLog;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.append.AppendBatch;
import io.millrace.partition.dispatch.QueueBudget;
import io.millrace.partition.dispatch.RejectedBatchTracker;
import io.millrace.partition.flush.StorageHealth;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.retention.PartitionHold;
import io.millrace.partition.retention.PartitionHolds;
import io.millrace.partition.retention.ReaderHold;
import io.millrace.partition.role.AppendSource;
import io.millrace.partition.role.FollowerPosition;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.partition.role.ReplicaRole;
import io.millrace.partition.role.ReplicaState;
import io.millrace.partition.transaction.TransactionVerifier;
import io.millrace.partition.transaction.Unsettled;
import io.millrace.partition.transaction.VerificationRequest;
import io.millrace.partition.waiting.ChangeFeed;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.millrace.partition.waiting.PendingFetches;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A partition on this broker as seen by every thread but its owner: an inbox for commands, and the state that the owner
 * has published.
 *
 * <p>Thread-safe because the inbox is, and all else is published through volatile fields.
 */
public final class HostedPartition {
    private static final long STALLED_MS = 1_000;

    private final PartitionLog log;
    private final RejectedBatchTracker rejectedBatchTracker = new RejectedBatchTracker();
    private final QueueBudget budget;

    private final PendingFetches pendingFetches = new PendingFetches();
    private final Traffic traffic = new Traffic();
    private final PartitionHolds holds;
    private final ReaderHold readers;
    private final CoordinatorAppends coordinatorAppends;
    private final PartitionInbox inbox;

    /** Shared with the writer. Only their <em>any thread</em> methods are called here. */
    private final ReplicaState state;

    private final StorageHealth health;

    /** The range in remote storage; empty for most partitions. Written when a metadata image is applied. */
    private volatile Optional<RemoteLogRange> remoteRange = Optional.empty();

    /** Counts the completed reads from remote storage, which fetches may be waiting for. */
    private final AtomicInteger remoteReadCount = new AtomicInteger();

    /** Both are set once, before the registry publishes this partition. */
    private @Nullable HostedPartitions registry;

    private ChangeFeed<HostedPartition>.@Nullable Entry changeEntry;

    private volatile Runnable changeListener = () -> {};
    private volatile PartitionSnapshot snapshot;
    private volatile FollowerPosition followerPosition = FollowerPosition.NONE;

    public HostedPartition(
            PartitionLog log,
            QueueBudget budget,
            PartitionOwner owner,
            PartitionLeadership partitionLeadership,
            List<PartitionHold.Factory> holdFactories,
            ReaderHold readers)
            throws IOException {
        this.log = log;
        this.budget = budget;

        this.holds = new PartitionHolds(log, holdFactories);
        this.readers = readers;
        this.coordinatorAppends = new CoordinatorAppends(this, budget);
        this.state = new ReplicaState(log, partitionLeadership, owner.ports().demoted(), owner.nowMs());
        this.health = new StorageHealth(log);
        PartitionWriter writer = new PartitionWriter(this, state, health);
        this.inbox = new PartitionInbox(writer, owner);
        this.snapshot = writer.initialSnapshot();
        keepForUnknownReaders();
    }

    public TopicPartition topicPartition() {
        return log.topicPartition();
    }

    /**
     * Returns an error if this broker is isolated from the quorum and may have lost leadership without knowing.
     * Normally empty. Any thread.
     */
    public Optional<OperationError> isolationError() {
        return owner().ports().isolationError().get();
    }

    /**
     * Returns an error if another replica may have become the leader while this broker was paused or isolated, so that its offsets
     * may be stale. Normally empty, and also on the last running broker. Any thread.
     */
    public Optional<OperationError> staleMetadataError() {
        return state.isSoleReplica()
                ? Optional.empty()
                : owner().ports().staleMetadataError().get();
    }

    /** Returns whether this broker has no quorum, and the missing brokers appear to be stopped. A firewall can look the same. Any thread. */
    public boolean isMajorityStopped() {
        return isolationError().isPresent() && staleMetadataError().isEmpty();
    }

    /** Returns the metadata that the owner has applied. Any thread. */
    public PartitionLeadership leadership() {
        return state.leadership();
    }

    /** Returns the {@link #isolationError} if the owner is stalled, and so cannot reject an append itself. Any thread. */
    public Optional<OperationError> stalledLeaderError() {
        return owner().delayMs() >= STALLED_MS ? isolationError() : Optional.empty();
    }

    public TopicId topicId() {
        return log.topicId();
    }

    /** Returns the log. Callers may use only its <em>any thread</em> methods. */
    public PartitionLog log() {
        return log;
    }

    /** Returns the state that is currently visible to readers. */
    public PartitionSnapshot snapshot() {
        return snapshot;
    }

    /** Returns this broker's follower state for the partition, or {@link FollowerPosition#NONE}. */
    public FollowerPosition followerPosition() {
        return followerPosition;
    }

    /**
     * Returns the end offset that a follower has acknowledged in the current leader epoch; 0 if it has not fetched or
     * this broker is not the leader. Any thread.
     */
    public long followerEnd(int followerId) {
        return state.role() instanceof ReplicaRole.Leader leader
                ? leader.state().followerEnd(followerId)
                : 0;
    }

    /** Returns whether this broker is the leader and knows that a follower can no longer serve an offset. Any thread. */
    public boolean hasFollowerDeleted(int followerId, long offset) {
        return remoteRange.isEmpty()
                && state.role() instanceof ReplicaRole.Leader leader
                && leader.state().hasFollowerDeleted(followerId, offset);
    }

    /** Returns whether this broker is the leader and knows another broker as a follower. Any thread. */
    public boolean hasFollower(int brokerId) {
        return state.role() instanceof ReplicaRole.Leader leader
                && leader.state().hasFollower(brokerId);
    }

    /**
     * Describes the disk failure of this partition as a sentence fragment, or returns empty if the disk is healthy. Any
     * thread.
     */
    public Optional<String> diskError() {
        return health.diskError();
    }

    /** Describes why this follower keeps committed records that its leader lacks; normally empty. Any thread. */
    public Optional<String> leaderConflict() {
        return state.truncationGuard().conflict();
    }

    /** Returns the partition's range in remote storage, as known to this broker. */
    public Optional<RemoteLogRange> remoteRange() {
        return remoteRange;
    }

    public void remoteRange(Optional<RemoteLogRange> now) {
        remoteRange = now;
    }

    /**
     * Rejects the records of producers until {@link #reopen} is called with the same token. Completes on {@code caller}, with what a
     * deletion has yet to wait for.
     */
    public Future<Unsettled> closeForDeletion(Context caller, Object token) {
        return call(caller, writer -> writer.appends().closeForDeletion(token));
    }

    public void reopen(Object token) {
        command(writer -> writer.restore().reopen(token));
    }

    /** Returns the holds that keep retention from deleting segments. */
    public PartitionHolds holds() {
        return holds;
    }

    /** Returns the hold that keeps retention from overtaking readers. */
    public ReaderHold readers() {
        return readers;
    }

    /** Records a fetch of an offset that the log has. A follower passes it on to the leader, whose log start offset it follows. */
    public void onRead(ReaderId reader, long offset) {
        if (!followerPosition.following()) {
            readers.onRead(reader, offset);
        } else if (registry != null && !reader.equals(ReaderId.MONITOR)) {
            registry.followerReads()
                    .onRead(new PartitionId(topicId(), topicPartition().partition()), reader, offset);
        }
    }

    /** After a restart or a leader change, a reader may be anywhere. */
    void keepForUnknownReaders() {
        if (log.logEnd().offset() > 0) {
            readers.onRead(ReaderId.ANONYMOUS, 0);
        }
    }

    /** Returns the commands of the background jobs that clean or move the log. */
    public PartitionMaintenance maintenance() {
        return new PartitionMaintenance(this);
    }

    /** Returns the first readable offset, whether local or in remote storage. */
    public long firstOffset() {
        // Read first: segments are deleted only after the remote range covers them.
        long local = snapshot.logStartOffset();
        Optional<RemoteLogRange> remote = remoteRange;
        return remote.isEmpty() ? local : remote.get().logStartOffset(local); // On the path of every fetch.
    }

    /** Signals that data has arrived from remote storage, so that waiting fetches read again. */
    public void onRemoteRead() {
        remoteReadCount.incrementAndGet();
        if (pendingFetches.hasWaiters()) {
            command(writer -> pendingFetches.wakeAll(writer.assignment().owner().completions()));
        }
    }

    /** Returns a counter that changes whenever data arrives from remote storage. */
    public int remoteReadCount() {
        return remoteReadCount.get();
    }

    /** Returns the traffic counters since this broker started hosting the partition. */
    public Traffic traffic() {
        return traffic;
    }

    /** Counts a client's fetch. */
    public void onFetched(long sizeBytes) {
        traffic.fetched(sizeBytes);
        markChanged();
    }

    void register(HostedPartitions registry, ChangeFeed<HostedPartition>.Entry changeEntry) {
        this.registry = registry;
        this.changeEntry = changeEntry;
    }

    /** See {@link HostedPartitions#drainChanged}. */
    void markChanged() {
        if (changeEntry != null) {
            changeEntry.markChanged();
        }
        changeListener.run();
    }

    /**
     * Sets the only listener that runs when the partition's state or traffic may be changing. It runs on the produce and
     * fetch paths, so it must only set a flag.
     */
    public void onChange(Runnable listener) {
        changeListener = listener;
    }

    /** See {@link HostedPartitions#faulty}. */
    void setFaulty(boolean faulty) {
        if (registry != null) {
            registry.setFaulty(this, faulty);
        }
    }

    public PendingFetches pendingFetches() {
        return pendingFetches;
    }

    /**
     * Queues an append without waking the owner, so that the appends of one request arrive together. The caller must
     * then call {@code PartitionVerticles.wakeOwners}.
     */
    public void append(AppendBatch batch, int slot, ByteBuffer records) {
        int sizeBytes = records.remaining();
        if (!budget.reserve(sizeBytes)) {
            reject(
                    batch,
                    slot,
                    records,
                    new OperationError(
                            OperationError.Reason.THROTTLED,
                            topicPartition() + ": too many appends are waiting for disk I/O; retry later"));
            return;
        }
        inbox.enqueue(
                new QueuedAppend(batch, slot, records, sizeBytes, budget, AppendOrigin.CLIENT, QueuedAppend.ANY_EPOCH));
    }

    /**
     * Rejects a client's records instead of calling {@link #append}, and remembers the rejection for the producer's
     * subsequent in-flight batches.
     */
    public void reject(AppendBatch batch, int slot, ByteBuffer records, OperationError operationError) {
        rejectedBatchTracker.onRejected(records, records.position(), operationError);
        batch.reject(slot, operationError);
    }

    RejectedBatchTracker rejectedBatches() {
        return rejectedBatchTracker;
    }

    /** Returns the appends of coordinators, which bypass the queue limit. */
    public CoordinatorAppends coordinatorAppends() {
        return coordinatorAppends;
    }

    /**
     * Delivers the result of a {@link TransactionVerifier} request. {@code refusal} is present if the partition is not
     * part of the transaction.
     */
    void onVerified(VerificationRequest verification, Optional<OperationError> refusal) {
        command(writer -> writer.appends().onVerified(verification, refusal));
    }

    /** Returns the partition's active producers. Completes on {@code caller}. */
    public Future<Outcome<List<ActiveProducer>>> activeProducers(Context caller) {
        return call(caller, PartitionWriter::activeProducers);
    }

    /** Returns the state of one producer. Completes on {@code caller}. */
    public Future<Outcome<Optional<ActiveProducer>>> findProducer(Context caller, long producerId) {
        return call(caller, writer -> writer.findProducer(producerId));
    }

    /** Requests an immediate flush, because a consumer has read everything that is already flushed. */
    public void requestFlush() {
        if (log.config().flushBeforeAck()
                && log.flushedEnd().offset() < log.logEnd().offset()) {
            command(writer -> writer.flushState().requestFlush());
        }
    }

    /**
     * Advances the log start offset to {@code beforeOffset}, or to the high watermark for -1. Completes on {@code
     * caller} once all in-sync replicas have done the same, with the lowest log start offset among them.
     */
    public Future<Outcome<Long>> deleteRecords(Context caller, long beforeOffset, int timeoutMs) {
        Promise<Outcome<Long>> result = ((ContextInternal) caller).promise();
        return call(caller, writer -> writer.deleteRecords(beforeOffset, timeoutMs, result))
                .compose(begun -> result.future());
    }

    // ---- replication

    /**
     * Passes the leader's fetch response to a follower. The caller must then call {@code
     * PartitionVerticles.wakeOwners}.
     *
     * @return completes on {@code caller} once applied; false if the response was for another leader epoch or log end
     *     offset
     */
    public Future<Outcome<Boolean>> applyLeaderFetch(Context caller, LeaderFetchResult result) {
        OwnerCall<Outcome<Boolean>> call = new OwnerCall<>(
                caller,
                result.sizeBytes(),
                writer -> writer.applyLeaderFetch(result),
                PartitionWriter::deliverToFetcher);
        inbox.enqueue(call);
        return call.future();
    }

    /**
     * Reports to the leader that a follower has everything before {@code acknowledged}, along with its log start offset
     * (-1 if not reported). The follower's log must already have been checked for divergence. The caller must then call
     * {@code PartitionVerticles.wakeOwners}.
     */
    public void onFollowerFetch(int followerId, long brokerEpoch, int leaderEpoch, long acknowledged, long logStart) {
        inbox.enqueue(
                writer -> writer.followers().onFetch(followerId, brokerEpoch, leaderEpoch, acknowledged, logStart));
    }

    /** Notifies the leader that a follower's broker has left the cluster. */
    public void onFollowerLost(int followerId) {
        command(writer -> writer.followers().onFollowerLost(followerId));
    }

    /**
     * Returns the log end to fetch from at the {@link AppendSource}, or empty unless this broker leads the partition and it has one. Completes on
     * {@code caller}.
     */
    public Future<Optional<FetchPoint>> sourceFetchPoint(Context caller) {
        return call(caller, PartitionWriter::sourceFetchPoint);
    }

    /**
     * Passes an append source's fetch response to the leader.
     *
     * @return completes on {@code caller} once applied; false if the response was for another leader epoch or log end
     *     offset
     */
    public Future<Outcome<Boolean>> appendFromSource(Context caller, AppendSource source, LeaderFetchResult response) {
        OwnerCall<Outcome<Boolean>> call =
                new OwnerCall<>(caller, response.sizeBytes(), writer -> writer.appendFromSource(source, response));
        command(call);
        return call.future();
    }

    /** Makes the owner include this partition in its next replica tick. */
    void activate() {
        command(writer -> {});
    }

    /** Queues a command and wakes the owner. */
    void command(PartitionCommand command) {
        inbox.enqueue(command);
        owner().wake();
    }

    /**
     * Makes the current owner hand this partition over as soon as no flush of it is in flight. Commands wait in the
     * meantime. The new owner runs the command queued after the handover, which completes the returned future.
     */
    public Future<Boolean> moveTo(Context caller, PartitionOwner target) {
        inbox.enqueue(writer -> writer.assignment().moveTo(target));
        return call(caller, writer -> true);
    }

    /** Runs {@code work} on the owner. Completes on {@code caller}. */
    public <T> Future<T> call(Context caller, Function<PartitionWriter, T> work) {
        OwnerCall<T> call = new OwnerCall<>(caller, 0, work);
        command(call);
        return call.future();
    }

    PartitionInbox inbox() {
        return inbox;
    }

    public PartitionOwner owner() {
        return inbox.owner();
    }

    void publish(PartitionSnapshot next) {
        snapshot = next;
    }

    void publish(FollowerPosition next) {
        followerPosition = next;
    }
}
