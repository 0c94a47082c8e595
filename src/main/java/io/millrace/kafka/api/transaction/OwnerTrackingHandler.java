package io.millrace.kafka.api.transaction;

import io.millrace.coordinator.transaction.service.TransactionOwners.Owner;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Wraps a handler to record, after each successful request, which client owns the transactional ID. */
final class OwnerTrackingHandler<Q extends ApiMessage, R extends ApiMessage> implements ApiHandler<Q, R> {
    private final ApiHandler<Q, R> handler;
    private final BiConsumer<String, Owner> owners;
    private final Function<Q, @Nullable String> idOf;
    private final ToIntFunction<R> errorOf;

    /**
     * Wraps a handler.
     *
     * @param owners notified of each ID and its client
     * @param idOf extracts a request's transactional ID; null or empty if it has none
     */
    OwnerTrackingHandler(
            ApiHandler<Q, R> handler,
            BiConsumer<String, Owner> owners,
            Function<Q, @Nullable String> idOf,
            ToIntFunction<R> errorOf) {
        this.handler = handler;
        this.owners = owners;
        this.idOf = idOf;
        this.errorOf = errorOf;
    }

    @Override
    public Future<R> handle(RequestContext context, Q request) {
        String id = idOf.apply(request);
        Future<R> answer = handler.handle(context, request);
        if (id == null || id.isEmpty()) {
            return answer;
        }
        Owner owner = new Owner(context.clientId(), context.clientHost());
        return answer.onSuccess(given -> {
            if (errorOf.applyAsInt(given) == Errors.NONE.code()) {
                owners.accept(id, owner);
            }
        });
    }
}
