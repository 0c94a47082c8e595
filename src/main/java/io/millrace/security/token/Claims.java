package io.millrace.security.token;

import io.millrace.security.access.Caller;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jose4j.jwt.JwtClaims;
import org.jspecify.annotations.Nullable;

/** Reads the claims of a token whose signature has been verified. Stateless. */
final class Claims {
    private Claims() {}

    /** Returns a string claim, or empty if it is missing, blank or of another type. */
    static Optional<String> stringClaim(JwtClaims claims, String name) {
        return claims.getClaimValue(name) instanceof String text && !text.isBlank()
                ? Optional.of(text.trim())
                : Optional.empty();
    }

    /**
     * Returns the groups in a claim that is a string or a list of strings. They include {@link Caller#UNKNOWN_GROUPS} if
     * the claim has other content, or if the provider left groups out.
     *
     * @param path empty to ignore groups
     */
    static Set<String> groups(JwtClaims claims, String path) {
        if (path.isEmpty()) {
            return new HashSet<>();
        }
        Object claim = find(claims.getClaimsMap(), path);
        Collection<?> values = claim instanceof Collection<?> list ? list : claim == null ? List.of() : List.of(claim);
        Set<String> groups = new HashSet<>();
        values.forEach(value -> groups.add(value instanceof String name ? name.trim() : Caller.UNKNOWN_GROUPS));
        groups.remove("");
        // Entra ID reports an overage as "groups" even if it is configured to send them in another claim.
        if (isOmitted(claims, path) || (claim == null && isOmitted(claims, "groups")) || isJoinedList(claim)) {
            groups.add(Caller.UNKNOWN_GROUPS);
        }
        return groups;
    }

    /** Recognizes a string that may hold several groups. The commas of a distinguished name do not count. */
    private static boolean isJoinedList(@Nullable Object claim) {
        return claim instanceof String text && (text.startsWith("[") || (text.contains(",") && !text.contains("=")));
    }

    /** Recognizes a distributed claim (OpenID Connect Core 5.6.2), and Entra ID's short form for groups. */
    private static boolean isOmitted(JwtClaims claims, String name) {
        return (claims.getClaimValue("_claim_names") instanceof Map<?, ?> elsewhere && elsewhere.containsKey(name))
                || (name.equals("groups")
                        && String.valueOf(claims.getClaimValue("hasgroups")).equalsIgnoreCase("true"));
    }

    /**
     * A dotted name may be a literal key, such as a URL, or a path through nested objects. The longest matching key
     * wins.
     */
    private static @Nullable Object find(Map<?, ?> object, String path) {
        Object whole = object.get(path);
        for (int dot = path.lastIndexOf('.'); whole == null && dot > 0; dot = path.lastIndexOf('.', dot - 1)) {
            if (object.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
                whole = find(inner, path.substring(dot + 1));
            }
        }
        return whole;
    }

    /** Returns whether a list of scopes has no blanks and no duplicates, as Kafka requires. Any single string is valid. */
    static boolean isValidScopeClaim(@Nullable Object claim) {
        Collection<?> scopes = claim instanceof Collection<?> list ? list : List.of();
        Set<String> seen = new HashSet<>();
        return scopes.stream()
                .allMatch(scope -> scope instanceof String text && !text.isBlank() && seen.add(text.trim()));
    }
}
