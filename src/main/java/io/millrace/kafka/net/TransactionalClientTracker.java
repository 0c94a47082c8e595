package io.millrace.kafka.net;

import io.millrace.kafka.protocol.DecodedRequest.Request;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ProduceRequestData;

/**
 * Tracks whether a connection belongs to a transactional producer, which must get an error when its authentication is
 * no longer valid. If the connection simply closes and the reconnect is rejected, Kafka's client drops the request that
 * ends the transaction and waits forever for its response in {@code close()}. Confined to the connection's event loop.
 */
final class TransactionalClientTracker {
    private boolean sawTransactional;

    /** Inspects a request and returns whether it is transactional. */
    boolean inspect(Request request) {
        boolean transactional = isTransactional(request);
        sawTransactional |= transactional;
        return transactional;
    }

    boolean sawTransactional() {
        return sawTransactional;
    }

    private static boolean isTransactional(Request request) {
        return switch (request.key()) {
            case PRODUCE -> ((ProduceRequestData) request.body().data()).transactionalId() != null;
            case INIT_PRODUCER_ID -> ((InitProducerIdRequestData) request.body().data()).transactionalId() != null;
            case ADD_PARTITIONS_TO_TXN, ADD_OFFSETS_TO_TXN, END_TXN, TXN_OFFSET_COMMIT -> true;
            default -> false;
        };
    }
}
