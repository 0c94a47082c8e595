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
    private final OffsetCommandHandler decisions;
    private final CommittedOffsets offsets;
    private final Map<Producer, Queue> waiting = new LinkedHashMap<>();
    private long attempts;

    private record Producer(long id, short epoch) {}

    private record Waiting(OffsetCommit commit, ReplyToken<OffsetCommit.Reply> replyTo) {}

    /** The commits that wait for verification of one producer's transaction. */
    private static final class Queue {
        private final OffsetTransaction transaction;
        private final List<Waiting> commits = new ArrayList<>(1);
        private long attempt;
        private boolean outdated;

        Queue(OffsetTransaction transaction) {
            this.transaction = transaction;
        }
    }

    public OffsetTransactions(OffsetCommandHandler decisions, CommittedOffsets offsets) {
        this.decisions = decisions;
        this.offsets = offsets;
    }

    public void commit(
            OffsetCommit commit,
            OffsetTransaction transaction,
            ReplyToken<OffsetCommit.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Producer producer = new Producer(transaction.producerId(), transaction.producerEpoch());
        Queue queue = waiting.get(producer);
        if (queue == null) {
            if (pendingEpoch(producer.id()).equals(OptionalInt.of(producer.epoch()))) {
                decisions.commit(commit, replyTo, decisionBuilder);
                return;
            }
            queue = new Queue(transaction);
            waiting.put(producer, queue);
            ask(queue, decisionBuilder);
        }
        queue.commits.add(new Waiting(commit, replyTo));
    }

    private void ask(Queue queue, DecisionBuilder<GroupEvent> decisionBuilder) {
        queue.attempt = ++attempts;
        queue.outdated = false;
        decisionBuilder.effect(new VerifyTransaction(queue.transaction, queue.attempt));
    }

    private OptionalInt pendingEpoch(long producerId) {
        return offsets.pendingEpoch(producerId);
    }

    public void verified(
            TransactionVerified verified,
            ReplyToken<TransactionVerified.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.answer(replyTo, new TransactionVerified.Reply());
        Producer producer = new Producer(verified.producerId(), verified.producerEpoch());
        Queue queue = waiting.get(producer);
        if (queue == null || queue.attempt != verified.attempt()) {
            return;
        }
        if (queue.outdated && verified.refusal().isEmpty()) {
            ask(queue, decisionBuilder);
            return;
        }
        waiting.remove(producer);
        Optional<OperationError> refusal = verified.refusal().or(() -> otherEpochOpen(producer));
        for (Waiting commit : queue.commits) {
            if (refusal.isPresent()) {
                decisionBuilder.refuse(commit.replyTo(), refusal.get());
            } else {
                decisions.commit(commit.commit(), commit.replyTo(), decisionBuilder);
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
        boolean late = pending.isEmpty() || (end.bumped() && end.producerEpoch() <= pending.getAsInt());
        if (late) {
            decisionBuilder.answer(replyTo, new EndOffsetTransaction.Reply());
        } else if (end.producerEpoch() < pending.getAsInt()) {
            decisionBuilder.refuse(
                    replyTo,
                    new OperationError(
                            Reason.INVALID_PRODUCER_EPOCH,
                            "Producer " + end.producerId() + " committed offsets with epoch " + pending.getAsInt()
                                    + ", but the transaction marker has epoch " + end.producerEpoch() + "."));
        } else if (end.coordinatorEpoch() < offsets.coordinatorEpoch(end.producerId())) {
            decisionBuilder.refuse(
                    replyTo,
                    new OperationError(
                            Reason.TRANSACTION_COORDINATOR_FENCED,
                            "The transaction marker for producer " + end.producerId() + " has coordinator epoch "
                                    + end.coordinatorEpoch() + ", which is older than that of a previous marker."));
        } else {
            decisionBuilder.emit(new GroupEvent.TransactionEnded(
                    end.producerId(), end.producerEpoch(), end.coordinatorEpoch(), end.commit()));
            decisionBuilder.answer(replyTo, new EndOffsetTransaction.Reply());
        }
    }
}
