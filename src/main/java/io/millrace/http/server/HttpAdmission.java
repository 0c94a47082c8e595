package io.millrace.http.server;

import io.millrace.http.Endpoint;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.access.HttpAccess;
import io.millrace.http.spec.RouteSpec;
import io.millrace.security.access.Caller;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Consumer;

/** Admission control for HTTP requests: checks the origin, the current ACLs, quotas and read-only mode. */
final class HttpAdmission {
    private final boolean readOnly;
    private final HttpAccess access;
    private final Optional<HttpQuotas> quotas;

    HttpAdmission(boolean readOnly, HttpAccess access, Optional<HttpQuotas> quotas) {
        this.readOnly = readOnly;
        this.access = access;
        this.quotas = quotas;
    }

    /**
     * Returns why a modifying request is rejected. Read-only mode is enforced here for all routes, and again by the
     * services for other callers.
     */
    Optional<Problem> rejection(RoutingContext context, RouteSpec spec, boolean changes) {
        // Browsers send their origin with every POST, which protects a route that cannot insist on JSON.
        Optional<Problem> crossSite = spec.acceptsBytes()
                ? CrossSiteGuard.originRejection(context.request())
                : CrossSiteGuard.rejection(context.request());
        Optional<Problem> unfit = crossSite.or(() -> coding(context.request()));
        if (unfit.isPresent() || !changes || !readOnly || isDryRun(context.queryParams())) {
            return unfit;
        }
        return Optional.of(new Problem(
                ProblemCode.READ_ONLY,
                "The HTTP API of this broker is read-only (http.read.only), so "
                        + context.request().method() + " " + context.request().path()
                        + " is rejected. Use dry_run=true to preview the change."));
    }

    /** Returns why a read that advances a group's position is rejected. */
    Optional<Problem> consumeRejection(RoutingContext context) {
        return CrossSiteGuard.originRejection(context.request())
                .or(() -> readOnly
                        ? Optional.of(new Problem(
                                ProblemCode.READ_ONLY,
                                "The HTTP API of this broker is read-only (http.read.only), so clients cannot join a consumer"
                                        + " group. Read without a group, or use a Kafka client."))
                        : Optional.empty());
    }

    private static Optional<Problem> coding(HttpServerRequest request) {
        String coding = request.getHeader("Content-Encoding");
        return coding == null || coding.equalsIgnoreCase("identity")
                ? Optional.empty()
                : Optional.of(new Problem(
                        ProblemCode.UNSUPPORTED_MEDIA_TYPE,
                        "Content-Encoding '" + coding + "' is not supported. Send the request body uncompressed."));
    }

    private static boolean isDryRun(MultiMap query) {
        return query.contains("dry_run") && !"false".equals(query.get("dry_run"));
    }

    /** Returns why the current ACLs deny the caller a route. */
    Optional<Problem> aclRejection(RoutingContext context, Endpoint endpoint) {
        return access.authorize(
                caller(context), endpoint, context.pathParams(), ApiRequestParser.query(context.queryParams()));
    }

    /** Returns why the client is throttled. Otherwise, arranges for the request to be charged to its quota. */
    Optional<Problem> quotaRejection(RoutingContext context, String route, Consumer<HttpQuotas.Charge> count) {
        HttpServerRequest request = context.request();
        Optional<HttpQuotas.Charge> charge = quotas.flatMap(
                all -> all.of(caller(context).principal(), request.method().name(), route));
        Optional<Problem> refusal = charge.flatMap(one -> one.throttleError(request.response()));
        if (refusal.isEmpty()) {
            charge.ifPresent(count);
        }
        return refusal;
    }

    /** Returns the caller as established by authentication. */
    static Caller caller(RoutingContext context) {
        Caller known = context.get(HttpAuthenticator.CALLER);
        if (known == null) {
            known = new Caller(
                    Caller.ANONYMOUS, context.request().remoteAddress().hostAddress());
            context.put(HttpAuthenticator.CALLER, known);
        }
        return known;
    }
}
