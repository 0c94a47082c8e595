package io.millrace.partition;

import io.millrace.cluster.MirrorTopic;
import io.millrace.common.Refusal;
import io.millrace.metrics.Traffic;
import io.millrace.partition.flush.FlushState;
import io.millrace.partition.flush.StorageHealth;
import io.millrace.partition.role.LeaderAnswer;
import io.millrace.partition.role.ReplicaState;
import io.millrace.record.RecordBatch;
import io.millrace.replica.LeaderState;
import io.millrace.storage.AppendOutcome;
import io.millrace.storage.PartitionLog;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Appends of clients to the log of a leader: admitted, written, and answered at once or when the in-sync replicas have them.
 * Owned by the partition's context. Invariant: every append is settled exactly once.
 */
final class LeaderAppends {
    /** The end of a log that has none of its records any more. */
    private static final long NOTHING = -1;

    /** What was on its way when a write failed has come by then. */
    private static final long GAP_MS = 30_000;

    private final PartitionLog log;
    private final Traffic traffic;
    private final ReplicaState state;
    private final OwnerAssignment assignment;
    private final FlushState flush;
    private final StorageHealth health;
    private final Function<Throwable, Refusal> goOffline;
    private final TransactionGate gate;
    private final TurnedAway turnedAway;
    private final PendingAppends pending = new PendingAppends();
    private long writeFailedAtMs = -GAP_MS;

    /**
     * @param goOffline stops the service of the partition because of a bug, and says so
     */
    LeaderAppends(
            HostedPartition partition,
            ReplicaState state,
            OwnerAssignment assignment,
            FlushState flush,
            StorageHealth health,
            Function<Throwable, Refusal> goOffline) {
        this.log = partition.log();
        this.traffic = partition.traffic();
        this.gate = new TransactionGate(partition);
        this.turnedAway = partition.turnedAway();
        this.state = state;
        this.assignment = assignment;
        this.flush = flush;
        this.health = health;
        this.goOffline = goOffline;
    }

    void append(QueuedAppend append) {
        short acks = acks(append);
        boolean marker = !append.origin().ofProducer() && append.leaderEpoch() == QueuedAppend.ANY_EPOCH;
        if (marker && state.mirroring()) {
            settle(append, endedAtTheSource());
            return;
        }
        Optional<Refusal> refusal = admit(append, acks);
        if (refusal.isPresent()) {
            turnAway(append, refusal.get());
            return;
        }
        ProduceTransaction transaction = append.batch().transaction();
        if (transaction == null || passes(append, transaction)) {
            appendAdmitted(append, acks);
        }
    }

    /**
     * A transaction of this cluster has nothing in a mirror, since its records were refused; its coordinator wants to hear that it has
     * ended here nevertheless.
     */
    private AppendOutcome endedAtTheSource() {
        long last = log.logEnd().offset() - 1;
        return new AppendOutcome.Duplicate(last, last, RecordBatch.NO_TIMESTAMP, log.logStartOffset());
    }

    /** What the append is answered after: the producer's acks, or the topic's {@code acks.min} where that is more. */
    private short acks(QueuedAppend append) {
        short asked = append.batch().acks();
        short least = log.config().acksMin();
        boolean weaker =
                asked == LeaderState.ACKS_NONE || (asked == LeaderState.ACKS_LEADER && least != LeaderState.ACKS_NONE);
        return weaker ? least : asked;
    }

    private boolean passes(QueuedAppend append, ProduceTransaction transaction) {
        TransactionGate.Passage passage = gate.admit(append, transaction);
        if (passage == TransactionGate.Passage.OUT_OF_ORDER) {
            settle(
                    append,
                    refused(new Refusal(
                            Refusal.Reason.OUT_OF_ORDER_SEQUENCE,
                            log.topicPartition() + " has nothing of the producer of transaction '"
                                    + transaction.transactionalId() + "' yet, and this batch is not its first")));
        }
        return passage == TransactionGate.Passage.OPEN;
    }

    /** Takes the coordinator's word on a transaction, and goes on with the appends that waited for it. */
    void verified(VerificationRequest verification, Optional<Refusal> refusal) {
        for (QueuedAppend append : gate.onAnswer(verification, refusal)) {
            Optional<Refusal> closed = refusal.isPresent() ? refusal : admit(append, acks(append));
            if (closed.isPresent()) {
                turnAway(append, closed.get());
            } else {
                appendAdmitted(append.verified(), acks(append));
            }
        }
    }

