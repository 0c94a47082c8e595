package io.millrace.kafka.api.transaction;

import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * AddOffsetsToTxn (key 25), versions 0-4: v2 adds PRODUCER_FENCED, v3 is flexible, v4 adds TRANSACTION_ABORTABLE. Not
 * needed with transaction version 2. The only known difference from Kafka is that the response waits briefly for the
 * previous transaction to complete.
 */
final class AddOffsetsToTxnHandler implements ApiHandler<AddOffsetsToTxnRequestData, AddOffsetsToTxnResponseData> {
    private static final int PRODUCER_FENCED_SINCE = 2;

    private final TransactionService transactions;

    AddOffsetsToTxnHandler(TransactionService transactions) {
        this.transactions = transactions;
    }

    @Override
    public Future<AddOffsetsToTxnResponseData> handle(RequestContext context, AddOffsetsToTxnRequestData request) {
        if (request.transactionalId().isEmpty()) {
            return Future.succeededFuture(
                    new AddOffsetsToTxnResponseData().setErrorCode(Errors.INVALID_REQUEST.code()));
        }
        if (request.groupId().isEmpty()) {
            return Future.succeededFuture(
                    new AddOffsetsToTxnResponseData().setErrorCode(Errors.INVALID_GROUP_ID.code()));
        }
        ProducerIdentity producer = new ProducerIdentity(request.producerId(), request.producerEpoch());
        return transactions
                .addOffsets(request.transactionalId(), producer, request.groupId())
                .map(refusal -> new AddOffsetsToTxnResponseData()
                        .setErrorCode(Fencing.code(refusal, context.apiVersion(), PRODUCER_FENCED_SINCE)));
    }
}
