package io.millrace.kafka.api.transaction;

import static io.millrace.security.access.Operation.CLUSTER_ACTION;
import static io.millrace.security.access.Operation.IDEMPOTENT_WRITE;
import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.Operation.TWO_PHASE_COMMIT;
import static io.millrace.security.access.Operation.WRITE;
import static io.millrace.security.access.ResourceKind.CLUSTER;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.access.ResourceKind.TOPIC;
import static io.millrace.security.access.ResourceKind.TRANSACTIONAL_ID;

import io.millrace.coordinator.transaction.service.ProducerIdService;
import io.millrace.coordinator.transaction.service.TransactionOwners.Owner;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.kafka.api.RequiredPermission;
import io.millrace.security.access.ResourcePattern;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the transaction APIs. */
public final class TransactionApis {
    private TransactionApis() {}

    /**
     * Adds the transaction handlers.
     *
     * @param owners notified of the client that owns a transactional ID
     */
    public static void addTo(
            ApiTable.Builder apis,
            TransactionService transactions,
            ProducerIdService producerIds,
            BiConsumer<String, Owner> owners) {
        apis.add(
                        ApiKeys.INIT_PRODUCER_ID,
                        0,
                        5,
                        TransactionApis::authorizeInitProducerId,
                        new OwnerTrackingHandler<>(
                                new InitProducerIdHandler(transactions, producerIds),
                                owners,
                                InitProducerIdRequestData::transactionalId,
                                InitProducerIdResponseData::errorCode))
                .add(
                        ApiKeys.ADD_PARTITIONS_TO_TXN,
                        0,
                        5,
                        TransactionApis::authorizeAddPartitions,
                        new AddPartitionsToTxnHandler(transactions))
                .add(
                        ApiKeys.ADD_OFFSETS_TO_TXN,
                        0,
                        4,
                        RequiredPermission.on(WRITE, TRANSACTIONAL_ID, AddOffsetsToTxnRequestData::transactionalId)
                                .and(RequiredPermission.on(READ, GROUP, AddOffsetsToTxnRequestData::groupId)),
                        new OwnerTrackingHandler<>(
                                new AddOffsetsToTxnHandler(transactions),
                                owners,
                                AddOffsetsToTxnRequestData::transactionalId,
                                AddOffsetsToTxnResponseData::errorCode))
                .add(
                        ApiKeys.END_TXN,
                        0,
                        5,
                        RequiredPermission.on(WRITE, TRANSACTIONAL_ID, EndTxnRequestData::transactionalId),
                        new OwnerTrackingHandler<>(
                                new EndTxnHandler(transactions),
                                owners,
                                EndTxnRequestData::transactionalId,
                                EndTxnResponseData::errorCode))
                .add(
                        ApiKeys.DESCRIBE_TRANSACTIONS,
                        0,
                        0,
                        RequiredPermission.none(),
                        new DescribeTransactionsHandler(transactions))
                .add(
                        ApiKeys.LIST_TRANSACTIONS,
                        0,
                        2,
                        RequiredPermission.none(),
                        new ListTransactionsHandler(transactions));
    }

    private static Optional<RequestDeniedException> authorizeInitProducerId(
            RequestContext context, InitProducerIdRequestData request) {
        String id = request.transactionalId();
        if (id == null) {
            return context.access().allowsByResourceType(WRITE, TOPIC)
                    ? Optional.empty()
                    : context.authorizationError(IDEMPOTENT_WRITE, CLUSTER, ResourcePattern.CLUSTER_NAME);
        }
        return context.authorizationError(WRITE, TRANSACTIONAL_ID, id)
                .or(() -> request.enable2Pc()
                        ? context.authorizationError(TWO_PHASE_COMMIT, TRANSACTIONAL_ID, id)
                        : Optional.empty());
    }

    /** Newer versions are for brokers only. */
    private static Optional<RequestDeniedException> authorizeAddPartitions(
            RequestContext context, AddPartitionsToTxnRequestData request) {
        return context.apiVersion() < AddPartitionsToTxnHandler.BATCHED_SINCE
                ? context.authorizationError(WRITE, TRANSACTIONAL_ID, request.v3AndBelowTransactionalId())
                : context.authorizationError(CLUSTER_ACTION, CLUSTER, ResourcePattern.CLUSTER_NAME);
    }
}
