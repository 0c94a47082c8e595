package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import java.security.MessageDigest;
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
    private final Map<ScramCredential, CacheEntry> cache = new ConcurrentHashMap<>();

    /** A cached successful verification. */
    private record CacheEntry(Secret passwordMac, long untilNanos) {}

    public PasswordCheck(UserDirectory users, Clock clock) {
        this.users = users;
        this.clock = clock;
        new SecureRandom().nextBytes(key);
    }

    /** Returns empty unless the password is valid for the user. May take milliseconds. */
    public Optional<VerifiedPassword> verify(String user, Secret password) {
        if (users.password(user).filter(password::equals).isPresent()) {
            return Optional.of(new VerifiedPassword(user, Optional.empty()));
        }
        return verifyFromCache(user, password).or(() -> hash(user, password));
    }

    /** Returns empty unless the password is known to be valid without hashing. Safe on an event loop. */
    public Optional<VerifiedPassword> verifyFromCache(String user, Secret password) {
        return users.plainCredentials(user).stream()
                .filter(credential -> isCached(password, credential))
                .findFirst()
                .map(credential -> new VerifiedPassword(user, credential));
    }

    /** Returns whether a password has been neither changed nor deleted since it was verified, nor has expired. */
    public boolean isStillValid(VerifiedPassword verified) {
        return verified.credential()
                .map(credential -> users.plainCredentials(verified.user()).contains(credential))
                .orElse(true);
    }

    /** Hashes once for a user with no, one or two passwords, so that the time does not reveal which it is. */
    private Optional<VerifiedPassword> hash(String user, Secret password) {
        List<ScramCredential> valid = users.plainCredentials(user);
        if (valid.isEmpty()) {
            users.decoyCredential(user).matches(password);
            return Optional.empty();
        }
        ScramCredential derived = null;
        for (ScramCredential credential : valid) {
            if (derived == null || !derived.hasSaltOf(credential)) {
                derived = ScramCredential.of(
                        credential.mechanism(), password, credential.salt(), credential.iterations());
            }
            if (MessageDigest.isEqual(derived.storedKey(), credential.storedKey())) {
                remember(password, credential);
                return Optional.of(new VerifiedPassword(user, credential));
            }
        }
        return Optional.empty();
    }

    private boolean isCached(Secret password, ScramCredential credential) {
        CacheEntry before = cache.get(credential);
        return before != null
                && before.untilNanos() - clock.nowNanos() > 0
                && before.passwordMac().equals(passwordMac(password));
    }

    private void remember(Secret password, ScramCredential credential) {
        long nowNanos = clock.nowNanos();
        cache.values().removeIf(entry -> entry.untilNanos() - nowNanos <= 0); // Cheap next to the hashing.
        if (cache.size() >= MAX_CACHED) {
            cache.clear();
        }
        cache.put(credential, new CacheEntry(passwordMac(password), nowNanos + CACHE_TTL_NANOS));
    }

    int cachedCount() {
        return cache.size();
    }

    private Secret passwordMac(Secret password) {
        byte[] code = ScramMechanism.SHA_256.mac(key, password.reveal().getBytes(UTF_8));
        return Secret.of(HexFormat.of().formatHex(code));
    }
}
