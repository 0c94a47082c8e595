package io.millrace.security.delegation;

import io.millrace.common.PersistentMap;
import java.util.Map;
import java.util.Optional;

/**
 * All delegation tokens of a cluster, those that have expired until they are removed. Immutable.
 *
 * @param byId by the id that clients log in with
 */
public record DelegationTokens(Map<String, DelegationToken> byId) {
    public static final DelegationTokens NONE = new DelegationTokens(Map.of());

    public DelegationTokens {
        byId = PersistentMap.copyOf(byId);
    }

    /** A token that counts now. */
    public Optional<DelegationToken> valid(String id, long nowMs) {
        return Optional.ofNullable(byId.get(id)).filter(token -> !token.isExpired(nowMs));
    }

    /** The tokens once one is this; empty for one that is gone. */
    public DelegationTokens with(String id, Optional<DelegationToken> token) {
        var all = PersistentMap.copyOf(byId);
        return new DelegationTokens(token.map(one -> all.with(id, one)).orElseGet(() -> all.without(id)));
    }
}
