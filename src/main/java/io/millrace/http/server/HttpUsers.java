package io.millrace.http.server;

import io.millrace.common.Clock;
import io.millrace.security.issuer.Issuer;
import io.millrace.security.issuer.SignIn;
import io.millrace.security.login.GuestSessions;
import io.millrace.security.login.KnownUsers;
import io.millrace.security.login.PasswordCheck;
import io.millrace.security.login.SessionTokens;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The HTTP authentication mechanisms. API clients send a password or token with each request, and the console logs in
 * once. Thread-safe because its components are.
 *
 * @param guests the sessions of users authenticated by an identity provider
 * @param issuer the identity provider whose tokens are accepted, if any
 * @param signIn the single sign-on provider, if any
 * @param secret creates the shared cluster secret if it does not exist yet
 * @param ending revokes sessions before they expire
 */
public record HttpUsers(
        PasswordCheck passwords,
        SessionTokens sessions,
        GuestSessions guests,
        Optional<Issuer> issuer,
        Optional<SignIn> signIn,
        Supplier<Future<Void>> secret,
        SessionEnding ending) {
    /**
     * Creates the mechanisms for a cluster's users.
     *
     * @param users the users from the cluster metadata and from the config
     */
    public static HttpUsers of(KnownUsers users, Optional<Issuer> issuer, SessionEnding ending, Clock clock) {
        return new HttpUsers(
                new PasswordCheck(users, clock),
                new SessionTokens(users, clock),
                new GuestSessions(users.cluster(), clock),
                issuer,
                Optional.empty(),
                Future::succeededFuture,
                ending);
    }

    /** Returns a copy with single sign-on through an identity provider. */
    public HttpUsers with(Optional<SignIn> way, Supplier<Future<Void>> sharing) {
        return new HttpUsers(passwords, sessions, guests, issuer, way, sharing, ending);
    }
}
