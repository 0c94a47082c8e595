package io.millrace.kafka.api.transaction;

import io.millrace.common.Outcome;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * EndTxn (key 26), versions 0-5: v2 adds PRODUCER_FENCED, v3 is flexible, v4 adds TRANSACTION_ABORTABLE, v5 returns the
 * producer ID and bumped epoch for the next transaction (KIP-890).
 *
 * <p>Differs from Kafka: a retry that arrives while the transaction is completing gets the same response as the
 * original request, whereas Kafka makes the client retry again.
 */
final class EndTxnHandler implements ApiHandler<EndTxnRequestData, EndTxnResponseData> {
    private static final int PRODUCER_FENCED_SINCE = 2;
    private static final int EPOCH_BUMP_SINCE = 5;

    private final TransactionService transactions;

    EndTxnHandler(TransactionService transactions) {
        this.transactions = transactions;
    }

    @Override
    public Future<EndTxnResponseData> handle(RequestContext context, EndTxnRequestData request) {
        if (request.transactionalId().isEmpty()) {
            return Future.succeededFuture(new EndTxnResponseData().setErrorCode(Errors.INVALID_REQUEST.code()));
        }
        short version = context.apiVersion();
        return transactions
                .end(
                        request.transactionalId(),
                        new ProducerIdentity(request.producerId(), request.producerEpoch()),
                        request.committed(),
                        version >= EPOCH_BUMP_SINCE ? Transaction.EPOCH_FOR_EACH : 0)
                .map(outcome -> toResponse(outcome, version));
    }

    private static EndTxnResponseData toResponse(Outcome<ProducerIdentity> outcome, short version) {
        EndTxnResponseData answer =
                new EndTxnResponseData().setErrorCode(Fencing.code(outcome, version, PRODUCER_FENCED_SINCE));
        if (version >= EPOCH_BUMP_SINCE && outcome instanceof Outcome.Done<ProducerIdentity> done) {
            answer.setProducerId(done.value().producerId())
                    .setProducerEpoch(done.value().epoch());
        }
        return answer;
    }
}
