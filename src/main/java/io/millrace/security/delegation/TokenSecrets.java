package io.millrace.security.delegation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Secret;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.ScramMechanism;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives token HMACs from a key shared by all brokers, as Kafka does, so the metadata holds no secrets. Thread-safe:
 * the caches are concurrent maps. Entries of removed tokens are evicted.
 */
public final class TokenSecrets {
    private static final String ALGORITHM = "HmacSHA512";
    private static final int SALT_BYTES = 16;
    /** The number of cached HMACs allowed in excess of the token count before stale entries are evicted. */
    private static final int CACHE_SLACK = 1_000;

    private final Secret key;
    private final Map<String, byte[]> secrets = new ConcurrentHashMap<>();
    private final Map<CredentialKey, ScramCredential> credentials = new ConcurrentHashMap<>();

    private record CredentialKey(String tokenId, ScramMechanism mechanism) {}

    private TokenSecrets(Secret key) {
        this.key = key;
    }

    /**
     * Returns the instance for a cluster, or empty if no key is configured, which disables tokens.
     *
     * @param key {@code delegation.token.secret.key}, identical on all brokers
     */
    public static Optional<TokenSecrets> of(Secret key) {
        return key.isEmpty() ? Optional.empty() : Optional.of(new TokenSecrets(key));
    }

    /** Returns the HMAC of a token. */
    public byte[] of(String tokenId) {
        return secrets.computeIfAbsent(tokenId, this::mac).clone();
    }

    /** Returns the token with this HMAC, even if it has expired. */
    public Optional<DelegationToken> find(DelegationTokens tokens, byte[] secret) {
        evictStale(tokens);
        return tokens.byId().values().stream()
                .filter(token -> MessageDigest.isEqual(secrets.computeIfAbsent(token.id(), this::mac), secret))
                .findFirst();
    }

    /**
     * Returns the SCRAM credential of a token, whose password is the base64-encoded HMAC. The first call takes
     * milliseconds.
     */
    ScramCredential credential(DelegationTokens tokens, String tokenId, ScramMechanism mechanism) {
        evictStale(tokens);
        return credentials.computeIfAbsent(new CredentialKey(tokenId, mechanism), login -> {
            Secret password = Secret.of(Base64.getEncoder().encodeToString(of(tokenId)));
            byte[] salt = Arrays.copyOf(mac("salt of " + tokenId + " for " + mechanism), SALT_BYTES);
            return ScramCredential.of(mechanism, password, salt, ScramCredential.MIN_ITERATIONS);
        });
    }

    private void evictStale(DelegationTokens tokens) {
        if (secrets.size() > tokens.byId().size() + CACHE_SLACK) {
            secrets.keySet().retainAll(tokens.byId().keySet());
            credentials.keySet().removeIf(login -> !tokens.byId().containsKey(login.tokenId()));
        }
    }

    private byte[] mac(String text) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.reveal().getBytes(UTF_8), ALGORITHM));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this JDK does not support " + ALGORITHM, impossible);
        }
    }
}
