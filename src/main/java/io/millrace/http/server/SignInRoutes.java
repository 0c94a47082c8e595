package io.millrace.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Secret;
import io.millrace.common.text.SocketErrorMessages;
import io.millrace.http.audit.HttpAudit;
import io.millrace.security.issuer.OidcLoginFlow;
import io.millrace.security.token.LoginAttempt;
import io.millrace.security.token.TokenOwner;
import io.millrace.security.token.TokenValidationResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single sign-on routes: redirect from the console's login page to the identity provider, and handle the callback.
 * Failures are logged, and shown on the login page as a fixed error code. Used by the event loops of one instance.
 */
final class SignInRoutes {
    private static final Logger log = LoggerFactory.getLogger(SignInRoutes.class);
    private static final String BEGIN = "/console/login/issuer";
    private static final String CALLBACK = "/console/login/issuer/back";
    private static final String PAGE = "console/login?to=";
    private static final String HOW = "CONSOLE";
    private static final int SEE_OTHER = 303;
    /** The maximum length of the return URL stored in the cookie. */
    private static final int MAX_RETURN_URL_LENGTH = 2_000;

    private final Context context;
    private final OidcLoginFlow loginFlow;
    private final BrowserSessions sessions;
    private final Supplier<Future<Void>> secret;
    private final HttpAudit audit;

    /** @param secret creates the shared cluster secret that signs sessions, if it does not exist yet */
    SignInRoutes(
            Context context,
            OidcLoginFlow loginFlow,
            BrowserSessions sessions,
            Supplier<Future<Void>> secret,
            HttpAudit audit) {
        this.context = context;
        this.loginFlow = loginFlow;
        this.sessions = sessions;
        this.secret = secret;
        this.audit = audit;
    }

    void addTo(Router router) {
        router.route(HttpMethod.GET, BEGIN).handler(this::begin);
        router.route(HttpMethod.GET, CALLBACK).handler(this::handleCallback);
    }

    private void begin(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        LoginAttempt attempt = LoginAttempt.begin();
        String to = Optional.ofNullable(request.getParam("to"))
                .filter(wanted -> wanted.length() <= MAX_RETURN_URL_LENGTH)
                .orElse("/");
        secret.get()
                .compose(shared -> loginFlow.authorizationUrl(attempt, redirectUri(request)))
                .onSuccess(page -> {
                    sessions.attempt(request, attempt, to);
                    send(request, page);
                })
                .onFailure(failure -> fail(request, to, "away", SocketErrorMessages.describe(failure)));
    }

    private void handleCallback(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        Optional<BrowserSessions.PendingLogin> begun = sessions.attempt(request);
        String code = request.getParam("code");
        String state = request.getParam("state");
        if (begun.isEmpty() || !begun.get().attempt().state().equals(state)) {
            fail(request, "/", "late", "the login was not started in this browser, or has expired");
            return;
        }
        String to = begun.get().returnUrl();
        if (code == null) {
            fail(
                    request,
                    to,
                    "refused",
                    "the identity provider returned " + request.getParam("error") + " "
                            + request.getParam("error_description"));
            return;
        }
        loginFlow
                .exchangeCode(context, begun.get().attempt(), redirectUri(request), Secret.of(code))
                .onSuccess(verdict -> completeLogin(request, to, verdict))
                .onFailure(failure -> fail(request, to, "away", SocketErrorMessages.describe(failure)));
    }

    private void completeLogin(HttpServerRequest request, String to, TokenValidationResult verdict) {
        switch (verdict) {
            case TokenValidationResult.Rejected refused -> {
                audit.recordAuthentication(request, refused.user(), HOW, refused.reason());
                fail(request, to, "refused", "the token was rejected: " + refused.reason());
            }
            case TokenValidationResult.Accepted accepted -> startSession(request, to, accepted.owner());
            case TokenValidationResult.UnknownKey unknown -> completeLogin(request, to, unknown.fallback());
        }
    }

    private void startSession(HttpServerRequest request, String to, TokenOwner owner) {
        audit.recordAuthentication(request, owner.name(), HOW, "");
        if (sessions.begin(request, owner, loginFlow.sessionMs())) {
            send(request, NormalizedRequest.relativeRoot(request) + PAGE + encoded(to));
        } else {
            fail(
                    request,
                    to,
                    "groups",
                    "the " + owner.groups().size() + " groups of " + owner.name() + " exceed the cookie size limit");
        }
    }

    /** Returns the redirect URI for the identity provider, which is always one of this broker's pages. */
    private String redirectUri(HttpServerRequest request) {
        return loginFlow.origin().orElseGet(() -> request.scheme() + "://" + request.authority()) + CALLBACK;
    }

    private static void fail(HttpServerRequest request, String to, String word, String reason) {
        log.warn(
                "{}: login through the identity provider failed: {}",
                request.remoteAddress().hostAddress(),
                reason);
        send(request, NormalizedRequest.relativeRoot(request) + PAGE + encoded(to) + "&problem=" + word);
    }

    /** The login page continues from there, because only it can verify that a URL belongs to this site. */
    private static void send(HttpServerRequest request, String location) {
        request.response()
                .setStatusCode(SEE_OTHER)
                .putHeader("Location", location)
                .putHeader("Cache-Control", "no-store")
                .end();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
