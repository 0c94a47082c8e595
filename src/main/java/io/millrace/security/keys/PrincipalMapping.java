package io.millrace.security.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names for the owners of certificates, by Kafka's {@code ssl.principal.mapping.rules}: {@code RULE:pattern/replacement/}, with
 * {@code L} or {@code U} behind it for lower or upper case, or {@code DEFAULT} for the subject as it is. The first whose pattern
 * fits the whole subject counts. Immutable.
 */
public final class PrincipalMapping {
    /** Up to the next slash without a backslash before it. */
    private static final String PART = "((?:\\\\.|[^\\\\/])*+)/";

    private static final Pattern RULE = Pattern.compile("RULE:" + PART + PART + "([LU]?)|DEFAULT|", Pattern.DOTALL);
    private static final Pattern SEPARATOR = Pattern.compile("\\s*(,\\s*|$)");
    private static final Pattern REFERENCE = Pattern.compile("\\\\.|\\$([1-9])", Pattern.DOTALL);

    /** The subject as it is. */
    public static final PrincipalMapping DEFAULT = of("DEFAULT");

    private final List<Rule> rules;

    /** One rule; without a pattern it takes every subject as it is. */
    private record Rule(Optional<Pattern> pattern, String replacement, String letterCase) {
        Optional<String> name(String subject) {
            if (pattern.isEmpty()) {
                return Optional.of(subject);
            }
            Matcher matcher = pattern.get().matcher(subject);
            if (!matcher.matches()) {
                return Optional.empty();
            }
            String name = matcher.replaceAll(replacement);
            return Optional.of(
                    switch (letterCase) {
                        case "L" -> name.toLowerCase(Locale.ENGLISH);
                        case "U" -> name.toUpperCase(Locale.ENGLISH);
                        default -> name;
                    });
        }
    }

    private PrincipalMapping(List<Rule> rules) {
        this.rules = List.copyOf(rules);
    }

    /**
     * Reads rules that are separated by commas.
     *
     * @throws IllegalArgumentException with a sentence about the first one that is none
     */
    public static PrincipalMapping of(String text) {
        String rest = text.trim();
        List<Rule> rules = new ArrayList<>();
        for (int from = 0; from < rest.length(); ) {
            Matcher rule = RULE.matcher(rest).region(from, rest.length());
            Matcher separator = SEPARATOR.matcher(rest);
            if (!rule.lookingAt()
                    || !separator.region(rule.end(), rest.length()).lookingAt()) {
                throw new IllegalArgumentException("Invalid rule at '" + rest.substring(from)
                        + "': expected DEFAULT or RULE:pattern/replacement/, optionally followed by L or U for"
                        + " lowercase or uppercase.");
            }
            if (rule.end() > from) {
                rules.add(rule(rule));
            }
            from = separator.end();
        }
        return new PrincipalMapping(rules);
    }

    private static Rule rule(Matcher parts) {
        if (parts.group(1) == null) {
            return new Rule(Optional.empty(), "", "");
        }
        try {
            Pattern pattern = Pattern.compile(parts.group(1));
            String replacement =
                    withLiteralDollars(parts.group(2), pattern.matcher("").groupCount());
            Pattern fitsAnyway = Pattern.compile("(?:" + pattern + ")|");
            fitsAnyway.matcher("").replaceAll(replacement);
            return new Rule(Optional.of(pattern), replacement, parts.group(3));
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            throw new IllegalArgumentException(
                    "Invalid rule '" + parts.group() + "': " + invalid.getMessage(), invalid);
        }
    }

    /** A reference to a group that the pattern does not have is text, as for Kafka. */
    private static String withLiteralDollars(String replacement, int groupCount) {
        return REFERENCE.matcher(replacement).replaceAll(found -> {
            boolean missing = found.group(1) != null && Integer.parseInt(found.group(1)) > groupCount;
            return Matcher.quoteReplacement(missing ? "\\" + found.group() : found.group());
        });
    }

    /** The name of whoever has a certificate with this subject (RFC 2253); empty when no rule fits it. */
    public Optional<String> name(String subject) {
        return rules.stream().flatMap(rule -> rule.name(subject).stream()).findFirst();
    }
}
