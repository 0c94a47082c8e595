package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The browser sessions revoked by logout. A logout revokes all sessions of the same owner that expire no later than the
 * logged-out one, so one timestamp per owner is enough. An entry is needed only until that session would have expired.
 * Immutable.
 *
 * <p>An owner is a login type plus a name, because sessions from an identity provider may have a different lifetime.
 *
 * @param untilMs the cutoff by owner hash, which has a fixed length; the entry for {@link #ALL} applies to everyone
 */
public record RevokedSessions(Map<String, Long> untilMs) {
    public static final RevokedSessions NONE = new RevokedSessions(Map.of());

    private static final String ALL = "";
    private static final int MAX_OWNERS = 1_000;
    private static final int HASH_CHARS = 32;

    public RevokedSessions {
        untilMs = Map.copyOf(untilMs);
    }

    /** Returns the expiry time of the owner's latest revoked session. A valid session expires later. */
    public long revokedUntilMs(String owner) {
        return Math.max(untilMs.getOrDefault(ALL, 0L), untilMs.getOrDefault(ownerHash(owner), 0L));
    }

    /**
     * Returns a copy that also revokes the owner's sessions up to the given one.
     *
     * @param endMs the time at which that session would have expired
     */
    public RevokedSessions with(String owner, long endMs, long nowMs) {
        Map<String, Long> after = new HashMap<>(untilMs);
        after.merge(ownerHash(owner), endMs, Math::max);
        after.values().removeIf(lastMs -> lastMs < nowMs);
        if (after.size() > MAX_OWNERS) {
            evictHalf(after);
        }
        return new RevokedSessions(after);
    }

    /**
     * After too many logouts, other users must log in again. That is safer than letting a revoked session become valid.
     */
    private static void evictHalf(Map<String, Long> after) {
        List<Map.Entry<String, Long>> first = after.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.naturalOrder()))
                .limit(after.size() / 2)
                .map(Map.Entry::copyOf)
                .toList();
        first.forEach(entry -> after.remove(entry.getKey()));
        after.put(ALL, first.get(first.size() - 1).getValue());
    }

    private static String ownerHash(String owner) {
        return HexFormat.of()
                .formatHex(ScramMechanism.SHA_256.hash(owner.getBytes(UTF_8)))
                .substring(0, HASH_CHARS);
    }
}
