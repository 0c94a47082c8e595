package io.millrace.net;

import io.millrace.security.access.Caller;
import io.vertx.core.Context;
import java.util.Optional;

/**
 * The TLS and SASL setup of one listener. Immutable.
 *
 * @param anonymous the principal of unauthenticated clients
 */
public record Gate(Optional<TlsPort> tls, Optional<LoginPolicy> policy, String anonymous) {
    /** Plaintext, without authentication. */
    static final Gate OPEN = new Gate(Optional.empty(), Optional.empty());

    Gate(Optional<TlsPort> tls, Optional<LoginPolicy> policy) {
        this(tls, policy, Caller.ANONYMOUS);
    }

    Login login(Peer peer, Context context) {
        return policy.<Login>map(logins -> new SaslLogin(peer, tls.isPresent(), logins, context))
                .orElseGet(() -> new Login(peer, tls.isPresent(), anonymous));
    }

    boolean isOpen() {
        return tls.isEmpty() && policy.isEmpty();
    }
}
