package io.millrace.security.access;

import io.millrace.common.text.Whitespace;
import java.util.List;
import java.util.Optional;

/** Parses principals from user input. Stateless. */
public final class PrincipalParser {
    private static final List<String> TYPES = List.of("User:", CallerPrincipals.GROUP, Roles.PRINCIPAL_PREFIX);

    private PrincipalParser() {}

    /**
     * Parses a bare user name or a {@code type:name} principal. The prefixes {@code user:}, {@code group:} and {@code
     * role:} may be lowercase.
     */
    public static String parse(String who) {
        if (who.indexOf(':') < 0) {
            return TYPES.get(0) + who;
        }
        return TYPES.stream()
                .filter(type -> who.regionMatches(true, 0, type, 0, type.length()))
                .findFirst()
                .map(type -> type + who.substring(type.length()))
                .orElse(who);
    }

    /**
     * Validates a principal for a new entry and returns the error message, if any. Leading or trailing whitespace in
     * the name is rejected because it is invisible in listings.
     */
    public static Optional<String> validate(String principal) {
        return Whitespace.validationError(principal.substring(principal.indexOf(':') + 1))
                .or(() -> Whitespace.validationError(principal));
    }
}
