package io.millrace.http.server;

import io.millrace.common.config.HttpConfig;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Protects a broker on a loopback address from DNS rebinding, in which another site points its own name at that address
 * so that its pages count as same-origin. An IP address in the Host header cannot be such a name. With TLS, the browser
 * rejects such a name itself, because the certificate lacks it. Immutable.
 */
final class HostGuard {
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|\\[[0-9a-fA-F:.]+]|[0-9a-fA-F]*:[0-9a-fA-F:.]+");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.[0-9.]+|\\[?::1]?");

    private final boolean strict;
    private final List<String> allowed;

    HostGuard(HttpConfig config) {
        this.strict = LOOPBACK.matcher(config.host()).matches();
        this.allowed = config.allowedHosts().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Returns why a request's host is rejected, or empty if it is allowed. */
    Optional<Problem> rejection(HttpServerRequest request) {
        HostAndPort authority = request.authority();
        if (!strict
                || request.isSSL()
                || authority == null
                || isServed(authority.host().toLowerCase(Locale.ROOT))) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                ProblemCode.HOST_NOT_SERVED,
                "This broker accepts only local requests, and host '" + authority.host()
                        + "' is not allowed. Use localhost, or add the host to http.allowed.hosts if it is a proxy in"
                        + " front of the broker."));
    }

    private boolean isServed(String host) {
        return host.equals("localhost")
                || host.endsWith(".localhost")
                || ADDRESS.matcher(host).matches()
                || allowed.contains(host);
    }
}
