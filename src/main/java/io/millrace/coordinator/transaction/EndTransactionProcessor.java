package io.millrace.coordinator.transaction;

import io.millrace.common.OperationError;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import java.util.Optional;

/**
 * Handles EndTxn requests. A retry after a lost response is recognized by its requested outcome and, in transaction
 * version 2, by its epoch, and gets the same response as before.
 *
 * <pre>
 *   version 2, not ongoing      commit, retry   commit, new   abort, retry   abort, new
 *   Empty                       fenced          wrong state   fenced         next epoch
 *   CompleteCommit              as before       wrong state   wrong state    next epoch
 *   CompleteAbort               fenced          wrong state   as before      next epoch
 * </pre>
 *
 * <p>A commit with the epoch of an aborted transaction has lost the race with the coordinator's abort, as after a timeout. It is
 * fenced, as in version 1, because applications such as Kafka Streams recover only from that error.
 *
 * <p>The drain of a deleted topic may have missed this coordinator. A transaction that includes the topic is then aborted in the same
 * way when it tries to commit, because a restore would abort its records. Has no state of its own.
 */
final class EndTransactionProcessor {
    private final Transactions transactions;
    private final TransactionCompletion completion;
    private final DeferredCommands deferredCommands;
    private final TransactionMemory memory;

    EndTransactionProcessor(
            Transactions transactions,
            TransactionCompletion completion,
            DeferredCommands deferredCommands,
            TransactionMemory memory) {
        this.transactions = transactions;
        this.completion = completion;
        this.deferredCommands = deferredCommands;
        this.memory = memory;
    }

    void end(
            EndTransaction command,
            ReplyToken<EndTransaction.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        Optional<Transaction> known = transactions.find(command.transactionalId());
        Optional<OperationError> refusal = known.map(transaction -> validateProducer(command, transaction))
                .orElseGet(() ->
                        Optional.of(TransactionErrors.unknownProducer(command.transactionalId(), command.producer())));
        if (refusal.isPresent()) {
            decisionBuilder.reject(replyTo, refusal.get());
            return;
        }
        Transaction transaction = known.orElseThrow();
        if (!transaction.state().isPrepared()) {
            endOrHandleRetry(command, transaction, replyTo, decisionBuilder);
        } else if (isRetry(command, transaction)) {
            handleRetry(command, transaction, replyTo, decisionBuilder);
        } else {
            deferredCommands.defer(
                    command.transactionalId(),
                    command,
                    replyTo,
                    decisionBuilder); // The request is for the next transaction.
        }
    }

    private static Optional<OperationError> validateProducer(EndTransaction command, Transaction transaction) {
        ProducerIdentity producer = command.producer();
        if (producer.equals(transaction.afterwards()) || isRetry(command, transaction)) {
            return Optional.empty();
        }
        boolean otherId = producer.producerId() != transaction.producer().producerId()
                && producer.producerId() != transaction.afterwards().producerId();
        return Optional.of(
                otherId
                        ? TransactionErrors.unknownProducer(command.transactionalId(), producer)
                        : TransactionErrors.fenced(command.transactionalId(), producer));
    }

    /** Returns whether the request may be a retry of the one that led to the current state. */
    private static boolean isRetry(EndTransaction command, Transaction transaction) {
        TransactionState state = transaction.state();
        if (state == TransactionState.EMPTY || state == TransactionState.ONGOING) {
            return false;
        }
        ProducerIdentity producer = command.producer();
        if (command.clientVersion() < Transaction.EPOCH_FOR_EACH) {
            return producer.equals(transaction.producer());
        }
        boolean nextEpoch = transaction.producer().equals(producer.next());
        boolean nextId = producer.producerId() == transaction.previousProducerId()
                && producer.epoch() == ProducerIdentity.LAST_EPOCH
                && transaction.producer().epoch() == 0;
        return nextEpoch || nextId;
    }

    private void endOrHandleRetry(
            EndTransaction command,
            Transaction transaction,
            ReplyToken<EndTransaction.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        boolean ownEpochs = command.clientVersion() >= Transaction.EPOCH_FOR_EACH;
        boolean ongoing = transaction.state() == TransactionState.ONGOING;
        boolean lostTopic = command.commit()
                && transaction.partitions().stream().map(TopicPartition::topic).anyMatch(command.isDeleted());
        if (isRetry(command, transaction)) {
            handleRetry(command, transaction, replyTo, decisionBuilder);
        } else if (!ongoing && (command.commit() || !ownEpochs)) {
            decisionBuilder.reject(
                    replyTo, TransactionErrors.wrongState(command.transactionalId(), transaction, command.commit()));
        } else if (!ownEpochs && !lostTopic) {
            decisionBuilder.respond(
                    replyTo,
                    new EndTransaction.Reply.Decided(completion.prepare(
                            command.transactionalId(), transaction, outcome(command), decisionBuilder)));
        } else if (transaction.producer().isExhausted()
                && command.freshProducerId().isEmpty()) {
            decisionBuilder.respond(replyTo, new EndTransaction.Reply.NewProducerIdRequired());
        } else if (lostTopic) {
            completion.prepareWithEpochBump(
                    command.transactionalId(),
                    transaction,
                    TransactionState.PREPARE_ABORT,
                    command.freshProducerId(),
                    decisionBuilder);
            decisionBuilder.reject(replyTo, TransactionErrors.fenced(command.transactionalId(), command.producer()));
        } else {
            endWithEpochBump(command, transaction, replyTo, decisionBuilder);
        }
    }

    private void endWithEpochBump(
            EndTransaction command,
            Transaction transaction,
            ReplyToken<EndTransaction.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        String id = command.transactionalId();
        // An open transaction is on the heap, so only the abort of an empty one can be rejected.
        Optional<OperationError> error = memory.admitUpdate(id, transaction);
        if (error.isPresent()) {
            decisionBuilder.reject(replyTo, error.get());
            return;
        }
        decisionBuilder.respond(
                replyTo,
                new EndTransaction.Reply.Decided(completion.prepareWithEpochBump(
                        id, transaction, outcome(command), command.freshProducerId(), decisionBuilder)));
    }

    private static void handleRetry(
            EndTransaction command,
            Transaction transaction,
            ReplyToken<EndTransaction.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        boolean committed = transaction.state() == TransactionState.PREPARE_COMMIT
                || transaction.state() == TransactionState.COMPLETE_COMMIT;
        if (committed == command.commit()) {
            decisionBuilder.respond(replyTo, new EndTransaction.Reply.Decided(transaction.afterwards()));
        } else if (command.commit() && command.clientVersion() >= Transaction.EPOCH_FOR_EACH) {
            decisionBuilder.reject(replyTo, TransactionErrors.fenced(command.transactionalId(), command.producer()));
        } else {
            decisionBuilder.reject(
                    replyTo, TransactionErrors.wrongState(command.transactionalId(), transaction, command.commit()));
        }
    }

    private static TransactionState outcome(EndTransaction command) {
        return command.commit() ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT;
    }
}
