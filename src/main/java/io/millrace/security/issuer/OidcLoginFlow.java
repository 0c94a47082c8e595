package io.millrace.security.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import io.millrace.security.token.IdentityProviderConfig;
import io.millrace.security.token.LoginAttempt;
import io.millrace.security.token.OidcLoginConfig;
import io.millrace.security.token.TokenValidationResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Browser login at an identity provider, using the OpenID Connect authorization code flow with PKCE. Thread-safe. It
 * keeps no per-attempt state, so any broker can complete an attempt.
 */
public final class OidcLoginFlow {
    private static final long ENDPOINTS_TTL_NANOS = Duration.ofHours(1).toNanos();

    private final IdentityProvider identityProvider;
    private final OidcLoginConfig settings;
    private final Clock clock;
    private volatile @Nullable Endpoints endpoints;

    /** The provider's endpoints. */
    private record Endpoints(URI authorization, URI token, long sinceNanos) {}

    OidcLoginFlow(IdentityProvider identityProvider, OidcLoginConfig settings, Clock clock) {
        this.identityProvider = identityProvider;
        this.settings = settings;
        this.clock = clock;
    }

    /** Returns the host that prompts for the login, for display. */
    public String host() {
        return settings.authorization()
                .or(settings::discovery)
                .map(URI::getHost)
                .orElse("");
    }

    /** Returns the console's origin as browsers see it, or empty to derive it from the request. */
    public Optional<String> origin() {
        return settings.origin();
    }

    /** Returns the session lifetime; 0 means the lifetime of the token. */
    public long sessionMs() {
        return settings.sessionMs();
    }

    /**
     * Returns the URL to which the browser is redirected to log in.
     *
     * @param back the redirect URI to which the provider returns the browser
     */
    public Future<String> authorizationUrl(LoginAttempt attempt, String back) {
        Map<String, String> question = new LinkedHashMap<>();
        question.put("response_type", "code");
        question.put("client_id", settings.clientId());
        question.put("redirect_uri", back);
        question.put("scope", settings.scope());
        question.put("state", attempt.state());
        question.put("nonce", attempt.nonce());
        question.put("code_challenge", attempt.challenge());
        question.put("code_challenge_method", "S256");
        return endpoints().map(known -> {
            String page = known.authorization().toString();
            return page + (page.contains("?") ? "&" : "?") + form(question);
        });
    }

    /**
     * Exchanges the authorization code for a token and validates the token.
     *
     * @param back the same redirect URI as for {@link #authorizationUrl}
     */
    public Future<TokenValidationResult> exchangeCode(Context context, LoginAttempt attempt, String back, Secret code) {
        Map<String, String> question = new HashMap<>(Map.of(
                "grant_type",
                "authorization_code",
                "code",
                code.reveal(),
                "redirect_uri",
                back,
                "code_verifier",
                attempt.verifier().reveal()));
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/x-www-form-urlencoded"));
        if (settings.secret().isEmpty()) {
            question.put("client_id", settings.clientId());
        } else {
            String client = encoded(settings.clientId()) + ":"
                    + encoded(settings.secret().reveal());
            headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(client.getBytes(UTF_8)));
        }
        return endpoints()
                .compose(known -> identityProvider.request(
                        HttpMethod.POST, known.token(), headers, Buffer.buffer(form(question))))
                .compose(answer ->
                        identityProvider.validate(context, idToken(answer), settings.clientId(), attempt.nonce()));
    }

    private static Secret idToken(Buffer answer) {
        String token = answer.toJsonObject().getString("id_token");
        if (token == null) {
            throw new IllegalStateException(
                    "the identity provider returned no ID token; the scope must include openid");
        }
        return Secret.of(token);
    }

    private Future<Endpoints> endpoints() {
        Endpoints known = endpoints;
        if (known != null && clock.nowNanos() - known.sinceNanos() < ENDPOINTS_TTL_NANOS) {
            return Future.succeededFuture(known);
        }
        Future<JsonObject> told = settings.discovery()
                .map(address -> identityProvider
                        .request(HttpMethod.GET, address, Map.of(), Buffer.buffer())
                        .map(Buffer::toJsonObject))
                .orElseGet(() -> Future.succeededFuture(new JsonObject()));
        return told.map(document -> {
            Endpoints found = new Endpoints(
                    settings.authorization().orElseGet(() -> address(document, "authorization_endpoint")),
                    settings.token().orElseGet(() -> address(document, "token_endpoint")),
                    clock.nowNanos());
            endpoints = found;
            return found;
        });
    }

    private static URI address(JsonObject document, String name) {
        return IdentityProviderConfig.parseUrl(name + " of the identity provider", document.getString(name, ""));
    }

    private static String form(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + encoded(field.getValue()))
                .collect(Collectors.joining("&"));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
