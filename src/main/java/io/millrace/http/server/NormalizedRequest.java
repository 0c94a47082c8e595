package io.millrace.http.server;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import io.vertx.core.internal.net.RFC3986;

/**
 * A request with a normalized path: no dot segments, no repeated or trailing slashes, and no unnecessary
 * percent-encoding (RFC 3986, section 6.2.2). Authentication, routing, logging, auditing and other brokers see only
 * this path, so they cannot interpret it differently. Immutable.
 */
final class NormalizedRequest extends HttpServerRequestWrapper {
    private final String path;
    private final String uri;

    private NormalizedRequest(HttpServerRequest request, String path) {
        super((HttpServerRequestInternal) request);
        String query = request.query();
        this.path = path;
        this.uri = query == null ? path : path + "?" + query;
    }

    /**
     * Returns the request with a normalized target, or the request itself if it already has one. It must have passed
     * {@link TargetGuard}.
     */
    static HttpServerRequest of(HttpServerRequest request) {
        String plain = normalize(request.path());
        boolean isPlain = plain.equals(request.path()) && request.uri().startsWith("/");
        return isPlain ? request : new NormalizedRequest(request, plain);
    }

    static String normalize(String path) {
        String normal = RFC3986.normalizePath(path);
        return normal.length() > 1 && normal.endsWith("/") ? normal.substring(0, normal.length() - 1) : normal;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public String uri() {
        return uri;
    }
}
