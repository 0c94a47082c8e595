package io.millrace.security.issuer;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import io.millrace.security.keys.KeyStores;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.login.LoginExchange;
import io.millrace.security.token.BearerExchange;
import io.millrace.security.token.IssuerSettings;
import io.millrace.security.token.KeySet;
import io.millrace.security.token.RememberedTokens;
import io.millrace.security.token.SignInSettings;
import io.millrace.security.token.TokenCheck;
import io.millrace.security.token.TokenOwner;
import io.millrace.security.token.TokenVerdict;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** An identity provider. Validates tokens against the keys that the provider publishes. Thread-safe. */
public final class Issuer {
    private final IssuerSettings settings;
    /** The trust store for the provider's TLS certificate; empty for the JDK default. */
    private final Optional<TrustManagerFactory> trust;

    private final TokenCheck check;
    private final RememberedTokens known;
    private final Clock clock;
    private volatile @Nullable KeyFetches fetches;

    /**
     * Creates a provider from its config.
     *
     * @throws UnusableKeysException if the provider's trust store cannot be used
     */
    Issuer(IssuerSettings settings, Clock clock) throws UnusableKeysException {
        this.settings = settings;
        this.trust = settings.trust().isEmpty()
                ? Optional.empty()
                : Optional.of(KeyStores.trustManagers(settings.trust().authorities()));
        this.clock = clock;
        this.check = new TokenCheck(settings.rules(), clock);
        this.known = new RememberedTokens(clock);
    }

    /** Starts fetching the keys. */
    void start(Vertx vertx) {
        KeyFetches begun = new KeyFetches(vertx, new IssuerClient(vertx, trust), settings, clock);
        fetches = begun;
        begun.start();
    }

    /** Stops fetching the keys. */
    void stop() {
        KeyFetches running = fetches;
        if (running != null) {
            running.stop();
        }
    }

    /** Returns the server side of a new OAUTHBEARER exchange. */
    public LoginExchange login() {
        return new BearerExchange(check, this::keys, clock);
    }

    /** Completes when the keys have been refreshed or when waiting is pointless. The keys may be unchanged. */
    public Future<Void> news() {
        KeyFetches running = fetches;
        return running == null ? Future.succeededFuture() : running.news();
    }

    /** Validates a token off the context's event loop. If the signing key is unknown, waits for {@link #news}. */
    public Future<TokenVerdict> judge(Context context, Secret token) {
        Optional<TokenOwner> owner = known.owner(token, keys());
        if (owner.isPresent()) {
            return Future.succeededFuture(new TokenVerdict.Accepted(owner.get()));
        }
        return settled(context, () -> check(token));
    }

    private Future<TokenVerdict> settled(Context context, Callable<TokenVerdict> look) {
        return context.executeBlocking(look, false)
                .compose(verdict -> verdict instanceof TokenVerdict.UnknownKey
                        ? news().compose(told -> context.executeBlocking(look, false))
                        : Future.succeededFuture(verdict))
                .map(verdict -> verdict instanceof TokenVerdict.UnknownKey unknown ? unknown.otherwise() : verdict);
    }

    /** Returns the browser login flow for this provider. */
    public SignIn signIn(SignInSettings how) {
        return new SignIn(this, how, clock);
    }

    /** Sends a request to the provider. A failure's message is a clause that can be embedded in a sentence. */
    Future<Buffer> ask(HttpMethod method, URI address, Map<String, String> headers, Buffer body) {
        KeyFetches running = fetches;
        return running == null
                ? Future.failedFuture("the broker is still starting")
                : running.client().ask(method, address, headers, body);
    }

    /** Validates the ID token of a browser login that has just returned from the provider. */
    Future<TokenVerdict> judge(Context context, Secret token, String clientId, String nonce) {
        TokenCheck once = new TokenCheck(settings.rules().ofLogin(clientId, nonce), clock);
        return settled(context, () -> once.of(token, keys()));
    }

    /** Returns whether a previously accepted token is still valid. */
    public boolean counts(TokenOwner owner) {
        return check.counts(owner);
    }

    private TokenVerdict check(Secret token) {
        KeySet now = keys();
        TokenVerdict verdict = check.of(token, now);
        if (verdict instanceof TokenVerdict.Accepted accepted) {
            known.add(token, accepted.owner(), now);
        }
        return verdict;
    }

    /** Returns an error message if the provider's keys cannot currently be fetched, otherwise empty. */
    public Optional<String> trouble() {
        KeyFetches running = fetches;
        return running == null ? Optional.empty() : running.trouble();
    }

    private KeySet keys() {
        KeyFetches running = fetches;
        return running == null ? KeySet.NONE : running.keys();
    }
}
