package io.millrace.http.server;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import io.vertx.core.internal.net.RFC3986;
import java.util.Objects;

/**
 * A request with a normalized path: no dot segments, no repeated or trailing slashes, and no unnecessary
 * percent-encoding (RFC 3986, section 6.2.2). Authentication, routing, logging, auditing and other brokers see only
 * this path, so they cannot interpret it differently. Immutable.
 */
final class NormalizedRequest extends HttpServerRequestWrapper {
    /** The router wraps this request, so the path as it was sent is passed on as a header. It affects only that request's own links. */
    private static final String ORIGINAL_PATH = "X-Millrace-Original-Path";

    /** No page of the console is deeper. */
    private static final int MAX_PAGE_DEPTH = 6;

    private final String path;
    private final String uri;
    private final MultiMap headers;

    private NormalizedRequest(HttpServerRequest request, String path) {
        super((HttpServerRequestInternal) request);
        String query = request.query();
        this.path = path;
        this.headers =
                MultiMap.caseInsensitiveMultiMap().addAll(request.headers()).set(ORIGINAL_PATH, request.path());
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

    /**
     * Returns the URL of the root, relative to the one that the client requested, such as {@code ../../}. Unlike a slash, it also works under
     * the path prefix of a proxy.
     */
    static String relativeRoot(HttpServerRequest request) {
        String path = Objects.requireNonNullElse(request.headers().get(ORIGINAL_PATH), request.path());
        int depth = (int) path.chars().filter(character -> character == '/').count() - 1;
        return depth <= 0 ? "./" : depth <= MAX_PAGE_DEPTH ? "../".repeat(depth) : "/";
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
    public MultiMap headers() {
        return headers;
    }

    @Override
    public String uri() {
        return uri;
    }
}
