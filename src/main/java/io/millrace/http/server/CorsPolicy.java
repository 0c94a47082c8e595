package io.millrace.http.server;

import io.millrace.http.ErrorFormat;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Opens the application routes, and no others, to pages on the configured origins. It never allows credentials, so a page
 * must send its own token. Immutable.
 */
final class CorsPolicy implements Handler<RoutingContext> {
    private static final String APPLICATION_PATH = "/api/v1/";
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final String PREFLIGHT_MAX_AGE_S = "600";
    private static final int NO_CONTENT = 204;

    private final Set<String> origins;

    CorsPolicy(List<String> origins) {
        this.origins = origins.stream().map(CorsPolicy::normalize).collect(Collectors.toUnmodifiableSet());
    }

    /** Browsers send an origin in lowercase, without a trailing slash or a default port. */
    static String normalize(String origin) {
        return origin.toLowerCase(Locale.ROOT)
                .replaceFirst("/$", "")
                .replaceFirst("^(http://.*):80$|^(https://.*):443$", "$1$2");
    }

    /** Returns whether the request comes from another origin that may use its route. */
    static boolean hasAllowed(HttpServerRequest request) {
        return request.response().headers().contains(ALLOW_ORIGIN);
    }

    /**
     * Must precede authentication, because a preflight request has no credentials. It goes by the path, so that a page can
     * also read the errors that no route sends, such as those of a starting broker.
     */
    @Override
    public void handle(RoutingContext context) {
        HttpServerRequest request = context.request();
        if (!context.normalizedPath().startsWith(APPLICATION_PATH) || !CrossSiteGuard.isCrossOrigin(request)) {
            context.next();
        } else if (allowOrReject(context)) {
            if (request.method().equals(HttpMethod.OPTIONS)) {
                respondToPreflight(request);
            } else {
                context.next();
            }
        }
    }

    private static void respondToPreflight(HttpServerRequest request) {
        request.response()
                .setStatusCode(NO_CONTENT)
                .putHeader("Access-Control-Allow-Methods", "GET, POST")
                .putHeader(
                        "Access-Control-Allow-Headers",
                        Objects.requireNonNullElse(
                                request.getHeader("Access-Control-Request-Headers"), "Authorization"))
                .putHeader("Access-Control-Max-Age", PREFLIGHT_MAX_AGE_S)
                .end();
    }

    /** Omitting the headers would not be enough, because browsers send some requests without a preflight. */
    private boolean allowOrReject(RoutingContext context) {
        String origin = context.request().getHeader("Origin");
        context.response().putHeader("Vary", "Origin");
        if (origin != null && origins.contains(normalize(origin))) {
            context.response().putHeader(ALLOW_ORIGIN, origin).putHeader("Access-Control-Expose-Headers", "*");
            return true;
        }
        Replies.rejectEarly(
                context,
                new Problem(
                        ProblemCode.CROSS_SITE,
                        "Rejected a cross-site request from " + Objects.requireNonNullElse(origin, "another site")
                                + ". To allow a page, add its origin to http.cors.allowed.origins. If a proxy serves both the page and this broker, let it pass on the Host header."),
                ErrorFormat.PROBLEM);
        return false;
    }
}
