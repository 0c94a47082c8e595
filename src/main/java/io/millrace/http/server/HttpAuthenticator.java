package io.millrace.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Secret;
import io.millrace.http.ApiReply;
import io.millrace.http.ErrorFormat;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.audit.HttpAudit;
import io.millrace.security.access.Caller;
import io.millrace.security.login.PasswordLogin;
import io.millrace.security.login.VerifiedPassword;
import io.millrace.security.token.TokenValidationResult;
import io.millrace.security.transport.TlsPort;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates requests by password (RFC 7617), bearer token (RFC 6750), client certificate or console session cookie.
 * Unauthenticated browser users are redirected to the login page. Used by the event loops of one instance.
 */
final class HttpAuthenticator implements Handler<RoutingContext> {
    /** The routing context key of the request's {@link Caller}. */
    static final String CALLER = "caller";
    /** The routing context key of a {@code Supplier<Optional<String>>} of the reason why the authentication has ended. */
    static final String VALIDITY_ERROR = "validity error";

    static final String CHALLENGE = "WWW-Authenticate";
    static final String INVALID_TOKEN = "Bearer realm=\"millrace\", error=\"invalid_token\"";

    private static final String BASIC = "basic ";
    private static final String BEARER = "bearer ";
    private static final String PAGE = "/console/login";
    private static final String FILES = "/console/assets/";

    private static final int SEE_OTHER = 303;

    private final HttpAuthMechanisms mechanisms;
    private final HttpPasswordVerifier passwords;
    private final Optional<HttpTokenVerifier> tokens;
    private final BrowserSessions sessions;
    private final Optional<TlsPort> tls;
    private final Set<String> open;
    private final HttpAudit audit;

    /** @param open the paths that require no authentication */
    HttpAuthenticator(
            HttpAuthMechanisms mechanisms,
            HttpPasswordVerifier passwords,
            Optional<HttpTokenVerifier> tokens,
            BrowserSessions sessions,
            Optional<TlsPort> tls,
            Set<String> open,
            HttpAudit audit) {
        this.audit = audit;
        this.mechanisms = mechanisms;
        this.passwords = passwords;
        this.tokens = tokens;
        this.sessions = sessions;
        this.tls = tls;
        this.open = Set.copyOf(open);
    }

    /** The username and password of a request. */
    private record Credentials(String user, Secret password) {}

    @Override
    public void handle(RoutingContext context) {
        HttpServerRequest request = context.request();
        if (context.get(ApiTokenAuthenticator.TOKEN) != null) {
            context.next();
            return;
        }
        Optional<Secret> bearer = bearerToken(request);
        if (bearer.isPresent() && tokens.isPresent()) {
            check(context, tokens.get(), bearer.get());
            return;
        }
        if (CorsPolicy.hasAllowed(request)) {
            // A browser adds cookies, certificates and saved passwords by itself, for any page.
            reject(
                    context,
                    unauthenticated(
                            "A page on another origin must send a token in the header 'Authorization: Bearer'. Create one with: millrace token create"));
            return;
        }
        Optional<Credentials> given = credentials(request.getHeader("Authorization"));
        if (given.isPresent()) {
            check(context, given.get());
            return;
        }
        Optional<String> owner = certificate(request);
        Optional<AuthenticatedUser> user =
                owner.map(HttpAuthenticator::byCertificate).or(() -> sessions.authenticatedUser(request));
        Optional<Problem> foreign =
                owner.isEmpty() && user.isPresent() ? BrowserSessions.rejection(request) : Optional.empty();
        if (foreign.isPresent()) {
            reject(context, foreign.get());
        } else if (user.isPresent()) {
            admit(context, user.get(), owner.isPresent() ? "TLS" : "console");
        } else if (isOpen(request)) {
            context.next();
        } else if (isBrowserNavigation(request)) {
            redirectToLogin(request);
        } else {
            reject(
                    context,
                    unauthenticated(isCatalogRequest(request) ? catalogAuthHint() : apiClientAuthHint(request)));
        }
    }

    private String apiClientAuthHint(HttpServerRequest request) {
        return "Authenticate with "
                + (request.path().startsWith("/api/v1/") ? "an API token (millrace token create) or " : "")
                + "a username and password (curl -u name:password)"
                + (tokens.isPresent()
                        ? ", or with a token from the identity provider (curl --oauth2-bearer TOKEN)."
                        : ".");
    }

    private String catalogAuthHint() {
        return "Configure credentials in the catalog client: set header.Authorization=Basic followed by the"
                + " Base64 encoding of name:password"
                + (tokens.isPresent() ? ", or set token= to a token from the identity provider." : ".");
    }

    private static boolean isCatalogRequest(HttpServerRequest request) {
        return ErrorFormat.ofPath(request.path()).equals(Optional.of(ErrorFormat.ICEBERG));
    }

    private boolean isOpen(HttpServerRequest request) {
        String path = request.path();
        if (ErrorFormat.ofPath(path).equals(Optional.of(ErrorFormat.STORE))) {
            return true; // Requests for table files are signed with their own access key, and the others are read-only.
        }
        boolean reads =
                request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        return reads && (path.equals(PAGE) || path.startsWith(FILES) || open.contains(path));
    }

    /** Returns whether the request is a browser navigation. */
    private static boolean isBrowserNavigation(HttpServerRequest request) {
        String accept = request.getHeader("Accept");
        return request.method().equals(HttpMethod.GET) && accept != null && accept.contains("text/html");
    }

    private static void redirectToLogin(HttpServerRequest request) {
        request.response()
                .setStatusCode(SEE_OTHER)
                .putHeader(
                        "Location",
                        NormalizedRequest.relativeRoot(request) + PAGE.substring(1) + "?to="
                                + URLEncoder.encode(request.uri(), UTF_8))
                .putHeader("Cache-Control", "no-store")
                .end();
    }

