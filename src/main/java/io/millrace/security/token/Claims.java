package io.millrace.security.token;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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

    /** Returns the values of a claim that is a string or a list of strings. Other types are ignored. */
    static Set<String> stringValues(JwtClaims claims, String path) {
        return stringValues(find(claims.getClaimsMap(), path));
    }

    private static Set<String> stringValues(@Nullable Object value) {
        Collection<?> values = value instanceof Collection<?> list ? list : Arrays.asList(value);
        return values.stream()
                .filter(String.class::isInstance)
                .map(text -> ((String) text).trim())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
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

    /** Returns whether the scopes meet Kafka's requirements: no blanks and no duplicates. */
    static boolean isValidScopeClaim(@Nullable Object claim) {
        Collection<?> scopes =
                claim instanceof Collection<?> list ? list : claim instanceof String ? List.of(claim) : List.of();
        Set<String> seen = new HashSet<>();
        return scopes.stream()
                .allMatch(scope -> scope instanceof String text && !text.isBlank() && seen.add(text.trim()));
    }
}
