package io.millrace.kafka.api.transaction;

import static io.millrace.security.access.Operation.WRITE;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.transaction.AddPartitions;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResultCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResultCollection;

/**
 * AddPartitionsToTxn (key 24), versions 0-5: v2 adds PRODUCER_FENCED, v3 is flexible, v4 batches transactions and can
 * be verify-only (KIP-890), v5 adds TRANSACTION_ABORTABLE.
 *
 * <p>Differs from Kafka: while the previous transaction is completing, the response waits briefly instead of making the
 * client retry. Brokers do not use this API between themselves.
 */
final class AddPartitionsToTxnHandler
        implements ApiHandler<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> {
    private static final int PRODUCER_FENCED_SINCE = 2;
    static final int BATCHED_SINCE = 4;

    private final TransactionService transactions;

    AddPartitionsToTxnHandler(TransactionService transactions) {
        this.transactions = transactions;
    }

    @Override
    public Future<AddPartitionsToTxnResponseData> handle(
            RequestContext context, AddPartitionsToTxnRequestData request) {
        short version = context.apiVersion();
        if (version < BATCHED_SINCE) {
            AddPartitionsToTxnTransaction only = new AddPartitionsToTxnTransaction()
                    .setTransactionalId(request.v3AndBelowTransactionalId())
                    .setProducerId(request.v3AndBelowProducerId())
                    .setProducerEpoch(request.v3AndBelowProducerEpoch())
                    .setTopics(request.v3AndBelowTopics());
            return (mayWrite(context, only) ? add(only, version) : reject(context, only))
                    .map(results -> new AddPartitionsToTxnResponseData().setResultsByTopicV3AndBelow(results));
        }
        List<Future<AddPartitionsToTxnResult>> added = request.transactions().stream()
                .map(transaction -> add(transaction, version)
                        .map(results -> new AddPartitionsToTxnResult()
                                .setTransactionalId(transaction.transactionalId())
                                .setTopicResults(results)))
                .toList();
        return Future.all(added).map(all -> {
            AddPartitionsToTxnResponseData answer = new AddPartitionsToTxnResponseData();
            all.<AddPartitionsToTxnResult>list().forEach(answer.resultsByTransaction()::add);
            return answer;
        });
    }

    private static boolean mayWrite(RequestContext context, AddPartitionsToTxnTransaction transaction) {
        return transaction.topics().stream().allMatch(topic -> context.isAuthorized(WRITE, TOPIC, topic.name()));
    }

    /** If one topic is rejected, no partition is added to the transaction. */
    private static Future<AddPartitionsToTxnTopicResultCollection> reject(
            RequestContext context, AddPartitionsToTxnTransaction transaction) {
        List<TopicPartition> partitions = partitions(transaction.topics());
        List<Optional<OperationError>> refusals = partitions.stream()
                .map(partition -> Optional.of(
                        context.isAuthorized(WRITE, TOPIC, partition.topic())
                                ? new OperationError(
                                        Reason.OPERATION_NOT_ATTEMPTED,
                                        "The operation was not attempted, because authorization failed for another topic.")
                                : new OperationError(
                                        Reason.TOPIC_NOT_ALLOWED,
                                        "The client is not authorized to write to this topic.")))
                .toList();
        return Future.succeededFuture(results(partitions, refusals, context.apiVersion()));
    }

    private Future<AddPartitionsToTxnTopicResultCollection> add(
            AddPartitionsToTxnTransaction transaction, short version) {
        List<TopicPartition> partitions = partitions(transaction.topics());
        if (transaction.transactionalId().isEmpty()) {
            OperationError operationError = new OperationError(
                    OperationError.Reason.INVALID_REQUEST, "The transactional ID must not be empty.");
            return Future.succeededFuture(results(
                    partitions,
                    partitions.stream().map(each -> Optional.of(operationError)).toList(),
                    version));
        }
        AddPartitions command = new AddPartitions(
                transaction.transactionalId(),
                new ProducerIdentity(transaction.producerId(), transaction.producerEpoch()),
                partitions,
                version < BATCHED_SINCE ? 0 : Transaction.EPOCH_FOR_EACH,
                transaction.verifyOnly());
        return transactions.addPartitions(command).map(refusals -> results(partitions, refusals, version));
    }

    /** A repeated partition gets one result, as in Kafka. */
    private static List<TopicPartition> partitions(AddPartitionsToTxnTopicCollection topics) {
        return topics.stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(partition -> new TopicPartition(topic.name(), partition)))
                .distinct()
                .toList();
    }

    private static AddPartitionsToTxnTopicResultCollection results(
            List<TopicPartition> partitions, List<Optional<OperationError>> refusals, short version) {
        AddPartitionsToTxnTopicResultCollection topics = new AddPartitionsToTxnTopicResultCollection(partitions.size());
        for (int i = 0; i < partitions.size(); i++) {
            TopicPartition partition = partitions.get(i);
            AddPartitionsToTxnTopicResult topic = topics.find(partition.topic());
            if (topic == null) {
                topic = new AddPartitionsToTxnTopicResult()
                        .setName(partition.topic())
                        .setResultsByPartition(new AddPartitionsToTxnPartitionResultCollection());
                topics.add(topic);
            }
            topic.resultsByPartition()
                    .add(new AddPartitionsToTxnPartitionResult()
                            .setPartitionIndex(partition.partition())
                            .setPartitionErrorCode(Fencing.code(refusals.get(i), version, PRODUCER_FENCED_SINCE)));
        }
        return topics;
    }
}
