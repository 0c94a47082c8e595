package io.millrace.coordinator.transaction;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Adds partitions to transactions, or verifies them. Has no state of its own. */
final class AddPartitionsProcessor {
    /**
     * The maximum size of the partitions in one transaction's record, far below the internal topic's maximum batch
     * size.
     */
    private static final int MAX_PARTITIONS_BYTES = 500_000;

    private static final int PARTITION_BYTES = 4;

    /** The lengths and tagged fields around a topic's name. */
    private static final int TOPIC_BYTES = 8;

    private final Transactions transactions;
    private final DeferredCommands deferredCommands;
    private final TransactionMemory memory;

    AddPartitionsProcessor(Transactions transactions, DeferredCommands deferredCommands, TransactionMemory memory) {
        this.transactions = transactions;
        this.deferredCommands = deferredCommands;
        this.memory = memory;
    }

    void add(
            AddPartitions command,
            ReplyToken<AddPartitions.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        String id = command.transactionalId();
        ProducerIdentity producer = command.producer();
        Optional<Transaction> known =
                transactions.find(id).filter(found -> found.afterwards().producerId() == producer.producerId());
        if (known.isEmpty()) {
            decisionBuilder.reject(replyTo, TransactionErrors.unknownProducer(id, producer));
            return;
        }
        Transaction transaction = known.get();
        if (!producer.equals(transaction.afterwards())) {
            decisionBuilder.reject(replyTo, TransactionErrors.fenced(id, producer));
        } else if (transaction.state().isPrepared()) {
            deferredCommands.defer(id, command, replyTo, decisionBuilder);
        } else if (command.verifyOnly()) {
            decisionBuilder.respond(replyTo, verify(id, transaction, command.partitions()));
        } else {
            extend(command, transaction, replyTo, decisionBuilder);
        }
    }

    private static AddPartitions.Reply verify(String id, Transaction transaction, List<TopicPartition> partitions) {
        return new AddPartitions.Reply(partitions.stream()
                .map(partition -> transaction.partitions().contains(partition)
                        ? Optional.<OperationError>empty()
                        : Optional.of(new OperationError(
                                Reason.TRANSACTION_ABORTABLE,
                                "Partition " + partition + " was not added to the transaction of '" + id
                                        + "'. Abort the transaction.")))
                .toList());
    }

    private void extend(
            AddPartitions command,
            Transaction transaction,
            ReplyToken<AddPartitions.Reply> replyTo,
            DecisionBuilder<TransactionEvent> decisionBuilder) {
        String id = command.transactionalId();
        boolean ongoing = transaction.state() == TransactionState.ONGOING;
        if (!ongoing || !transaction.hasAll(command.partitions())) {
            Transaction extended =
                    transaction.with(command.partitions(), command.clientVersion(), decisionBuilder.nowMs());
            if (sizeBytes(extended.partitions()) > MAX_PARTITIONS_BYTES) {
                decisionBuilder.reject(replyTo, TransactionErrors.tooLarge(id));
                return;
            }
            Optional<OperationError> error =
                    memory.admit(CoordinatorHeap.Growth.RESIZE, id, extended, "add partitions to the transaction of ");
            if (error.isPresent()) {
                decisionBuilder.reject(replyTo, error.get());
                return;
            }
            decisionBuilder.emit(new TransactionEvent.Stored(id, extended));
        }
        if (!ongoing) {
            decisionBuilder.schedule(new TransactionTimer.Timeout(id), transaction.timeoutMs());
        }
        decisionBuilder.respond(
                replyTo,
                new AddPartitions.Reply(Collections.nCopies(command.partitions().size(), Optional.empty())));
    }

    /** The record names each topic once. {@code partitions} is sorted by topic. */
    private static int sizeBytes(Collection<TopicPartition> partitions) {
        int sizeBytes = PARTITION_BYTES * partitions.size();
        String topic = "";
        for (TopicPartition partition : partitions) {
            if (!partition.topic().equals(topic)) {
                topic = partition.topic();
                sizeBytes += TOPIC_BYTES + topic.length();
            }
        }
        return sizeBytes;
    }
}
