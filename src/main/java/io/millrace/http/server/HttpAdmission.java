package io.millrace.http.server;

import io.millrace.http.Endpoint;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.access.HttpAccess;
import io.millrace.security.access.Caller;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Consumer;

/** Whether a request is let in: by where it comes from, the rules of this moment, quotas, and whether this node changes anything over HTTP. */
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
     * Why a request that changes something is not let in. That this node is read-only is said here for every route at once; services
     * say it again to who comes another way.
     */
    Optional<Problem> complaint(RoutingContext context, boolean changes) {
        Optional<Problem> unfit = SiteGuard.complaint(context.request()).or(() -> coding(context.request()));
        if (unfit.isPresent() || !changes || !readOnly || isDryRun(context.queryParams())) {
            return unfit;
        }
        return Optional.of(new Problem(
                ProblemCode.READ_ONLY,
                "The HTTP API of this broker is read-only (http.read.only), so "
                        + context.request().method() + " " + context.request().path()
                        + " is rejected. Use dry_run=true to preview the change."));
    }

    /** Why a request is not let in that reads, and by that moves the position of a group. */
    Optional<Problem> complaintOfMove(RoutingContext context) {
        return SiteGuard.originComplaint(context.request())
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

    /** Why the caller may not ask for a route, by the rules of this moment. */
    Optional<Problem> forbidden(RoutingContext context, Endpoint endpoint) {
        return access.complaint(
                caller(context), endpoint, context.pathParams(), RequestReading.query(context.queryParams()));
    }

    /** Why a client has to come later; notes what the request is going to use otherwise. */
    Optional<Problem> beyondQuota(RoutingContext context, String route, Consumer<HttpQuotas.Charge> count) {
        HttpServerRequest request = context.request();
        Optional<HttpQuotas.Charge> charge = quotas.flatMap(
                all -> all.of(caller(context).principal(), request.method().name(), route));
        Optional<Problem> refusal = charge.flatMap(one -> one.refusal(request.response()));
        if (refusal.isEmpty()) {
            charge.ifPresent(count);
        }
        return refusal;
    }

    /** Who sends a request, as far as its login says. */
    static Caller caller(RoutingContext context) {
        Caller known = context.get(HttpLogin.CALLER);
        return known != null
                ? known
                : new Caller(Caller.ANONYMOUS, context.request().remoteAddress().hostAddress());
    }
}
