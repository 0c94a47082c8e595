package io.millrace.http.server;

import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.Optional;

/** Rejects requests with an unparsable target before the router treats them as an internal error. Stateless. */
final class TargetGuard {
    private TargetGuard() {}

    /** Returns the error in a request's target, or empty if it is valid. */
    static Optional<Problem> rejection(HttpServerRequest request) {
        if (request.authority() == null && !isHealthCheckWithoutHost(request)) {
            return invalidTarget("The request has no Host header. Only a health check over HTTP/1.0 can omit it.");
        }
        String path = request.path();
        if (path == null || !path.startsWith("/")) {
            return invalidTarget(
                    "The request target '" + request.uri() + "' is not a path. It must start with a slash.");
        }
        return hasBrokenEscape(request.uri())
                ? invalidTarget(
                        "The URI " + request.uri()
                                + " contains a '%' that is not followed by two hexadecimal digits. Encode a percent sign as %25.")
                : Optional.empty();
    }

    /** That is what HAProxy sends by default. */
    private static boolean isHealthCheckWithoutHost(HttpServerRequest request) {
        return request.version() == HttpVersion.HTTP_1_0 && HealthRoutes.serves(request.uri());
    }

    private static Optional<Problem> invalidTarget(String detail) {
        return Optional.of(new Problem(ProblemCode.BAD_REQUEST, detail));
    }

    private static boolean hasBrokenEscape(String uri) {
        for (int at = uri.indexOf('%'); at >= 0; at = uri.indexOf('%', at + 1)) {
            if (at + 2 >= uri.length() || !isHex(uri.charAt(at + 1)) || !isHex(uri.charAt(at + 2))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isHex(char character) {
        return Character.digit(character, 16) >= 0 && character < 128;
    }
}
