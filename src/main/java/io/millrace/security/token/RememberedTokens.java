package io.millrace.security.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tokens that counted a moment ago: programs send the same one with each request, and a signature takes a millisecond. Keeps no token, only
 * its hash. Thread-safe. Bounded: when it is full, it forgets all.
 */
public final class RememberedTokens {
    private static final int MAX_TOKENS = 10_000;

    private final Clock clock;
    private final Map<String, Known> tokens = new ConcurrentHashMap<>();

    /** Whose token it is, by these keys. */
    private record Known(TokenOwner owner, KeySet keys) {}

    public RememberedTokens(Clock clock) {
        this.clock = clock;
    }

    /** Whose token this is; empty when it is not known to count by these keys. */
    public Optional<TokenOwner> owner(Secret token, KeySet keys) {
        Known known = tokens.get(hash(token));
        return known != null
                        && known.keys().equals(keys)
                        && clock.nowMs() < known.owner().endMs()
                ? Optional.of(known.owner())
                : Optional.empty();
    }

    public void add(Secret token, TokenOwner owner, KeySet keys) {
        if (tokens.size() >= MAX_TOKENS) {
            tokens.clear();
        }
        tokens.put(hash(token), new Known(owner, keys));
    }

    private static String hash(Secret token) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256")
                            .digest(token.reveal().getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("this JDK does not support SHA-256", impossible);
        }
    }
}
