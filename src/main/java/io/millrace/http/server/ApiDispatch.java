package io.millrace.http.server;

import io.millrace.common.SystemClock;
import io.millrace.common.concurrent.UseCases.Rejection;
import io.millrace.common.metrics.HttpLatencies;
import io.millrace.common.metrics.LatencyHistogram;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.Endpoint;
import io.millrace.http.ErrorFormat;
import io.millrace.http.HttpMemory;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.Route;
import io.millrace.http.RouteTable;
import io.millrace.http.RouteTable.Interceptor;
import io.millrace.http.StreamRoute;
import io.millrace.http.StrimziValidation;
import io.millrace.http.access.HttpAccess;
import io.millrace.http.audit.HttpAudit;
import io.millrace.metadata.runtime.RequestScope;
import io.millrace.security.audit.AuditedCaller;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Installs a {@link RouteTable} in a Vert.x router. It admits and reads each request, calls its route, writes the
 * response, and maps every failure to a problem. Owned by its verticle's event loop.
 */
final class ApiDispatch {
    private static final Logger log = LoggerFactory.getLogger(ApiDispatch.class);
    private static final int REFUSED = 400;
    private static final int REQUEST_BYTES = 10 << 10;
    private static final int HEADER_BYTES = 128;
    private static final int URI_COPIES = 4;
    private static final Set<HttpMethod> READING = Set.of(HttpMethod.GET, HttpMethod.HEAD);

    private final Vertx vertx;
    private final HttpMemory memory;
    private final int maxBodyBytes;
    private final HttpAccess access;
    private final HttpAdmission admission;
    private final HttpAudit audit;
    private final HttpClientTracker clients;

    ApiDispatch(
            Vertx vertx,
            HttpMemory memory,
            int maxBodyBytes,
            boolean readOnly,
            HttpAccess access,
            Optional<HttpQuotas> quotas,
            HttpAudit audit,
            HttpClientTracker clients) {
        this.clients = clients;
        this.audit = audit;
        this.access = access;
        this.admission = new HttpAdmission(readOnly, access, quotas);
        this.vertx = vertx;
        this.memory = memory;
        this.maxBodyBytes = maxBodyBytes;
    }

    void addTo(Router router, RouteTable table, LatencyHistogram.Factory histograms, HttpLatencies latencies) {
        Consumer<Route> add = route -> {
            LatencyHistogram records = route.produces()
                    ? latencies.produce()::record
                    : route.polls() ? latencies.fetch()::record : LatencyHistogram.NONE;
            Dispatched dispatched =
                    new Dispatched(route, latencyOf(route, histograms), records, interceptorOf(route, table));
            router.route(route.method(), vertxPath(route.path())).handler(context -> respond(context, dispatched));
        };
        // The router tries each route in turn, and those of the application API get the most requests.
        table.routes().stream().filter(route -> route.spec().application()).forEach(add);
        for (StreamRoute route : table.streams()) {
            io.vertx.ext.web.Route added = router.route(route.method(), vertxPath(route.path()));
            if (!route.mediaType().isEmpty()) {
                added.consumes(route.mediaType());
            }
            Optional<Interceptor> interceptor = interceptorOf(route, table);
            added.handler(context -> stream(context, route, interceptor)).failureHandler(ApiDispatch::failed);
        }
        table.routes().stream().filter(route -> !route.spec().application()).forEach(add);
        Set<String> paths = new LinkedHashSet<>();
        table.streams().stream().filter(stream -> !stream.isPage()).forEach(stream -> paths.add(stream.path()));
        table.routes().forEach(route -> paths.add(route.path()));
        for (String path : paths) {
            router.route(vertxPath(path)).handler(context -> Replies.methodNotAllowed(context, path, table));
        }
        router.route().last().handler(Replies::notFound);
    }

    /** @param recordLatency counts from the end of the body, like the latency of a Kafka request */
    private record Dispatched(
            Route route, LatencyHistogram latency, LatencyHistogram recordLatency, Optional<Interceptor> interceptor) {}

