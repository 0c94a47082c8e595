package io.millrace.metadata.service;

import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.DelegationTokenConfig;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.security.TokenDecisions;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.security.access.Caller;
import io.millrace.security.delegation.DelegationToken;
import io.millrace.security.delegation.TokenSecrets;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Manages delegation tokens. Stateless and thread-safe. */
public final class TokenService {
    private static final int ID_BYTES = 16;

    private final MetadataCommands metadata;
    private final ClusterView cluster;
    private final DelegationTokenConfig config;
    private final Clock clock;
    private final Optional<TokenSecrets> secrets;
    private final SecureRandom random = new SecureRandom();

    /**
     * Creates the service.
     *
     * @param secrets the token secrets; empty if no key is configured, which disables tokens
     */
    public TokenService(
            MetadataCommands metadata,
            ClusterView cluster,
            DelegationTokenConfig config,
            Optional<TokenSecrets> secrets,
            Clock clock) {
        this.metadata = metadata;
        this.cluster = cluster;
        this.config = config;
        this.secrets = secrets;
        this.clock = clock;
    }

    /** Returns whether delegation tokens are enabled. */
    public boolean isEnabled() {
        return secrets.isPresent();
    }

    private static <T> Future<Outcome<T>> disabledError() {
        return Future.succeededFuture(Outcome.refused(
                Reason.TOKENS_DISABLED,
                "Delegation tokens are disabled because delegation.token.secret.key is not set."));
    }

    /** Returns the secret that a client needs, with the token ID, to authenticate. */
    public byte[] secretOf(DelegationToken token) {
        return secrets.orElseThrow().of(token.id());
    }

    /** Returns all currently valid tokens. */
    public List<DelegationToken> validTokens() {
        long nowMs = clock.nowMs();
        return cluster.image().security().tokens().byId().values().stream()
                .filter(token -> !token.isExpired(nowMs))
                .toList();
    }

    /**
     * Creates a token.
     *
     * @param lifetimeMs how long it can be renewed; 0 or less for the broker's maximum
     */
    public Future<Outcome<DelegationToken>> create(
            String owner, Caller requester, List<String> renewers, long lifetimeMs) {
        if (!isEnabled()) {
            return disabledError();
        }
        long nowMs = clock.nowMs();
        long maxMs = nowMs + atMost(config.maxLifetimeMs(), lifetimeMs);
        long expiryMs = Math.min(maxMs, nowMs + config.expiryTimeMs());
        boolean recordsGroups = owner.equals(requester.principal());
        Optional<Set<String>> groups = recordsGroups ? Optional.of(requester.groups()) : Optional.empty();
        DelegationToken token =
                new DelegationToken(newId(), owner, requester.principal(), renewers, nowMs, maxMs, expiryMs, groups);
        return metadata.submit(state -> TokenDecisions.create(state, token)).map(Outcome::flatten);
    }

    /** Returns an ID that cannot be mistaken for a command-line option. */
    private String newId() {
        byte[] bytes = new byte[ID_BYTES];
        String id;
        do {
            random.nextBytes(bytes);
            id = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        } while (id.startsWith("-"));
        return id;
    }

    /**
     * Renews a token and returns its new expiry time.
     *
     * @param periodMs measured from now; 0 or less for the broker's maximum
     */
    public Future<Outcome<Long>> renew(byte[] secret, String principal, long periodMs) {
        long untilMs = clock.nowMs() + atMost(config.expiryTimeMs(), periodMs);
        return changeExpiry(secret, principal, Optional.of(untilMs));
    }

    /**
     * Changes a token's expiry time and returns the new one.
     *
     * @param periodMs measured from now; negative to expire it immediately
     */
    public Future<Outcome<Long>> expire(byte[] secret, String principal, long periodMs) {
        long nowMs = clock.nowMs();
        long untilMs = periodMs > Long.MAX_VALUE - nowMs ? Long.MAX_VALUE : nowMs + periodMs;
        return changeExpiry(secret, principal, periodMs < 0 ? Optional.empty() : Optional.of(untilMs));
    }

    private Future<Outcome<Long>> changeExpiry(byte[] secret, String principal, Optional<Long> untilMs) {
        if (!isEnabled()) {
            return disabledError();
        }
        String id = secrets.orElseThrow()
                .find(cluster.image().security().tokens(), secret)
                .map(DelegationToken::id)
                .orElse("");
        return metadata.submit(state -> TokenDecisions.changeExpiry(state, id, principal, untilMs, clock.nowMs()))
                .map(Outcome::flatten);
    }

    private static long atMost(long mostMs, long wantedMs) {
        return wantedMs > 0 ? Math.min(mostMs, wantedMs) : mostMs;
    }
}
