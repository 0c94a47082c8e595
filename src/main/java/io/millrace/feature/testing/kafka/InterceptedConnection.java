package io.millrace.feature.testing.kafka;

import io.millrace.feature.testing.fault.FaultAction;
import io.millrace.feature.testing.fault.FaultTable;
import io.millrace.feature.testing.fault.InstalledFault;
import io.millrace.feature.testing.reset.ResetGate;
import io.millrace.http.AsyncLoop;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Applies faults and resets to the requests of one connection. Confined to its event loop.
 *
 * <p>Requests reach their handlers in arrival order, and none does after one that was dropped, so a fault cannot
 * reorder a producer's batches. The connection's budget limits how many wait.
 */
final class InterceptedConnection {
    private static final long CHECK_INTERVAL_MS = 5;
    private static final long EMPTY_FETCH_MS = 20;
    private static final InjectedError NO_RECORDS = new InjectedError(Errors.NONE, null, "");

    private final Vertx vertx;
    private final ClusterView cluster;
    private final FaultTable faults;
    private final ResetGate gate;
    private final long resetsBeforeOpening;

    /** Completes when the latest request has been started. */
    private Future<?> latest = Future.succeededFuture();

    private Optional<String> closeReason = Optional.empty();

    InterceptedConnection(Vertx vertx, ClusterView cluster, FaultTable faults, ResetGate gate) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.faults = faults;
        this.gate = gate;
        this.resetsBeforeOpening = gate.count();
    }

    Future<ApiMessage> submit(InterceptedRequest request) {
        Future<Future<ApiMessage>> started =
                latest.transform(previous -> waitWhile(gate::isInProgress)).compose(open -> start(request));
        latest = started.mapEmpty();
        return started.compose(response -> response);
    }

    /** The outer future completes when the next request may start, and the inner one with the response. */
    private Future<Future<ApiMessage>> start(InterceptedRequest request) {
        if (closeReason.isPresent()) {
            return Future.succeededFuture(drop(request, closeReason.get()));
        }
        String clientId = request.context().clientId();
        List<InstalledFault> active = faults.active();
        if (request.body() instanceof FetchRequestData fetch) {
            boolean stale = gate.count() > resetsBeforeOpening && gate.hasStalePositions(clientId);
            boolean selected =
                    active.stream().anyMatch(fault -> FaultRules.matchesIgnoringTopic(fault.rule(), clientId, fetch));
            Optional<ApiMessage> sessionError = stale || selected ? FetchErrors.endSession(fetch) : Optional.empty();
            if (sessionError.isPresent()) {
                return Future.succeededFuture(Future.succeededFuture(sessionError.get()));
            }
            if (stale) {
                return vertx.timer(EMPTY_FETCH_MS)
                        .map(over -> FetchErrors.handle(request, fetch, NO_RECORDS, cluster.image()));
            }
        } else if (showsRejoin(request)) {
            gate.onRejoined(clientId, request.context().clientHost());
        }
        return applyFirst(active.iterator(), request);
    }

    /** In a cluster, the join may go to another broker, and this one sees only the offset lookup that follows it. */
    private boolean showsRejoin(InterceptedRequest request) {
        return switch (request.api()) {
            case SYNC_GROUP -> true;
            case CONSUMER_GROUP_HEARTBEAT -> ((ConsumerGroupHeartbeatRequestData) request.body()).memberEpoch() == 0;
            case STREAMS_GROUP_HEARTBEAT -> ((StreamsGroupHeartbeatRequestData) request.body()).memberEpoch() == 0;
            case LIST_OFFSETS -> cluster.image().brokers().size() > 1;
            default -> false;
        };
    }

    private Future<Future<ApiMessage>> applyFirst(Iterator<InstalledFault> candidates, InterceptedRequest request) {
        while (candidates.hasNext()) {
            InstalledFault fault = candidates.next();
            if (FaultRules.matches(fault.rule(), request.context().clientId(), request.body(), cluster.image())) {
                if (fault.rule().action() == FaultAction.LOSE_ACK) {
                    return handle(request)
                            .compose(response -> loseAck(fault, request, response))
                            .map(Future::succeededFuture);
                }
                return fault.claim().compose(hit -> hit ? apply(fault, request) : applyFirst(candidates, request));
            }
        }
        return Future.succeededFuture(handle(request));
    }

    private Future<Future<ApiMessage>> apply(InstalledFault fault, InterceptedRequest request) {
        String reason = reason(fault);
        long resets = gate.count();
        return switch (fault.rule().action()) {
            case ERROR -> Future.succeededFuture(fail(request, InjectedError.of(fault)));
            // A request from before a reset must not take effect after it.
            case DELAY ->
                waitWhile(fault.startDelay())
                        .map(over -> gate.count() == resets ? handle(request) : drop(request, reason));
            case DISCONNECT -> Future.succeededFuture(drop(request, reason));
            default -> throw new IllegalArgumentException(fault.rule().action() + " does not act before a request");
        };
    }

    /** A produce request that stored nothing, for example because of stale metadata, has no acknowledgment to lose. */
    private Future<ApiMessage> loseAck(InstalledFault fault, InterceptedRequest request, ApiMessage response) {
        if (response instanceof ProduceResponseData produce
                && !stored(produce, fault.rule().topic())) {
            return Future.succeededFuture(response);
        }
        return fault.claim().map(hit -> {
            if (hit) {
                close(request, reason(fault));
            }
            return response;
        });
    }

    private boolean stored(ProduceResponseData response, @Nullable String name) {
        return response.responses().stream()
                .filter(topic ->
                        name == null || name.equals(RequestNames.topic(cluster.image(), topic.name(), topic.topicId())))
                .flatMap(topic -> topic.partitionResponses().stream())
                .anyMatch(partition -> partition.errorCode() == Errors.NONE.code());
    }

    private static String reason(InstalledFault fault) {
        return "injected fault " + fault.id() + " (" + fault.rule().action() + ")";
    }

    private Future<ApiMessage> handle(InterceptedRequest request) {
        if (request.body() instanceof ProduceRequestData produce) {
            return new ProduceErrors(cluster, faults.rejectedBatches()).handle(request, produce, Optional.empty());
        }
        return request.handle(request.body())
                .map(response -> gate.count() == 0 ? response : DeletedGroupErrors.translate(request.body(), response));
    }

    private Future<ApiMessage> fail(InterceptedRequest request, InjectedError error) {
        if (request.body() instanceof ProduceRequestData produce) {
            return new ProduceErrors(cluster, faults.rejectedBatches()).handle(request, produce, Optional.of(error));
        }
        if (request.body() instanceof FetchRequestData fetch) {
            return FetchErrors.handle(request, fetch, error, cluster.image());
        }
        if (request.api() == ApiKeys.METADATA) {
            // Kafka's error response lists no brokers, from which librdkafka does not recover.
            return request.handle(request.body()).map(response -> {
                ((MetadataResponseData) response)
                        .topics().stream()
                                .filter(topic -> error.covers(topic.name()))
                                .forEach(topic ->
                                        topic.setErrorCode(error.error().code()).setPartitions(List.of()));
                return response;
            });
        }
        return Future.failedFuture(new RequestDeniedException(error.error(), error.message()));
    }

    private Future<ApiMessage> drop(InterceptedRequest request, String reason) {
        close(request, reason);
        return Future.failedFuture(new RequestDeniedException(Errors.NETWORK_EXCEPTION, reason));
    }

    private void close(InterceptedRequest request, String reason) {
        closeReason = Optional.of(reason);
        request.closeWithoutResponse(reason);
    }

    private Future<Void> waitWhile(BooleanSupplier condition) {
        return AsyncLoop.whileTrue(() ->
                condition.getAsBoolean() ? vertx.timer(CHECK_INTERVAL_MS).map(true) : Future.succeededFuture(false));
    }
}
