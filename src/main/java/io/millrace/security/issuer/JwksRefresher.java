package io.millrace.security.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Clock;
import io.millrace.common.FileErrorMessages;
import io.millrace.common.SocketErrorMessages;
import io.millrace.security.token.IdentityProviderConfig;
import io.millrace.security.token.JwksRefreshSchedule;
import io.millrace.security.token.KeySet;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refreshes an identity provider's JWKS periodically and keeps the last keys while the provider is unreachable.
 * Thread-safe: the in-flight state is confined to one context.
 */
final class JwksRefresher {
    private static final Logger log = LoggerFactory.getLogger(JwksRefresher.class);

    /** How long authentication waits for a key that may be new. */
    private static final long PATIENCE_MS = 5_000;

    private final Vertx vertx;
    private final IdentityProviderClient client;
    private final Context home;
    private final IdentityProviderConfig settings;
    private final Clock clock;
    private final JwksRefreshSchedule plan;
    /** The callers waiting for the next refresh. */
    private final Set<Promise<Void>> waiting = new HashSet<>();

    private volatile KeySet keys = KeySet.NONE;
    private volatile String trouble = "the first fetch has not completed yet";
    private boolean underWay;
    private boolean stopped;
    private long timer = -1;

    JwksRefresher(Vertx vertx, IdentityProviderClient client, IdentityProviderConfig settings, Clock clock) {
        this.vertx = vertx;
        this.client = client;
        this.settings = settings;
        this.clock = clock;
        this.plan = new JwksRefreshSchedule(
                settings.refreshMs(), settings.retryMs(), settings.maxRetryMs(), clock.nowNanos());
        this.home = vertx.getOrCreateContext();
    }

    void start() {
        home.runOnContext(begin -> schedule());
    }

    void stop() {
        home.runOnContext(end -> {
            stopped = true;
            vertx.cancelTimer(timer);
        });
    }

    IdentityProviderClient client() {
        return client;
    }

    KeySet keys() {
        return keys;
    }

    /** See {@link IdentityProvider#trouble}. */
    Optional<String> trouble() {
        return trouble.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Cannot fetch the identity provider's JWKS from " + settings.keys() + ": " + trouble + ". "
                                + (keys.isEmpty()
                                        ? "Token authentication is unavailable."
                                        : "The previously fetched keys remain valid."));
    }

    private void schedule() {
        vertx.cancelTimer(timer);
        if (!underWay && !stopped) {
            timer = vertx.setTimer(Math.max(1, plan.waitMs(clock.nowNanos())), due -> fetch());
        }
    }

    private void fetch() {
        underWay = true;
        plan.began(clock.nowNanos());
        Future.succeededFuture()
                .compose(begin -> read())
                .compose(text -> home.executeBlocking(() -> KeySet.parse(text), false))
                .onComplete(this::settle, this::fail);
    }

    private Future<String> read() {
        return settings.isFile()
                ? home.executeBlocking(() -> Files.readString(Path.of(settings.keys())), false)
                : client.get(settings.keys()).map(answer -> answer.toString(UTF_8));
    }

    private void settle(KeySet told) {
        keys = told;
        if (!trouble.isEmpty()) {
            log.info("Fetched the identity provider's JWKS from {}", settings.keys());
            trouble = "";
        }
        underWay = false;
        plan.succeeded(clock.nowNanos());
        Set.copyOf(waiting).forEach(Promise::tryComplete);
        schedule();
    }

    private void fail(Throwable cause) {
        String reason = cause instanceof IOException failed && settings.isFile()
                ? FileErrorMessages.of(failed)
                : SocketErrorMessages.of(cause);
        if (!reason.equals(trouble) && !stopped) {
            trouble = reason;
            log.warn("{}", trouble().orElseThrow());
        }
        underWay = false;
        plan.failed(clock.nowNanos());
        schedule();
    }

    /** See {@link IdentityProvider#news}. */
    Future<Void> news() {
        Promise<Void> told = Promise.promise();
        home.runOnContext(ask -> {
            plan.want(clock.nowNanos());
            schedule();
            if (!underWay && plan.waitMs(clock.nowNanos()) > PATIENCE_MS) {
                told.complete();
                return;
            }
            waiting.add(told);
            long patience = vertx.setTimer(PATIENCE_MS, over -> told.tryComplete());
            told.future().onComplete(done -> {
                vertx.cancelTimer(patience);
                waiting.remove(told);
            });
        });
        return told.future();
    }
}