    private static Optional<Interceptor> interceptorOf(Endpoint endpoint, RouteTable table) {
        return table.interceptor().filter(any -> endpoint.spec().application());
    }

    private static LatencyHistogram latencyOf(Route route, LatencyHistogram.Factory histograms) {
        return histograms.create(
                "millrace_http_request_duration_seconds",
                "HTTP request latency until the response is ready",
                "method",
                route.method().name(),
                "route",
                route.path());
    }

    static String vertxPath(String path) {
        return Endpoint.PARAMETER.matcher(path).replaceAll(":$1");
    }

    private void stream(RoutingContext context, StreamRoute route, Optional<Interceptor> interceptor) {
        try {
            if (route.isPage()) {
                context.put(StreamRoute.ROOT, NormalizedRequest.relativeRoot(context.request()));
            } else {
                ApiRequestParser.checkQuery(context.queryParams(), route.spec());
                clients.track(context, route);
            }
            boolean changes = !route.isPage() && !READING.contains(route.method());
            boolean joins = !route.isPage() && context.queryParams().contains("group");
            Optional<Problem> refusal = changes
                    ? admission.rejection(context, route.spec(), true)
                    : joins
                            ? admission.consumeRejection(context)
                            : CrossSiteGuard.webSocketRejection(context.request());
            refusal = refusal.or(() -> admission.aclRejection(context, route));
            if (refusal.isEmpty() && !route.isPage()) {
                refusal = admission.quotaRejection(
                        context, route.path(), charge -> charge.chargePeriodically(context.request(), vertx));
            }
            if (refusal.isPresent()) {
                auditRejection(context, route, refusal.get());
                Replies.rejectEarly(context, refusal.get(), ErrorFormat.PROBLEM);
                return;
            }
            if (route.isPage()) {
                route.handler().handle(context);
            } else if (interceptor.isEmpty()) {
                start(context, route);
            } else {
                context.request().pause(); // A request that has ended cannot become a WebSocket.
                interceptor
                        .get()
                        .intercept(context, route, () -> {
                            context.request().resume();
                            start(context, route);
                            return Future.succeededFuture(ApiReply.noContent());
                        })
                        .onFailure(failure -> rejectStream(context, route, failure));
            }
        } catch (RequestRejectedException rejected) {
            rejectStream(context, route, rejected);
        }
    }

    private void start(RoutingContext context, StreamRoute route) {
        context.put(StreamRoute.PERMISSIONS, access.permissionsOf(HttpAdmission.caller(context)));
        monitorAccess(context, route);
        route.handler().handle(context);
        audit.recordStreamStart(
                auditedCaller(context),
                route,
                context.pathParams(),
                ApiRequestParser.query(context.queryParams()),
                StreamRoute.permissions(context).granted());
    }

    private void rejectStream(RoutingContext context, StreamRoute route, Throwable failure) {
        if (failure instanceof RequestRejectedException rejected) {
            auditRejection(context, route, rejected.problem());
            Replies.rejectEarly(context, rejected.problem(), ErrorFormat.PROBLEM);
        } else {
            context.fail(failure);
        }
    }

    /** Handles a stream that failed asynchronously before it started. */
    private static void failed(RoutingContext context) {
        ApiReply reply = replyTo(context.failure(), context.request(), ErrorFormat.PROBLEM);
        Replies.write(ClosingResponse.mark(context.response()), reply);
    }

    /** Ends a stream when its session or permission is no longer valid. */
    private void monitorAccess(RoutingContext context, StreamRoute route) {
        Supplier<Optional<String>> validityError = context.get(HttpAuthenticator.VALIDITY_ERROR);
        if (!access.isEnabled() && validityError == null) {
            return;
        }
        Supplier<Optional<String>> denial = () -> admission
                .aclRejection(context, route)
                .or(StreamRoute.permissions(context)::revocationError)
                .map(Problem::detail);
        StreamAccessMonitor.begin(
                vertx,
                context,
                validityError == null ? denial : () -> validityError.get().or(denial));
    }

