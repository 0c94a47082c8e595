package io.millrace.security.token;

import java.util.Set;

/**
 * The subject of a valid token. Immutable.
 *
 * @param groups the groups that the identity provider assigned to the user
 * @param tokenRef the token's issuer and ID, for logging; the token itself is secret
 * @param expiryMs the token's expiry time, in epoch milliseconds
 */
public record TokenOwner(String name, Set<String> groups, String tokenRef, long expiryMs) {
    public TokenOwner {
        groups = Set.copyOf(groups);
    }
}
