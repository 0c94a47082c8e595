package io.millrace.kafka.net;

import io.millrace.common.Clock;
import io.millrace.common.metrics.RequestMeters;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.kafka.protocol.DecodedRequest;
import io.millrace.kafka.protocol.DecodedRequest.Request;
import io.millrace.kafka.protocol.EncodedResponse;
import io.millrace.kafka.protocol.ErrorResponses;
import io.millrace.kafka.protocol.RequestDecoder;
import io.millrace.kafka.protocol.ResponseEncoder;
import io.millrace.kafka.protocol.ResponseErrors;
import io.millrace.monitoring.clients.ClientActivity;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes requests to their handlers and encodes the responses. Shared by all connections. Immutable and thread-safe;
 * each exchange stays on its connection's event loop.
 */
final class RequestDispatch {
    private static final Logger log = LoggerFactory.getLogger(RequestDispatch.class);

    private final ApiTable apis;
    private final RequestDecoder decoder;
    private final ResponseEncoder encoder;
    private final RequestMeters meters;
    private final Clock clock;

    RequestDispatch(ApiTable apis, ResponseEncoder encoder, RequestMeters meters, Clock clock) {
        this.apis = apis;
        this.meters = meters;
        this.clock = clock;
        this.decoder = new RequestDecoder((key, version) ->
                apis.find(key).filter(entry -> entry.supports(version)).isPresent());
        this.encoder = encoder;
    }

    DecodedRequest decode(ByteBuf frame, Optional<String> lengthViolation) {
        return decoder.decode(frame, lengthViolation);
    }

    /**
     * Calls the handler. When the exchange completes, immediately or later, {@code finished} runs on the event loop.
     */
    void handle(Exchange exchange, Executor eventLoop, Consumer<Exchange> finished) {
        long beganNanos = clock.nowNanos();
        invoke(exchange)
                .onComplete(outcome -> eventLoop.execute(() -> {
                    if (outcome.succeeded()) {
                        finish(exchange, outcome.result());
                    } else {
                        fail(exchange, outcome.cause());
                    }
                    meters.recordRequest(
                            exchange.request().key().id,
                            clock.nowNanos() - beganNanos,
                            outcome.failed() && !(outcome.cause() instanceof RequestDeniedException));
                    finished.accept(exchange);
                }));
    }

    /** Completes the exchange with an error, without calling a handler. */
    void reject(Exchange exchange, RequestDeniedException denial) {
        fail(exchange, denial);
    }

    /** Completes the exchange of a request that exceeds a limit. */
    void rejectTooLarge(Exchange exchange, String reason) {
        fail(exchange, new RequestDeniedException(Errors.INVALID_REQUEST, reason));
    }

    private void finish(Exchange exchange, ApiMessage response) {
        exchange.finish(response);
        Request request = exchange.request();
        countErrors(exchange, response);
        if (!request.unknownVersion()) {
            apis.observer().onResponse(exchange, request.key(), request.body().data(), response);
        }
    }

    private void countErrors(Exchange exchange, ApiMessage response) {
        Request request = exchange.request();
        try {
            ResponseErrors.count(response, request.version(), (error, count) -> {
                meters.recordErrors(exchange.request().key().id, error.name(), count);
                ClientActivity client = exchange.activity();
                if (client != null && error != Errors.NONE && error != Errors.MEMBER_ID_REQUIRED) {
                    client.onError(exchange.request().key().name, error.name(), count);
                }
            });
        } catch (RuntimeException unexpected) { // The response must be sent regardless.
            log.warn("{}: failed to count the errors of {}", exchange.clientAddress(), exchange.describe(), unexpected);
        }
    }

    private Future<? extends ApiMessage> invoke(Exchange exchange) {
        Request request = exchange.request();
        if (request.unknownVersion()) {
            return Future.succeededFuture(unsupportedVersionResponse());
        }
        try {
            exchange.setAuthorizer(apis.authorizer());
            Optional<RequestDeniedException> obstacle = apis.observer().rejection(request.key());
            if (obstacle.isPresent()) {
                return Future.failedFuture(obstacle.get());
            }
            return apis.find(request.key())
                    .orElseThrow()
                    .handle(exchange, request.body().data());
        } catch (RuntimeException | Error bug) {
            return Future.failedFuture(bug);
        }
    }

    /** Lists the supported ApiVersions versions for a client that sent an unsupported one (KIP-511). */
    private ApiVersionsResponseData unsupportedVersionResponse() {
        ApiVersionsResponseData response =
                new ApiVersionsResponseData().setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        apis.find(ApiKeys.API_VERSIONS)
                .ifPresent(entry -> response.apiKeys()
                        .add(new ApiVersion()
                                .setApiKey(entry.key().id)
                                .setMinVersion(entry.minVersion())
                                .setMaxVersion(entry.maxVersion())));
        return response;
    }

    private void fail(Exchange exchange, Throwable cause) {
        ApiException exception;
        if (cause instanceof RequestDeniedException refused) {
            log.info("{}: {} was rejected: {}", exchange.clientAddress(), exchange.describe(), refused.getMessage());
            exception = refused.error().exception(refused.getMessage());
        } else {
            log.error("{}: {} failed", exchange.clientAddress(), exchange.describe(), cause);
            exception = new UnknownServerException(
                    "The broker encountered an unexpected error. See the broker log for details.");
        }
        Optional<ApiMessage> error = errorResponse(exchange, exception);
        if (error.isEmpty()) {
            exchange.finishWithoutResponse();
            exchange.closeConnection("a request failed, and no error response can be sent");
        } else {
            finish(exchange, error.get());
        }
    }

    /**
     * Returns empty if no response is expected or Kafka's classes cannot build one. They assume requests from Kafka's
     * own clients, which this one need not be.
     */
    private static Optional<ApiMessage> errorResponse(Exchange exchange, ApiException exception) {
        try {
            return ErrorResponses.of(exchange.request().body(), exception);
        } catch (RuntimeException | Error unexpected) {
            log.warn(
                    "{}: failed to build an error response for {}",
                    exchange.clientAddress(),
                    exchange.describe(),
                    unexpected);
            return Optional.empty();
        }
    }

    /** Encodes the response, or returns empty if none is expected. */
    Optional<EncodedResponse> encode(Exchange exchange, boolean lowOnMemory) {
        Request request = exchange.request();
        return exchange.response()
                .map(response -> encoder.encode(
                        request.key(), request.version(), request.header().correlationId(), response, lowOnMemory));
    }
}