    private void respond(RoutingContext context, Dispatched dispatched) {
        Route route = dispatched.route();
        LatencyHistogram latency = dispatched.latency();
        long startNanos = SystemClock.INSTANCE.nowNanos();
        HttpServerRequest request = context.request();
        ErrorFormat errorFormat = route.errorFormatFor(request.getHeader("Accept"));
        clients.track(context, route);
        Optional<Problem> refusal = route.isMutating()
                ? admission.rejection(context, route.spec(), !route.readOnly())
                : route.advancesConsumer() ? admission.consumeRejection(context) : Optional.empty();
        refusal = refusal.or(() -> admission.aclRejection(context, route))
                .or(() -> audit.checkAuditable(
                        route, context.pathParams(), ApiRequestParser.query(context.queryParams())))
                .or(() -> admission.quotaRejection(context, route.path(), charge -> charge.chargeOnEnd(request)));
        if (refusal.isPresent()) {
            auditRejection(context, route, refusal.get());
            latency.record(SystemClock.INSTANCE.nowNanos() - startNanos);
            Replies.rejectEarly(context, refusal.get(), errorFormat);
            return;
        }
        long headBytes = ClosingResponse.isMultiplexed(context.response()) ? headBytes(request) : 0;
        if (headBytes > 0 && !memory.tryReserveMultiplexed(headBytes)) {
            Replies.rejectEarly(
                    context,
                    new Problem(
                            ProblemCode.OUT_OF_MEMORY,
                            "Open HTTP/2 requests use an eighth of this broker's heap. Retry shortly, or increase MILLRACE_HEAP."),
                    errorFormat);
            return;
        }
        RequestBodyReader reading = new RequestBodyReader(vertx, request, memory, maxBodyBytes);
        ResponseDeliveryTracker responseDeliveryTracker = new ResponseDeliveryTracker(context.response());
        reading.read()
                .compose(body -> {
                    long readNanos = SystemClock.INSTANCE.nowNanos();
                    Supplier<Future<ApiReply>> call = () -> call(
                                    context, route, errorFormat, body, reading, responseDeliveryTracker)
                            .andThen(ready ->
                                    dispatched.recordLatency().record(SystemClock.INSTANCE.nowNanos() - readNanos));
                    return dispatched
                            .interceptor()
                            .map(interceptor -> interceptor.intercept(context, route, call))
                            .orElseGet(call);
                })
                .otherwise(failure -> replyTo(failure, request, errorFormat))
                .andThen(ready -> latency.record(SystemClock.INSTANCE.nowNanos() - startNanos))
                .andThen(ready -> reading.release())
                .compose(reply -> write(context.response(), route, errorFormat, reply)
                        .andThen(sent -> BorrowedBody.release(reply.body())))
                .onComplete(sent -> {
                    memory.releaseMultiplexed(headBytes);
                    responseDeliveryTracker.end(sent.succeeded() && sent.result() < REFUSED);
                });
    }

    /** Estimates the heap of an open request without its body. */
    private static long headBytes(HttpServerRequest request) {
        long bytes = REQUEST_BYTES + (long) URI_COPIES * request.uri().length();
        for (Map.Entry<String, String> header : request.headers()) {
            bytes += HEADER_BYTES + header.getKey().length() + header.getValue().length();
        }
        return bytes;
    }

    private Future<ApiReply> call(
            RoutingContext context,
            Route route,
            ErrorFormat errorFormat,
            Buffer body,
            RequestBodyReader reading,
            ResponseDeliveryTracker responseDeliveryTracker) {
        IgnoredInput.checkQuery(route.spec(), context.queryParams());
        IgnoredInput.checkHeaders(route.spec(), context.request().headers());
        ApiRequest read = responseDeliveryTracker.begin(
                route,
                ApiRequestParser.read(
                        context, route.spec(), errorFormat, body, access.permissionsOf(HttpAdmission.caller(context))));
        if (!route.produces()) {
            reading.reserveForParsing(read.body()); // Records are not parsed into trees.
        }
        if (errorFormat == ErrorFormat.STRIMZI) {
            StrimziValidation.check(route, read);
        }
        return audit.recordOutcome(
                auditedCaller(context),
                route,
                read,
                Future.succeededFuture(read).compose(request -> {
                    IgnoredInput.check(route, request);
                    return handle(context, route, request)
                            .map(reply -> unlessRevoked(context, route, request, reply))
                            .compose(reply -> access.withoutHiddenNames(vertx, route, request, reply));
                }));
    }

