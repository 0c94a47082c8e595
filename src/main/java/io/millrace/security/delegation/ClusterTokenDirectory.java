package io.millrace.security.delegation;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import io.millrace.security.login.ScramMechanism;
import io.millrace.security.login.TokenDirectory;
import java.util.Optional;
import java.util.function.Supplier;

/** Exposes the cluster's delegation tokens for authentication. Thread-safe because its components are. */
public final class ClusterTokenDirectory implements TokenDirectory {
    private final TokenSecrets secrets;
    private final Supplier<DelegationTokens> cluster;
    private final Clock clock;

    private ClusterTokenDirectory(TokenSecrets secrets, Supplier<DelegationTokens> cluster, Clock clock) {
        this.secrets = secrets;
        this.cluster = cluster;
        this.clock = clock;
    }

    /**
     * Returns the token directory of a cluster. It is empty if no key is configured.
     *
     * @param key {@code delegation.token.secret.key}
     * @param cluster supplies the current tokens; called on every use
     */
    public static TokenDirectory of(Secret key, Supplier<DelegationTokens> cluster, Clock clock) {
        return TokenSecrets.of(key)
                .<TokenDirectory>map(secrets -> new ClusterTokenDirectory(secrets, cluster, clock))
                .orElse(TokenDirectory.NONE);
    }

    @Override
    public boolean isEnabled() {
        return true;
    }

    @Override
    public boolean isValid(String tokenId) {
        return cluster.get().valid(tokenId, clock.nowMs()).isPresent();
    }

    @Override
    public Optional<TokenCredential> find(String tokenId, ScramMechanism mechanism) {
        DelegationTokens tokens = cluster.get();
        long nowMs = clock.nowMs();
        return tokens.valid(tokenId, nowMs)
                .flatMap(token -> token.user()
                        .map(user -> new TokenCredential(
                                user,
                                secrets.credential(tokens, tokenId, mechanism),
                                Math.max(1, token.expiryMs() - nowMs))));
    }
}
