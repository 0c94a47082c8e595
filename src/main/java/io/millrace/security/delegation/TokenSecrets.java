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
 * The secrets that belong to tokens, worked out from a key that all nodes have, as Kafka does: the metadata holds none. Thread-safe
 * because what is remembered is in concurrent maps; secrets of tokens that are gone are forgotten.
 */
public final class TokenSecrets {
    private static final String ALGORITHM = "HmacSHA512";
    private static final int SALT_BYTES = 16;
    /** How many more secrets than tokens are remembered before those of old ones are looked for. */
    private static final int SPARE = 1_000;

    private final Secret key;
    private final Map<String, byte[]> secrets = new ConcurrentHashMap<>();
    private final Map<Login, ScramCredential> credentials = new ConcurrentHashMap<>();

    private record Login(String tokenId, ScramMechanism mechanism) {}

    private TokenSecrets(Secret key) {
        this.key = key;
    }

    /**
     * Secrets of one cluster; empty where there is no key, and so no tokens.
     *
     * @param key {@code delegation.token.secret.key}, the same on all nodes
     */
    public static Optional<TokenSecrets> of(Secret key) {
        return key.isEmpty() ? Optional.empty() : Optional.of(new TokenSecrets(key));
    }

    /** The secret of a token. */
    public byte[] of(String tokenId) {
        return secrets.computeIfAbsent(tokenId, this::mac).clone();
    }

    /** The token that a secret belongs to, whether it has expired or not. */
    public Optional<DelegationToken> find(DelegationTokens tokens, byte[] secret) {
        forgetOld(tokens);
        return tokens.byId().values().stream()
                .filter(token -> MessageDigest.isEqual(secrets.computeIfAbsent(token.id(), this::mac), secret))
                .findFirst();
    }

    /** What a login with a token is checked against: its secret, in base64, is the password. Takes milliseconds the first time. */
    ScramCredential credential(DelegationTokens tokens, String tokenId, ScramMechanism mechanism) {
        forgetOld(tokens);
        return credentials.computeIfAbsent(new Login(tokenId, mechanism), login -> {
            Secret password = Secret.of(Base64.getEncoder().encodeToString(of(tokenId)));
            byte[] salt = Arrays.copyOf(mac("salt of " + tokenId + " for " + mechanism), SALT_BYTES);
            return ScramCredential.of(mechanism, password, salt, ScramCredential.MIN_ROUNDS);
        });
    }

    private void forgetOld(DelegationTokens tokens) {
        if (secrets.size() > tokens.byId().size() + SPARE) {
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
