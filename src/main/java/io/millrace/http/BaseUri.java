package io.millrace.http;

import java.util.Locale;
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

    /** Returns only the scheme, host and port. What no proxy reports is taken from the request. */
    public static String origin(ApiRequest request) {
        Optional<String> forwardedHost = forwarded(request, HOST, "x-forwarded-host");
        Optional<String> forwardedScheme = forwarded(request, SCHEME, "x-forwarded-proto");
        String host = forwardedHost.orElse(request.header("host"));
        String scheme = forwardedScheme.orElse(request.header("scheme")).toLowerCase(Locale.ROOT);
        if (forwardedHost.isEmpty() && forwardedScheme.isEmpty()) {
            return scheme + "://" + host;
        }
        Integer port = PORTS.get(scheme);
        if (port == null) {
            throw new RequestRejectedException(ProblemCode.BAD_REQUEST, scheme + " is not a valid schema/proto.");
        }
        return scheme + "://" + (WITH_PORT.matcher(host).matches() ? host : host + ":" + port);
    }

    /** Returns the first value of a header to which chained proxies append, which is that of the one nearest to the client. */
    public static String firstValue(String header) {
        return header.split(",", 2)[0].strip();
    }

    private static Optional<String> forwarded(ApiRequest request, Pattern parameter, String header) {
        return found(parameter, request.header("forwarded"))
                .or(() -> Optional.of(firstValue(request.header(header))))
                .filter(value -> !value.isEmpty());
    }

    private static Optional<String> found(Pattern pattern, String header) {
        Matcher matcher = pattern.matcher(header);
        return matcher.find() ? Optional.of(matcher.group(1).strip()) : Optional.empty();
    }
}
