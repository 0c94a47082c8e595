package io.millrace.coordinator.group.offset;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.command.EndOffsetTransaction;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetTransaction;
import io.millrace.coordinator.group.command.TransactionVerified;
import io.millrace.coordinator.group.command.VerifyTransaction;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Handles transactional offset commits. The first commit of a transaction waits until the transaction coordinator
 * confirms that the shard's partition is part of it. When the transaction ends, its offsets are committed or discarded
 * atomically.
 *
 * <p>Owned by its coordinator. Waiting commits are soft state, bounded by the requests in flight. Invariant: a
 * verification result is valid only if none of the producer's transactions has ended since it was requested.
 */
public final class OffsetTransactions {
    private final OffsetCommandHandler offsetHandler;
    private final CommittedOffsets offsets;
    private final Map<Producer, VerificationQueue> waiting = new LinkedHashMap<>();
    private long attempts;

    private record Producer(long id, short epoch) {}

    private record PendingCommit(OffsetCommit commit, ReplyToken<OffsetCommit.Reply> replyTo) {}

    /** The commits that wait for verification of one producer's transaction. */
    private static final class VerificationQueue {
        private final OffsetTransaction transaction;
        private final List<PendingCommit> commits = new ArrayList<>(1);
        private long attempt;
        private boolean outdated;

        VerificationQueue(OffsetTransaction transaction) {
            this.transaction = transaction;
        }
    }

    public OffsetTransactions(OffsetCommandHandler offsetHandler, CommittedOffsets offsets) {
        this.offsetHandler = offsetHandler;
        this.offsets = offsets;
    }

    public void commit(
            OffsetCommit commit,
            OffsetTransaction transaction,
            ReplyToken<OffsetCommit.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Producer producer = new Producer(transaction.producerId(), transaction.producerEpoch());
        VerificationQueue queue = waiting.get(producer);
        if (queue == null) {
            if (pendingEpoch(producer.id()).equals(OptionalInt.of(producer.epoch()))) {
                offsetHandler.commit(commit, replyTo, decisionBuilder);
                return;
            }
            queue = new VerificationQueue(transaction);
            waiting.put(producer, queue);
            requestVerification(queue, decisionBuilder);
        }
        queue.commits.add(new PendingCommit(commit, replyTo));
    }

    private void requestVerification(VerificationQueue queue, DecisionBuilder<GroupEvent> decisionBuilder) {
        queue.attempt = ++attempts;
        queue.outdated = false;
        decisionBuilder.addEffect(new VerifyTransaction(queue.transaction, queue.attempt));
    }

    private OptionalInt pendingEpoch(long producerId) {
        return offsets.pendingEpoch(producerId);
    }

    public void onVerified(
            TransactionVerified onVerified,
            ReplyToken<TransactionVerified.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.respond(replyTo, new TransactionVerified.Reply());
        Producer producer = new Producer(onVerified.producerId(), onVerified.producerEpoch());
        VerificationQueue queue = waiting.get(producer);
        if (queue == null || queue.attempt != onVerified.attempt()) {
            return;
        }
        if (queue.outdated && onVerified.error().isEmpty()) {
            requestVerification(queue, decisionBuilder);
            return;
        }
        waiting.remove(producer);
        Optional<OperationError> refusal = onVerified.error().or(() -> otherEpochOpen(producer));
        for (PendingCommit commit : queue.commits) {
            if (refusal.isPresent()) {
                decisionBuilder.reject(commit.replyTo(), refusal.get());
            } else {
                offsetHandler.commit(commit.commit(), commit.replyTo(), decisionBuilder);
            }
        }
    }

    /** The log would reject the append, failing every other decision in the same iteration too. */
    private Optional<OperationError> otherEpochOpen(Producer producer) {
        OptionalInt pending = pendingEpoch(producer.id());
        return pending.isEmpty() || pending.getAsInt() == producer.epoch()
                ? Optional.empty()
                : Optional.of(new OperationError(
                        Reason.INVALID_TXN_STATE,
                        "Producer " + producer.id() + " cannot commit offsets with epoch " + producer.epoch()
                                + " while its transaction with epoch " + pending.getAsInt() + " is open."));
    }

    /** Ends a transaction idempotently. If nothing is pending, it has already ended or had no offsets here. */
    public void end(
            EndOffsetTransaction end,
            ReplyToken<EndOffsetTransaction.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        waiting.forEach((producer, queue) -> queue.outdated |= producer.id() == end.producerId());
        OptionalInt pending = pendingEpoch(end.producerId());
        boolean late = pending.isEmpty() || (end.epochBumped() && end.producerEpoch() <= pending.getAsInt());
        if (late) {
            decisionBuilder.respond(replyTo, new EndOffsetTransaction.Reply());
        } else if (end.producerEpoch() < pending.getAsInt()) {
            decisionBuilder.reject(
                    replyTo,
                    new OperationError(
                            Reason.INVALID_PRODUCER_EPOCH,
                            "Producer " + end.producerId() + " committed offsets with epoch " + pending.getAsInt()
                                    + ", but the transaction marker has epoch " + end.producerEpoch() + "."));
        } else if (end.coordinatorEpoch() < offsets.coordinatorEpochs().of(end.producerId())) {
            decisionBuilder.reject(
                    replyTo,
                    new OperationError(
                            Reason.TRANSACTION_COORDINATOR_FENCED,
                            "The transaction marker for producer " + end.producerId() + " has coordinator epoch "
                                    + end.coordinatorEpoch() + ", which is older than that of a previous marker."));
        } else {
            decisionBuilder.emit(new GroupEvent.TransactionEnded(
                    end.producerId(), end.producerEpoch(), end.coordinatorEpoch(), end.commit()));
            decisionBuilder.respond(replyTo, new EndOffsetTransaction.Reply());
        }
    }
}
