package io.millrace.http.server;

import io.millrace.http.BaseUri;
import io.millrace.http.MediaTypes;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prevents other sites from using the broker through a user's browser. It sets security headers and rejects cross-site
 * requests that modify state. Immutable.
 */
final class CrossSiteGuard {
    private static final String CONTENT_POLICY =
            "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
                    + "connect-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    /** Every response has them, so they are encoded once. */
    private static final List<Map.Entry<CharSequence, CharSequence>> SECURITY_HEADERS = List.of(
            encoded("Content-Security-Policy", CONTENT_POLICY),
            encoded("X-Content-Type-Options", "nosniff"),
            encoded("X-Frame-Options", "DENY"),
            encoded("Referrer-Policy", "no-referrer"),
            encoded("Cross-Origin-Resource-Policy", "same-origin"));

    private CrossSiteGuard() {}

    private static Map.Entry<CharSequence, CharSequence> encoded(String name, String value) {
        return Map.entry(HttpHeaders.createOptimized(name), HttpHeaders.createOptimized(value));
    }

    /** Sets the headers that forbid external resources, framing and MIME sniffing. */
    static void addSecurityHeaders(HttpServerResponse response) {
        SECURITY_HEADERS.forEach(header -> response.putHeader(header.getKey(), header.getValue()));
    }

    /** Returns why a modifying request is rejected, or empty if it is allowed. */
    static Optional<Problem> rejection(HttpServerRequest request) {
        Optional<Problem> foreign = originRejection(request);
        return foreign.isPresent() ? foreign : mediaTypeRejection(request);
    }

    /**
     * Returns why a WebSocket upgrade is rejected. Browsers let any page open a WebSocket to any site and read from it.
     */
    static Optional<Problem> webSocketRejection(HttpServerRequest request) {
        return "websocket".equalsIgnoreCase(request.getHeader("Upgrade")) ? originRejection(request) : Optional.empty();
    }

    /**
     * A page cannot set {@code Sec-Fetch-Site}, so it decides if it is present. Over plain HTTP it is not, and the Host header may be that of
     * a proxy. A page of another origin can set {@code X-Forwarded-Host} only after a preflight that the {@link CorsPolicy} has allowed.
     */
    static boolean isCrossOrigin(HttpServerRequest request) {
        String fetchSite = request.getHeader("Sec-Fetch-Site");
        String origin = request.getHeader("Origin");
        return "cross-site".equals(fetchSite)
                || "same-site".equals(fetchSite)
                || (origin != null
                        && !"same-origin".equals(fetchSite)
                        && !isOriginOf(origin, request.getHeader("Host"))
                        && !isOriginOf(
                                origin, BaseUri.firstValue(Objects.toString(request.getHeader("X-Forwarded-Host"), "")))
                        && !isOriginOf(origin, Objects.toString(request.authority(), null)));
    }

    /** Both schemes match, because a proxy may terminate TLS. HTTP/2 has no Host header, and the authority lacks a default port. */
    private static boolean isOriginOf(String origin, @Nullable String host) {
        String normalized = CorsPolicy.normalize(origin);
        return host != null
                && (normalized.equals(CorsPolicy.normalize("http://" + host))
                        || normalized.equals(CorsPolicy.normalize("https://" + host)));
    }

    /** Returns why a cross-origin request of any kind is rejected, unless the {@link CorsPolicy} has allowed it. */
    static Optional<Problem> originRejection(HttpServerRequest request) {
        if (isCrossOrigin(request) && !CorsPolicy.hasAllowed(request)) {
            String origin = request.getHeader("Origin");
            return Optional.of(
                    new Problem(
                            ProblemCode.CROSS_SITE,
                            "Rejected a cross-site request from " + (origin == null ? "another site" : origin)
                                    + ". Only pages served by this broker can make changes. If a proxy serves them under that address, let it pass on the Host header."));
        }
        return Optional.empty();
    }

    /**
     * A cross-origin POST needs no CORS preflight if it has no media type or one of three, none of which is JSON. Other
     * methods are always preflighted, so their bodies may omit the media type.
     */
    private static Optional<Problem> mediaTypeRejection(HttpServerRequest request) {
        String header = request.getHeader("Content-Type");
        boolean unneeded =
                header == null && (isEmpty(request) || !request.method().equals(HttpMethod.POST));
        if (unneeded || (header != null && MediaTypes.isJson(MediaTypes.essence(header)))) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                ProblemCode.UNSUPPORTED_MEDIA_TYPE,
                (header == null
                                ? "The request has no Content-Type header"
                                : "Content-Type '" + header + "' is not supported")
                        + ". Send JSON, for example with Content-Type: application/json"));
    }

    private static boolean isEmpty(HttpServerRequest request) {
        String length = request.getHeader("Content-Length");
        return request.getHeader("Transfer-Encoding") == null && (length == null || length.equals("0"));
    }
}