    private void check(RoutingContext context, Credentials given) {
        HttpServerRequest request = context.request();
        request.pause();
        passwords
                .verify(request.remoteAddress().hostAddress(), given.user(), given.password())
                .onComplete(outcome -> {
                    Optional<VerifiedPassword> verified = outcome.succeeded() ? outcome.result() : Optional.empty();
                    audit.recordAuthentication(request, given.user(), "PASSWORD", verified.isPresent());
                    if (verified.isPresent()) {
                        request.resume();
                        admit(context, byPassword(verified.get()), "HTTP Basic");
                    } else {
                        reject(context, unauthenticated("Invalid username or password."));
                    }
                });
    }

    private void check(RoutingContext context, HttpTokenVerifier guard, Secret token) {
        HttpServerRequest request = context.request();
        request.pause();
        guard.validate(request.remoteAddress().hostAddress(), token).onComplete(found -> {
            if (found.result() instanceof TokenValidationResult.Accepted accepted) {
                audit.recordAuthentication(request, accepted.owner().name(), "OAUTHBEARER", "");
                request.resume();
                admit(context, guard.authenticatedUser(accepted.owner()), "OAUTHBEARER");
            } else {
                boolean isJudged = found.result() instanceof TokenValidationResult.Rejected;
                TokenValidationResult.Rejected refused = isJudged
                        ? (TokenValidationResult.Rejected) found.result()
                        : new TokenValidationResult.Rejected("", String.valueOf(found.cause()));
                audit.recordAuthentication(request, refused.user(), "OAUTHBEARER", refused.reason());
                request.response().putHeader(CHALLENGE, INVALID_TOKEN);
                reject(
                        context,
                        unauthenticated("The token is invalid or has expired. See the broker log for details."));
            }
        });
    }

    private AuthenticatedUser byPassword(VerifiedPassword password) {
        return AuthenticatedUser.of(password, () -> mechanisms.passwords().isStillValid(password));
    }

    private static AuthenticatedUser byCertificate(String user) {
        return new AuthenticatedUser(user, Set.of(), Optional.empty(), Optional.empty());
    }

    private void admit(RoutingContext context, AuthenticatedUser user, String mechanism) {
        HttpServerRequest request = context.request();
        String host = request.remoteAddress().hostAddress();
        Optional<PasswordLogin> login = user.credential()
                .map(used -> new PasswordLogin(
                        user.user(),
                        used,
                        UserAgent.parse(request.getHeader("User-Agent")).name(),
                        host,
                        mechanism));
        login.ifPresent(mechanisms.logins()::add);
        context.put(CALLER, new Caller("User:" + user.user(), host, user.groups()));
        user.stillValid()
                .ifPresent(isValid -> context.put(VALIDITY_ERROR, validityError(() -> {
                    login.ifPresent(mechanisms.logins()::add); // A stream keeps using its password.
                    return isValid.getAsBoolean();
                })));
        context.next();
    }

    private static Supplier<Optional<String>> validityError(BooleanSupplier isValid) {
        return () -> isValid.getAsBoolean()
                ? Optional.empty()
                : Optional.of(
                        "The session has expired or ended, or the user's password has changed since the request started.");
    }

    static Optional<Secret> bearerToken(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader("Authorization"))
                .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(header -> Secret.of(header.substring(BEARER.length()).trim()));
    }

    private static Problem unauthenticated(String reason) {
        return new Problem(ProblemCode.LOGIN_NEEDED, reason);
    }

    private void reject(RoutingContext context, Problem problem) {
        HttpServerResponse response = context.response();
        boolean isAsked = response.headers().contains(CHALLENGE);
        if (problem.code() == ProblemCode.LOGIN_NEEDED && !isAsked && !isBrowser(context.request())) {
            response.headers().add(CHALLENGE, "Basic realm=\"millrace\", charset=\"UTF-8\"");
            if (tokens.isPresent()) {
                response.headers().add(CHALLENGE, "Bearer realm=\"millrace\"");
            }
        }
        ErrorFormat errorFormat = ErrorFormat.ofPath(context.request().path()).orElse(ErrorFormat.PROBLEM);
        ApiReply reply = problem.toReply(errorFormat);
        ClosingResponse.mark(response)
                .setStatusCode(reply.status())
                .putHeader("Content-Type", reply.mediaType())
                .end(reply.body());
    }

    /** A password challenge would make a browser show its own dialog over the console. */
    private static boolean isBrowser(HttpServerRequest request) {
        String program = request.getHeader("User-Agent");
        return program != null && program.startsWith("Mozilla/");
    }

    private Optional<String> certificate(HttpServerRequest request) {
        SSLSession session = request.sslSession();
        try {
            return session == null || tls.isEmpty()
                    ? Optional.empty()
                    : tls.get()
                            .principalMapping()
                            .name(session.getPeerPrincipal().getName());
        } catch (SSLPeerUnverifiedException showedNone) {
            return Optional.empty();
        }
    }

    private static Optional<Credentials> credentials(@Nullable String header) {
        if (header == null || !header.toLowerCase(Locale.ROOT).startsWith(BASIC)) {
            return Optional.empty();
        }
        try {
            String text = new String(
                    Base64.getDecoder().decode(header.substring(BASIC.length()).trim()), UTF_8);
            int colon = text.indexOf(':');
            return colon <= 0
                    ? Optional.empty()
                    : Optional.of(new Credentials(text.substring(0, colon), Secret.of(text.substring(colon + 1))));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }
}
