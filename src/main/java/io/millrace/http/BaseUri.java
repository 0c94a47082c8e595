package io.millrace.http;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Determines the URL at which the client reached a path: the broker's own, or that of a reverse proxy. A proxy reports
 * it in {@code Forwarded} (RFC 7239) or {@code X-Forwarded-Host} and {@code X-Forwarded-Proto}, and in {@code
 * X-Forwarded-Path} or {@code X-Forwarded-Prefix}. Stateless.
 */
public final class BaseUri {
    private static final Pattern HOST = Pattern.compile("host=\"?([^;,\"]+)", Pattern.CASE_INSENSITIVE);
    private static final Pattern SCHEME = Pattern.compile("proto=\"?([^;,\"]+)", Pattern.CASE_INSENSITIVE);
    private static final Pattern WITH_PORT = Pattern.compile(".*:[0-9]+");
    /**
     * The default port of each scheme, for proxies that report none. Strimzi bridge clients expect an explicit port.
     */
    private static final Map<String, Integer> PORTS = Map.of("http", 80, "https", 443);

    private BaseUri() {}

    /** Returns the URL without a trailing slash. */
    public static String of(ApiRequest request) {
        String path = request.header("x-forwarded-path");
        if (path.isEmpty()) {
            path = request.header("x-forwarded-prefix").replaceAll("/+$", "")
                    + request.target().split("\\?", 2)[0];
        }
        return origin(request) + path.replaceAll("/+$", "");
    }

    /** Returns only the scheme, host and port. */
    public static String origin(ApiRequest request) {
        String forwarded = request.header("forwarded");
        Optional<String> host = forwarded.isEmpty()
                ? Optional.of(request.header("x-forwarded-host")).filter(text -> !text.isEmpty())
                : found(HOST, forwarded);
        Optional<String> scheme = forwarded.isEmpty()
                ? Optional.of(request.header("x-forwarded-proto")).filter(text -> !text.isEmpty())
                : found(SCHEME, forwarded);
        if (host.isEmpty() || scheme.isEmpty()) {
            return request.header("scheme") + "://" + request.header("host");
        }
        Integer port = PORTS.get(scheme.get());
        if (port == null) {
            throw new RequestRejectedException(ProblemCode.BAD_REQUEST, scheme.get() + " is not a valid schema/proto.");
        }
        return scheme.get() + "://" + (WITH_PORT.matcher(host.get()).matches() ? host.get() : host.get() + ":" + port);
    }

    private static Optional<String> found(Pattern pattern, String header) {
        Matcher matcher = pattern.matcher(header);
        return matcher.find() ? Optional.of(matcher.group(1).strip()) : Optional.empty();
    }
}