    private void turnAway(QueuedAppend append, Refusal refusal) {
        turnedAway.refused(append.records(), append.start(), refusal);
        settle(append, refused(refusal));
    }

    private void appendAdmitted(QueuedAppend append, short acks) {
        AppendOutcome outcome = write(append);
        if (acks != LeaderState.ACKS_ALL) {
            settle(append, outcome);
        } else if (outcome instanceof AppendOutcome.Appended appended) {
            park(append, appended.end().offset(), outcome);
        } else if (outcome instanceof AppendOutcome.Duplicate duplicate) {
            park(append, duplicate.lastOffset() + 1, outcome);
        } else if (outcome instanceof AppendOutcome.Forgotten forgotten) {
            park(append, forgotten.beforeOffset(), outcome);
        } else {
            settle(append, outcome);
        }
    }

    private Optional<Refusal> admit(QueuedAppend append, short acks) {
        if (!state.open()) {
            return state.closed();
        }
        if (append.leaderEpoch() != QueuedAppend.ANY_EPOCH && append.leaderEpoch() != state.leaderEpoch()) {
            return Optional.of(new Refusal(
                    Refusal.Reason.NOT_LEADER,
                    log.topicPartition() + " is in leader epoch " + state.leaderEpoch()
                            + "; the append was decided in epoch " + append.leaderEpoch()));
        }
        Optional<Refusal> mirror = state.notForProducers();
        if (mirror.isPresent()) {
            return mirror;
        }
        Optional<Refusal> separated = acks == LeaderState.ACKS_ALL ? separation() : Optional.empty();
        return separated.isPresent()
                ? separated
                : state.leader().admit(acks, log.config().minInsyncReplicas());
    }

    /** Why the replicas that must be waited for can neither answer nor be left out now. */
    private Optional<Refusal> separation() {
        return state.leader().registration().isr().size() > 1
                ? assignment.owner().ports().separation().get()
                : Optional.empty();
    }

    private AppendOutcome write(QueuedAppend append) {
        try {
            AppendOutcome outcome = log.append(append.records(), state.leaderEpoch(), append.origin());
            if (outcome instanceof AppendOutcome.Appended appended) {
                flush.onAppended(append.sizeBytes());
                health.written();
                gate.onAppended(append);
                traffic.appended(appended.end().offset() - appended.baseOffset(), append.sizeBytes());
            } else if (outcome instanceof AppendOutcome.Refused refused) {
                traffic.appendFailed();
                return behindGap(append, refused);
            } else if (repeatsMirroredBatch(outcome)) {
                // After these errors, clients continue with a new epoch: a transactional one once it has aborted.
                return refused(new Refusal(
                        append.batch().transaction() == null
                                ? Refusal.Reason.UNKNOWN_PRODUCER_ID
                                : Refusal.Reason.OUT_OF_ORDER_SEQUENCE,
                        log.topicPartition() + " has mirrored records with the same producer ID and sequence number."
                                + " The batch was not written: send it again with a new producer epoch."));
            }
            turnedAway.taken(append.records(), append.start());
            return outcome;
        } catch (IOException failure) {
            traffic.appendFailed();
            writeFailedAtMs = assignment.owner().nowMs();
            return refused(health.writeFailed(failure));
        } catch (RuntimeException | VirtualMachineError broken) {
            return refused(
                    goOffline.apply(broken)); // Also without memory: nobody would ever answer what is queued here.
        }
    }

    /**
     * Whether a batch passes for the retry of one that was mirrored from another cluster. Both clusters may have issued the same producer ID
     * before they were linked, so the match proves nothing, and an acknowledgement would lose the batch.
     */
    private boolean repeatsMirroredBatch(AppendOutcome outcome) {
        int lastMirroredEpoch = MirrorTopic.lastMirroredEpoch(state.leaderEpoch());
        long original = outcome instanceof AppendOutcome.Duplicate duplicate
                ? duplicate.lastOffset()
                : outcome instanceof AppendOutcome.Forgotten forgotten ? forgotten.beforeOffset() : NOTHING;
        return original != NOTHING
                && lastMirroredEpoch >= 0
                && log.epochOf(original).orElse(0) <= lastMirroredEpoch;
    }

