package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Verifies user names and passwords for SASL/PLAIN and HTTP Basic. Thread-safe. Hashing takes milliseconds, so a
 * correct password is cached for five minutes, provided that the user's credential does not change. The cache holds a
 * MAC under a per-process key, never the password itself.
 */
public final class PasswordCheck {
    private static final long CACHE_TTL_NANOS = Duration.ofMinutes(5).toNanos();
    private static final int MAX_CACHED = 10_000;

    private final UserDirectory users;
    private final Clock clock;
    private final byte[] key = new byte[32];
    private final Map<String, CacheEntry> cache = new ConcurrentHashMap<>();

    /** A cached successful verification. */
    private record CacheEntry(Secret passwordMac, ScramCredential credential, long untilNanos) {}

    public PasswordCheck(UserDirectory users, Clock clock) {
        this.users = users;
        this.clock = clock;
        new SecureRandom().nextBytes(key);
    }

    /** Returns whether the password is correct for the user. May take milliseconds. */
    public boolean verify(String user, Secret password) {
        Optional<Secret> known = users.password(user);
        if (known.isPresent() && known.get().equals(password)) {
            return true;
        }
        Optional<ScramCredential> credential =
                users.credential(user, ScramMechanism.SHA_512).or(() -> users.credential(user, ScramMechanism.SHA_256));
        if (credential.isEmpty()) {
            // Do the same work as for an existing user, to prevent a timing attack.
            users.decoyCredential(user).matches(password);
            return false;
        }
        return isCached(user, password, credential.get()) || matches(user, password, credential.get());
    }

    /** Returns whether {@link #verify} can decide without hashing. Safe on any thread, including an event loop. */
    public boolean canVerifyFast(String user, Secret password) {
        Optional<ScramCredential> credential =
                users.credential(user, ScramMechanism.SHA_512).or(() -> users.credential(user, ScramMechanism.SHA_256));
        return credential.isPresent() && isCached(user, password, credential.get());
    }

    /**
     * Returns the credential on which a user's authentication is based. If it changes, the authentication is no longer
     * valid.
     */
    public Object credentialOf(String user) {
        return List.of(
                users.password(user),
                users.credential(user, ScramMechanism.SHA_512),
                users.credential(user, ScramMechanism.SHA_256));
    }

    private boolean isCached(String user, Secret password, ScramCredential credential) {
        CacheEntry before = cache.get(user);
        return before != null
                && before.untilNanos() - clock.nowNanos() > 0
                && before.credential().equals(credential)
                && before.passwordMac().equals(passwordMac(password));
    }

    private boolean matches(String user, Secret password, ScramCredential credential) {
        if (!credential.matches(password)) {
            return false;
        }
        long nowNanos = clock.nowNanos();
        cache.values().removeIf(entry -> entry.untilNanos() - nowNanos <= 0); // Cheap next to the hashing.
        if (cache.size() >= MAX_CACHED) {
            cache.clear();
        }
        cache.put(user, new CacheEntry(passwordMac(password), credential, nowNanos + CACHE_TTL_NANOS));
        return true;
    }

    int cachedCount() {
        return cache.size();
    }

    private Secret passwordMac(Secret password) {
        byte[] code = ScramMechanism.SHA_256.mac(key, password.reveal().getBytes(UTF_8));
        return Secret.of(HexFormat.of().formatHex(code));
    }
}
