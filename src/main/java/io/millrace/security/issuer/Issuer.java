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

/** An issuer of tokens: judges those that are shown, by the keys that it has told. Any thread may ask. */
public final class Issuer {
    private final IssuerSettings settings;
    /** Who vouches for the issuer's own certificate; empty: those whom the JDK knows. */
    private final Optional<TrustManagerFactory> trust;

    private final TokenCheck check;
    private final RememberedTokens known;
    private final Clock clock;
    private volatile @Nullable KeyFetches fetches;

    /** @throws UnusableKeysException with a sentence about the file of those who vouch for the issuer */
    Issuer(IssuerSettings settings, Clock clock) throws UnusableKeysException {
        this.settings = settings;
        this.trust = settings.trust().isEmpty()
                ? Optional.empty()
                : Optional.of(KeyStores.trustManagers(settings.trust().authorities()));
        this.clock = clock;
        this.check = new TokenCheck(settings.rules(), clock);
        this.known = new RememberedTokens(clock);
    }

    /** Begins to fetch the keys. */
    void start(Vertx vertx) {
        KeyFetches begun = new KeyFetches(vertx, new IssuerClient(vertx, trust), settings, clock);
        fetches = begun;
        begun.start();
    }

    /** Fetches no more keys. */
    void stop() {
        KeyFetches running = fetches;
        if (running != null) {
            running.stop();
        }
    }

    /** The server's side of a login with a token. */
    public LoginExchange login() {
        return new BearerExchange(check, this::keys, clock);
    }

    /** Ends when the issuer has told its keys once more, or when it is no use to wait: they may be the same as before. */
    public Future<Void> news() {
        KeyFetches running = fetches;
        return running == null ? Future.succeededFuture() : running.news();
    }

    /** Judges a token beside the event loop of a context; one with a key that is not known waits for {@link #news}. */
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

    /** Lets people log in by their browser. */
    public SignIn signIn(SignInSettings how) {
        return new SignIn(this, how, clock);
    }

    /** Asks the issuer something; a failure has a clause. */
    Future<Buffer> ask(HttpMethod method, URI address, Map<String, String> headers, Buffer body) {
        KeyFetches running = fetches;
        return running == null
                ? Future.failedFuture("the broker is still starting")
                : running.client().ask(method, address, headers, body);
    }

    /** Judges the ID token of one login of a person, who has come back with it just now. */
    Future<TokenVerdict> judge(Context context, Secret token, String clientId, String nonce) {
        TokenCheck once = new TokenCheck(settings.rules().ofLogin(clientId, nonce), clock);
        return settled(context, () -> once.of(token, keys()));
    }

    /** Whether a token that counted still does. */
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

    /** Why the issuer's keys cannot be had at the moment, as a sentence; empty when all is well. */
    public Optional<String> trouble() {
        KeyFetches running = fetches;
        return running == null ? Optional.empty() : running.trouble();
    }

    private KeySet keys() {
        KeyFetches running = fetches;
        return running == null ? KeySet.NONE : running.keys();
    }
}
