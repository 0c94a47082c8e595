package io.millrace.http.user;

import io.millrace.http.ApiRequest;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import java.util.Optional;
import java.util.Set;

/** Checks whether a request's connection is safe for secrets. Stateless. */
public final class SecureTransportCheck {
    private static final Set<String> LOOPBACK_HOSTS = Set.of("::1", "0:0:0:0:0:0:0:1");

    private SecureTransportCheck() {}

    /**
     * Returns why a password must not be sent over the request's connection, or empty if it is safe from eavesdropping.
     */
    public static Optional<Problem> rejection(ApiRequest request) {
        String host = request.header("client");
        boolean isOwnMachine = host.startsWith("127.") || LOOPBACK_HOSTS.contains(host);
        return isOwnMachine || request.header("scheme").equals("https")
                ? Optional.empty()
                : Optional.of(new Problem(
                        ProblemCode.NOT_PRIVATE,
                        "Passwords can only be set over HTTPS or from the broker's own host, because this connection"
                                + " is not encrypted. Set http.tls=true to enable HTTPS."));
    }
}
