package io.millrace.kafka.api.transaction;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.TOPIC;
import static io.millrace.security.access.ResourceKind.TRANSACTIONAL_ID;

import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import java.util.List;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.Errors;

/** DescribeTransactions (key 65), version 0: returns the state of transactional IDs. No known difference from Kafka. */
final class DescribeTransactionsHandler
        implements ApiHandler<DescribeTransactionsRequestData, DescribeTransactionsResponseData> {
    private final TransactionService transactions;

    DescribeTransactionsHandler(TransactionService transactions) {
        this.transactions = transactions;
    }

    @Override
    public Future<DescribeTransactionsResponseData> handle(
            RequestContext context, DescribeTransactionsRequestData request) {
        List<Future<TransactionState>> described = request.transactionalIds().stream()
                .map(id -> describe(context, id))
                .toList();
        return Future.all(described)
                .map(all -> new DescribeTransactionsResponseData().setTransactionStates(all.list()));
    }

    private Future<TransactionState> describe(RequestContext context, String transactionalId) {
        TransactionState answer = new TransactionState().setTransactionalId(transactionalId);
        if (!context.isAuthorized(DESCRIBE, TRANSACTIONAL_ID, transactionalId)) {
            return Future.succeededFuture(answer.setErrorCode(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code()));
        }
        if (transactionalId.isEmpty()) {
            return Future.succeededFuture(answer.setErrorCode(Errors.INVALID_REQUEST.code()));
        }
        return transactions
                .describe(transactionalId)
                .map(outcome -> outcome instanceof Outcome.Done<Transaction> done
                        ? fill(context, answer, done.value())
                        : answer.setErrorCode(ErrorCodes.of(outcome).code()));
    }

    /** Omits topics that the caller may not describe. */
    private static TransactionState fill(RequestContext context, TransactionState answer, Transaction transaction) {
        for (TopicPartition partition : transaction.partitions()) {
            if (!context.isAuthorized(DESCRIBE, TOPIC, partition.topic())) {
                continue;
            }
            TopicData topic = answer.topics().find(partition.topic());
            if (topic == null) {
                topic = new TopicData().setTopic(partition.topic());
                answer.topics().add(topic);
            }
            topic.partitions().add(partition.partition());
        }
        return answer.setTransactionState(transaction.state().label())
                .setTransactionTimeoutMs(transaction.timeoutMs())
                .setTransactionStartTimeMs(transaction.startedMs())
                .setProducerId(transaction.producer().producerId())
                .setProducerEpoch(transaction.producer().epoch());
    }
}
