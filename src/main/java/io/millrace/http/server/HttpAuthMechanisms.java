package io.millrace.http.server;

import io.millrace.common.Clock;
import io.millrace.security.issuer.IdentityProvider;
import io.millrace.security.issuer.OidcLoginFlow;
import io.millrace.security.login.ListenerUserDirectory;
import io.millrace.security.login.OidcSessions;
import io.millrace.security.login.PasswordCheck;
import io.millrace.security.login.RecentLogins;
import io.millrace.security.login.SessionTokens;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The HTTP authentication mechanisms. API clients send a password or token with each request, and the console logs in
 * once. Thread-safe because its components are.
 *
 * @param oidcSessions the sessions of users authenticated by an identity provider
 * @param identityProvider the identity provider whose tokens are accepted, if any
 * @param loginFlow the single sign-on provider, if any
 * @param secret creates the shared cluster secret if it does not exist yet
 * @param revoker revokes sessions before they expire
 * @param logins records who uses which password
 */
public record HttpAuthMechanisms(
        PasswordCheck passwords,
        SessionTokens sessions,
        OidcSessions oidcSessions,
        Optional<IdentityProvider> identityProvider,
        Optional<OidcLoginFlow> loginFlow,
        Supplier<Future<Void>> secret,
        SessionRevoker revoker,
        RecentLogins logins) {
    /**
     * Creates the mechanisms for a cluster's users.
     *
     * @param users the users from the cluster metadata and from the config
     */
    public static HttpAuthMechanisms of(
            ListenerUserDirectory users,
            Optional<IdentityProvider> identityProvider,
            SessionRevoker revoker,
            Clock clock) {
        return new HttpAuthMechanisms(
                new PasswordCheck(users, clock),
                new SessionTokens(users, clock),
                new OidcSessions(users.cluster(), clock),
                identityProvider,
                Optional.empty(),
                Future::succeededFuture,
                revoker,
                new RecentLogins(clock));
    }

    /** Returns a copy with single sign-on through an identity provider. */
    public HttpAuthMechanisms withSingleSignOn(Optional<OidcLoginFlow> way, Supplier<Future<Void>> sharing) {
        return new HttpAuthMechanisms(
                passwords, sessions, oidcSessions, identityProvider, way, sharing, revoker, logins);
    }
}