    /** Batches that were on their way behind one that was not taken are out of order through no fault of their producer: {@link TurnedAway}. */
    private AppendOutcome behindGap(QueuedAppend append, AppendOutcome.Refused refused) {
        if (refused.refusal().reason() != Refusal.Reason.OUT_OF_ORDER_SEQUENCE) {
            return refused;
        }
        if (assignment.owner().nowMs() - writeFailedAtMs < GAP_MS) {
            return comesAgain(Refusal.Reason.STORAGE_ERROR, "could not be written");
        }
        return turnedAway.explains(append.records(), append.start())
                ? comesAgain(Refusal.Reason.NOT_ENOUGH_REPLICAS, "was turned away")
                : refused;
    }

    /** @param reason one for which all clients send a batch again as it is */
    private AppendOutcome comesAgain(Refusal.Reason reason, String what) {
        return refused(new Refusal(
                reason, log.topicPartition() + ": a batch before this one " + what + ", and has to come again first"));
    }

    private void park(QueuedAppend append, long requiredOffset, AppendOutcome outcome) {
        if (requiredOffset <= state.highWatermark()) {
            settle(append, acknowledgement().apply(outcome));
            return;
        }
        pending.park(append.batch(), append.slot(), requiredOffset, append.isRepeatable(), outcome);
        assignment.owner().expireAt(append.batch().deadlineNanos());
    }

    /** Answers the appends that the high watermark has reached. */
    void acknowledge() {
        pending.onHighWatermark(state.highWatermark(), acknowledgement(), assignment.owner());
    }

    /** What becomes of an outcome when the high watermark reaches it: itself, unless too few replicas are in sync by then. */
    private UnaryOperator<AppendOutcome> acknowledgement() {
        Optional<Refusal> tooFew =
                state.leader().admitAcknowledgement(log.config().minInsyncReplicas());
        return tooFew.isEmpty() ? UnaryOperator.identity() : outcome -> refused(tooFew.get());
    }

    /** Whether some append waits for the in-sync replicas. */
    boolean waiting() {
        return !pending.isEmpty();
    }

    /** Answers the parked appends whose time is over; returns the earliest deadline that is left. */
    OptionalLong expire(long nowNanos) {
        return pending.expire(nowNanos, written -> timedOut(), assignment.owner());
    }

    private AppendOutcome timedOut() {
        return refused(
                new Refusal(
                        Refusal.Reason.TIMED_OUT,
                        log.topicPartition()
                                + ": written, but not acknowledged by the in-sync replicas' disks within the request's timeout"));
    }

    /**
     * Refuses the parked appends while this node is separated from the majority: they may be acknowledged by another leader, and
     * whoever waits here for its timeout finds that one so much later.
     */
    void failSeparated() {
        if (waiting() && state.open()) {
            separation().ifPresent(this::sendAway);
        }
    }

    /**
     * Has producers look for another leader, which knows their batches again if it has them. Whoever sends records without a
     * producer id would have them twice: such an append waits on for what becomes of it.
     */
    void sendAway(Refusal reason) {
        pending.failRepeatable(refused(reason), assignment.owner());
        gate.clear().forEach(append -> settle(append, refused(reason)));
    }

    /** As a follower by now, whose log has become more like the leader's: answers what was left of the time as leader. */
    void onFollowed(LeaderAnswer answer) {
        if (!waiting()) {
            return;
        }
        if (answer instanceof LeaderAnswer.Records) {
            pending.onHighWatermark(state.highWatermark(), UnaryOperator.identity(), assignment.owner());
        } else {
            onCut(answer instanceof LeaderAnswer.Diverging ? log.logEnd().offset() : NOTHING);
        }
    }

    /** As a follower: the log was cut, and nobody knows whether the leader has what was above its end. */
    void onCut(long logEnd) {
        state.closed().ifPresent(reason -> pending.failAbove(logEnd, refused(reason), assignment.owner()));
    }

    /** Refuses all parked appends, because the high watermark will not reach them soon. */
    void failAll(Refusal reason) {
        pending.failAll(refused(reason), assignment.owner());
        gate.clear().forEach(append -> settle(append, refused(reason)));
    }

    private AppendOutcome refused(Refusal refusal) {
        return new AppendOutcome.Refused(refusal, log.logStartOffset());
    }

    private void settle(QueuedAppend append, AppendOutcome outcome) {
        assignment.owner().settle(append.batch(), append.slot(), outcome);
    }
}
