package io.millrace.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Secret;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.security.login.OidcSessions;
import io.millrace.security.login.SessionTokens;
import io.millrace.security.login.VerifiedPassword;
import io.millrace.security.token.LoginAttempt;
import io.millrace.security.token.TokenOwner;
import io.vertx.core.Future;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Manages the browser session cookie. Scripts cannot read it, and browsers send it only with same-site requests.
 * Thread-safe because it has no state of its own.
 */
final class BrowserSessions {
    private static final String NAME = "millrace-";
    /** Browsers accept a cookie with this prefix only over TLS and only from the host itself. */
    private static final String OF_THIS_HOST = "__Host-";

    /** The name suffix of the cookie that tracks a login in progress at an identity provider. */
    private static final String ATTEMPT = "-login";

    private static final int ATTEMPT_SECONDS = 900;
    private static final Pattern ATTEMPT_FORM =
            Pattern.compile("([\\w-]{43})\\.((?:[\\w-]{4}){0,750}(?:[\\w-]{2,3})?)");

    private final SessionTokens tokens;
    /** Sessions of users authenticated by an identity provider; empty if there is none. */
    private final Optional<OidcSessions> oidcSessions;

    private final SessionRevoker revoker;

    BrowserSessions(SessionTokens tokens, Optional<OidcSessions> oidcSessions, SessionRevoker revoker) {
        this.revoker = revoker;
        this.tokens = tokens;
        this.oidcSessions = oidcSessions;
    }

    /**
     * A login that a browser has started at an identity provider.
     *
     * @param returnUrl the page to return to afterward
     */
    record PendingLogin(LoginAttempt attempt, String returnUrl) {}

    /** Returns the logged-in user, or empty if the request has no valid session cookie. */
    Optional<AuthenticatedUser> authenticatedUser(HttpServerRequest request) {
        return cookie(name(request), request)
                .flatMap(token -> tokens.session(token)
                        .map(session -> AuthenticatedUser.of(
                                session.password(), () -> tokens.session(token).isPresent()))
                        .or(() -> oidcSession(token)
                                .map(guest -> new AuthenticatedUser(
                                        guest.name(),
                                        guest.groups(),
                                        () -> oidcSessions.orElseThrow().isValid(guest)))));
    }

    /** Ends the request's session, and its user's older sessions, on every broker. */
    Future<Void> end(HttpServerRequest request) {
        Optional<Secret> token = cookie(name(request), request);
        set(request, "", 0);
        return token.flatMap(tokens::session)
                .map(session -> revoker.revoke(session.owner(), session.expiryMs(), tokens.nowMs()))
                .or(() -> token.flatMap(this::oidcSession)
                        .map(guest -> revoker.revoke(guest.owner(), guest.expiryMs(), tokens.nowMs())))
                .orElseGet(Future::succeededFuture);
    }

    private Optional<OidcSessions.OidcUser> oidcSession(Secret token) {
        return oidcSessions.flatMap(known -> known.sessionUser(token));
    }

    private static Optional<Secret> cookie(String name, HttpServerRequest request) {
        return Optional.ofNullable(request.getCookie(name)).map(cookie -> Secret.of(cookie.getValue()));
    }

    /**
     * Returns why a request with a cookie is rejected. Browsers treat pages on other ports of this host as same-site.
     * Links are allowed from anywhere, because only the user sees the result.
     */
    static Optional<Problem> rejection(HttpServerRequest request) {
        boolean isLink =
                request.method().equals(HttpMethod.GET) && "navigate".equals(request.getHeader("Sec-Fetch-Mode"));
        return isLink
                ? Optional.empty()
                : CrossSiteGuard.originRejection(request)
                        .map(foreign -> new Problem(
                                ProblemCode.CROSS_SITE, "Cross-site requests cannot use a console session."));
    }

    /** Starts a session. Returns false if the password is no longer valid. */
    boolean begin(HttpServerRequest request, VerifiedPassword password) {
        Optional<Secret> token = tokens.issue(password);
        token.ifPresent(issued -> set(request, issued.reveal(), SessionTokens.LIFETIME.toSeconds()));
        return token.isPresent();
    }

    /**
     * Starts a session for a user authenticated by an identity provider. Returns false if the groups do not fit in a
     * cookie.
     *
     * @param sessionMs the session lifetime, or 0 for that of the token
     */
    boolean begin(HttpServerRequest request, TokenOwner owner, long sessionMs) {
        OidcSessions known = oidcSessions.orElseThrow();
        OidcSessions.OidcUser guest = known.sessionUser(owner.name(), owner.groups(), owner.expiryMs(), sessionMs);
        Optional<Secret> token = known.issue(guest);
        token.ifPresent(issued -> set(request, issued.reveal(), known.remainingSeconds(guest)));
        return token.isPresent();
    }

    /** Stores a pending identity provider login in a cookie. */
    void attempt(HttpServerRequest request, LoginAttempt attempt, String to) {
        String kept = attempt.seed().reveal() + "."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(to.getBytes(UTF_8));
        // SameSite=Strict cookies are not sent on the redirect back from the identity provider.
        request.response()
                .addCookie(cookie(request, name(request) + ATTEMPT, kept, ATTEMPT_SECONDS)
                        .setSameSite(CookieSameSite.LAX));
    }

    /** Returns the browser's pending login, which can be used only once. */
    Optional<PendingLogin> attempt(HttpServerRequest request) {
        Optional<Secret> kept = cookie(name(request) + ATTEMPT, request);
        kept.ifPresent(found -> request.response().addCookie(cookie(request, name(request) + ATTEMPT, "", 0)));
        return kept.map(found -> ATTEMPT_FORM.matcher(found.reveal()))
                .filter(Matcher::matches)
                .map(parts -> new PendingLogin(
                        new LoginAttempt(Secret.of(parts.group(1))),
                        new String(Base64.getUrlDecoder().decode(parts.group(2)), UTF_8)));
    }

    private void set(HttpServerRequest request, String value, long lifetimeSeconds) {
        request.response().addCookie(cookie(request, name(request), value, lifetimeSeconds));
    }

    private static Cookie cookie(HttpServerRequest request, String name, String value, long lifetimeSeconds) {
        return Cookie.cookie(name, value)
                .setPath("/")
                .setHttpOnly(true)
                .setSecure(request.isSSL())
                .setSameSite(CookieSameSite.STRICT)
                .setMaxAge(lifetimeSeconds);
    }

    private String name(HttpServerRequest request) {
        return (request.isSSL() ? OF_THIS_HOST : "") + NAME + tokens.clusterTag();
    }
}
