package io.millrace.kafka.api.group;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.TRANSACTIONAL_ID;

import io.millrace.common.OperationError;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.kafka.api.AdvertisedAddress;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import java.util.List;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.Errors;

/**
 * FindCoordinator (key 10), versions 0-6: v1 adds transaction coordinators, v4 batches keys (KIP-699), v6 adds share
 * coordinators (KIP-932).
 *
 * <p>Differs from Kafka: the internal topic is created before the response, whereas Kafka makes the client retry. Share
 * coordinator keys are rejected with INVALID_REQUEST, like unknown key types.
 */
final class FindCoordinatorHandler implements ApiHandler<FindCoordinatorRequestData, FindCoordinatorResponseData> {
    private static final int BATCHED_SINCE = 4;
    private static final int NO_NODE = -1;
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final byte SHARE = 2;

    private final CoordinatorLookup lookup;

    FindCoordinatorHandler(CoordinatorLookup lookup) {
        this.lookup = lookup;
    }

    @Override
    public Future<FindCoordinatorResponseData> handle(RequestContext context, FindCoordinatorRequestData request) {
        if (context.apiVersion() >= BATCHED_SINCE) {
            List<Future<Coordinator>> found = request.coordinatorKeys().stream()
                    .map(key -> find(context, request.keyType(), key))
                    .toList();
            return Future.all(found).map(all -> new FindCoordinatorResponseData().setCoordinators(all.list()));
        }
        return find(context, request.keyType(), request.key())
                .map(found -> new FindCoordinatorResponseData()
                        .setErrorCode(found.errorCode())
                        .setErrorMessage(found.errorCode() == 0 ? Errors.NONE.name() : found.errorMessage())
                        .setNodeId(found.nodeId())
                        .setHost(found.host())
                        .setPort(found.port()));
    }

    private Future<Coordinator> find(RequestContext context, byte keyType, String key) {
        ResourceKind kind = keyType == TRANSACTION ? TRANSACTIONAL_ID : ResourceKind.GROUP;
        if (!context.isAuthorized(DESCRIBE, kind, key)) {
            return Future.succeededFuture(failed(
                    key,
                    RequestDeniedException.error(kind),
                    RequestDeniedException.denialMessage(context, DESCRIBE, kind, key)));
        }
        if (keyType == GROUP || keyType == TRANSACTION) {
            return (keyType == GROUP ? lookup.ofGroup(key) : lookup.ofTransaction(key))
                    .map(outcome ->
                            outcome.fold(result -> found(context, key, result), error -> failed(context, key, error)));
        }
        return Future.succeededFuture(failed(key, Errors.INVALID_REQUEST, message(keyType)));
    }

    private static Coordinator found(RequestContext context, String key, BrokerRegistration broker) {
        AdvertisedAddress address = AdvertisedAddress.of(broker, context);
        return new Coordinator()
                .setKey(key)
                .setErrorMessage("")
                .setNodeId(broker.nodeId())
                .setHost(address.host())
                .setPort(address.port());
    }

    /** A client keeps retrying on the same connection; only closing it sends the client to another broker. */
    private static Coordinator failed(RequestContext context, String key, OperationError operationError) {
        if (operationError.reason() == OperationError.Reason.SEPARATED) {
            context.closeConnection(operationError.message());
            return failed(key, Errors.COORDINATOR_NOT_AVAILABLE, operationError.message());
        }
        return failed(key, ErrorCodes.of(operationError.reason()), operationError.message());
    }

    private static Coordinator failed(String key, Errors error, String message) {
        return new Coordinator()
                .setKey(key)
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setNodeId(NO_NODE)
                .setPort(NO_NODE);
    }

    private static String message(byte keyType) {
        return keyType == SHARE
                ? "This broker does not support share groups."
                : "Unknown coordinator type " + keyType + ".";
    }
}