    /** A topic or group that is created for producers or workers does not depend on the first of them. */
    private static Future<ApiReply> handle(RoutingContext context, Route route, ApiRequest request) {
        return route.isMutating() && !route.spec().application() && !route.produces()
                ? new RequestScope(RequestScope.NO_TIMEOUT, context.response()::closed)
                        .call(() -> route.handler().handle(request))
                : route.handler().handle(request);
    }

    /** A read can wait long enough for its credential or a permission to end, also because a DLQ gains a source. */
    private ApiReply unlessRevoked(RoutingContext context, Route route, ApiRequest request, ApiReply reply) {
        if (route.polls() || !route.isMutating() || route.readOnly()) {
            Supplier<Optional<String>> validityError = context.get(HttpAuthenticator.VALIDITY_ERROR, Optional::empty);
            validityError
                    .get()
                    .map(reason -> new Problem(ProblemCode.LOGIN_NEEDED, reason))
                    .or(() -> admission.aclRejection(context, route))
                    .or(request.permissions()::revocationError)
                    .ifPresent(problem -> {
                        throw new RequestRejectedException(problem);
                    });
        }
        return reply;
    }

    private void auditRejection(RoutingContext context, Endpoint endpoint, Problem problem) {
        audit.recordRejection(
                auditedCaller(context),
                endpoint,
                context.pathParams(),
                ApiRequestParser.query(context.queryParams()),
                problem);
    }

    private static AuditedCaller auditedCaller(RoutingContext context) {
        return HttpAudit.auditedCaller(context.request(), HttpAdmission.caller(context));
    }

    private static ApiReply replyTo(Throwable failure, HttpServerRequest request, ErrorFormat errorFormat) {
        if (failure instanceof RequestRejectedException refused) {
            return refused.problem().toReply(errorFormat);
        }
        if (failure instanceof Rejection rejection) {
            return Problems.of(rejection.error()).toReply(errorFormat);
        }
        log.error("{} {} failed", request.method(), request.path(), failure);
        return new Problem(
                        ProblemCode.INTERNAL,
                        request.method() + " " + request.path()
                                + " failed with an internal error. See the broker log for details.")
                .toReply(errorFormat);
    }

    /**
     * Writes a reply, or 503 in place of a large one if slow clients hold the memory for responses. The reply to a change is
     * always written.
     *
     * @return the status that was sent
     */
    private Future<Integer> write(HttpServerResponse response, Route route, ErrorFormat errorFormat, ApiReply reply) {
        int sizeBytes = reply.body().length();
        if (sizeBytes <= HttpMemory.SMALL_BYTES || (route.isMutating() && !route.readOnly())) {
            return writeCounted(response, reply).map(reply.status());
        }
        if (memory.tryReserveForResponse(sizeBytes)) {
            return Replies.write(response, reply)
                    .onComplete(written -> memory.releaseOutput(sizeBytes))
                    .map(reply.status());
        }
        Problem full = HttpMemory.unreadResponsesError();
        return writeCounted(response, full.toReply(errorFormat)).map(full.code().status());
    }

    /** The response counts against the memory limit until the client has read it or disconnected. */
    private Future<Void> writeCounted(HttpServerResponse response, ApiReply reply) {
        int sizeBytes = reply.body().length();
        memory.forceReserve(sizeBytes);
        return Replies.write(response, reply).onComplete(written -> memory.release(sizeBytes));
    }
}
