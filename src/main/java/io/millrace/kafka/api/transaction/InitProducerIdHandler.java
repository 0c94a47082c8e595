package io.millrace.kafka.api.transaction;

import io.millrace.common.Outcome;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.coordinator.transaction.service.ProducerIdService;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import java.util.Optional;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * InitProducerId (key 22), versions 0-5: assigns a producer ID and epoch; v2 is flexible, v3 lets a producer present
 * its current ones (KIP-360), v4 adds PRODUCER_FENCED, v5 adds TRANSACTION_ABORTABLE (KIP-890). Version 6, for
 * two-phase commit (KIP-939), is not yet stable, and Kafka does not serve it either.
 *
 * <p>Without a transactional ID, every request gets a new ID with epoch 0. Differs from Kafka: if the previous
 * producer's transaction must be aborted, the response waits briefly for that instead of making the client retry.
 */
final class InitProducerIdHandler implements ApiHandler<InitProducerIdRequestData, InitProducerIdResponseData> {
    private static final int NONE = -1;
    private static final int PRODUCER_FENCED_SINCE = 4;

    private final TransactionService transactions;
    private final ProducerIdService producerIds;

    InitProducerIdHandler(TransactionService transactions, ProducerIdService producerIds) {
        this.transactions = transactions;
        this.producerIds = producerIds;
    }

    @Override
    public Future<InitProducerIdResponseData> handle(RequestContext context, InitProducerIdRequestData request) {
        String transactionalId = request.transactionalId();
        boolean half = (request.producerId() == NONE) != (request.producerEpoch() == NONE);
        if (half || (transactionalId != null && transactionalId.isEmpty())) {
            return Future.succeededFuture(errorResponse(Errors.INVALID_REQUEST.code()));
        }
        return identity(transactionalId, request).map(outcome -> toResponse(outcome, context.apiVersion()));
    }

    private Future<Outcome<ProducerIdentity>> identity(String transactionalId, InitProducerIdRequestData request) {
        if (transactionalId == null) {
            return producerIds
                    .next()
                    .map(outcome -> outcome.map(next -> new ProducerIdentity(next.producerId(), next.producerEpoch())));
        }
        Optional<ProducerIdentity> expected = request.producerId() == NONE
                ? Optional.empty()
                : Optional.of(new ProducerIdentity(request.producerId(), request.producerEpoch()));
        return transactions.initProducer(transactionalId, request.transactionTimeoutMs(), expected);
    }

    private static InitProducerIdResponseData toResponse(Outcome<ProducerIdentity> outcome, short version) {
        if (outcome instanceof Outcome.Done<ProducerIdentity> done) {
            return new InitProducerIdResponseData()
                    .setProducerId(done.value().producerId())
                    .setProducerEpoch(done.value().epoch());
        }
        return errorResponse(Fencing.code(outcome, version, PRODUCER_FENCED_SINCE));
    }

    private static InitProducerIdResponseData errorResponse(short errorCode) {
        return new InitProducerIdResponseData()
                .setErrorCode(errorCode)
                .setProducerId(NONE)
                .setProducerEpoch((short) NONE);
    }
}
