package io.millrace.http.server;

import io.millrace.http.ApiReply;
import io.millrace.http.ErrorFormat;
import io.millrace.http.MediaTypes;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Route;
import io.millrace.http.RouteTable;
import io.millrace.http.ServerSentEvent;
import io.millrace.http.StreamRoute;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import java.util.TreeSet;

/** Writes responses, including the errors for unknown routes. Stateless. */
final class Replies {
    private static final Set<Integer> TEMPORARY_STATUSES = Set.of(429, 503);

    private Replies() {}

    /** Completes when the response has been written, and fails if the client has disconnected. */
    static Future<Void> write(HttpServerResponse response, ApiReply reply) {
        if (response.ended() || response.closed()) {
            return Future.failedFuture(new HttpClosedException("The client has disconnected."));
        }
        response.setStatusCode(reply.status());
        response.putHeader("Cache-Control", "no-store");
        reply.headers().forEach(response::putHeader);
        if (reply.status() == ProblemCode.BODY_TOO_LARGE.status()
                || reply.status() == ProblemCode.BODY_TOO_SLOW.status()) {
            ClosingResponse.mark(response);
        }
        return reply.mediaType().isEmpty()
                ? response.end()
                : response.putHeader("Content-Type", reply.mediaType()).end(reply.body());
    }

    /** Responds without waiting for the rest of the request body. */
    static void rejectEarly(RoutingContext context, Problem problem, ErrorFormat errorFormat) {
        if (!askToReconnect(context, problem)) {
            write(ClosingResponse.mark(context.response()), problem.toReply(errorFormat));
        }
    }

    /**
     * Reports a temporary error to an {@code EventSource} of a topic as a stream that ends at once. A browser then reconnects,
     * whereas any status but 200 closes it permanently.
     *
     * @return false if the request or the error is of another kind, and nothing was written
     */
    static boolean askToReconnect(RoutingContext context, Problem problem) {
        HttpServerRequest request = context.request();
        if (!TEMPORARY_STATUSES.contains(problem.code().status())
                || !request.method().equals(HttpMethod.GET)
                || !MediaTypes.EVENT_STREAM.equals(request.getHeader("Accept"))
                || !context.normalizedPath().matches("/api/v1/.*|/topics/[^/]+/stream")
                || context.response().closed()
                || context.response().headWritten()) {
            return false;
        }
        StreamRoute.begin(ClosingResponse.mark(context.response()), MediaTypes.EVENT_STREAM);
        context.response()
                .end(ServerSentEvent.named("error", new ServerSentEvent.Failure(problem.detail()))
                        .toBuffer());
        return true;
    }

    static void methodNotAllowed(RoutingContext context, String path, RouteTable table) {
        if (isWriteToTable(context.request())) {
            rejectWrite(context);
            return;
        }
        Set<String> allowed = new TreeSet<>();
        for (Route route : table.routes()) {
            if (route.path().equals(path)) {
                allowed.add(route.method().name());
            }
        }
        for (StreamRoute route : table.streams()) {
            if (route.path().equals(path)) {
                allowed.add(route.method().name());
            }
        }
        context.response().putHeader("Allow", String.join(", ", allowed));
        rejectEarly(
                context,
                new Problem(
                        ProblemCode.METHOD_NOT_ALLOWED,
                        context.request().method() + " is not allowed on "
                                + context.request().path() + ". Allowed methods: " + String.join(", ", allowed) + "."),
                errorFormatOf(context.request()));
    }

    /** Engines attempt table writes in several ways, and show the response to their users. */
    private static boolean isWriteToTable(HttpServerRequest request) {
        return ErrorFormat.ofPath(request.path()).isPresent()
                && !request.method().equals(HttpMethod.GET)
                && !request.method().equals(HttpMethod.HEAD);
    }

    private static void rejectWrite(RoutingContext context) {
        context.response().putHeader("Allow", "GET, HEAD");
        rejectEarly(
                context,
                new Problem(
                        ProblemCode.METHOD_NOT_ALLOWED,
                        "Tables are read-only. To add rows, produce to the topic. To add columns, evolve its schema."
                                + " To enable a table, run: millrace topic alter NAME -c table.enable=true. To drop a table,"
                                + " run: millrace table drop NAME."),
                errorFormatOf(context.request()));
    }

    static void notFound(RoutingContext context) {
        if (isWriteToTable(context.request())) {
            rejectWrite(context);
            return;
        }
        rejectEarly(
                context,
                new Problem(
                        ProblemCode.NO_SUCH_ROUTE,
                        "No route matches " + context.request().path()
                                + ". See /openapi.json for the available routes."),
                errorFormatOf(context.request()));
    }

    /** Without a route, only the body can identify a Strimzi bridge client. */
    private static ErrorFormat errorFormatOf(HttpServerRequest request) {
        String body = request.getHeader("Content-Type");
        return ErrorFormat.ofPath(request.path())
                .orElseGet(() ->
                        ErrorFormat.of(request.getHeader("Accept"), body != null && body.startsWith(MediaTypes.KAFKA)));
    }
}
