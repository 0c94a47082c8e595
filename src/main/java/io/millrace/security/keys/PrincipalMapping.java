package io.millrace.security.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maps certificate subjects to principal names according to Kafka's {@code ssl.principal.mapping.rules}. A rule is
 * either {@code RULE:pattern/replacement/}, optionally followed by {@code L} or {@code U} for lowercase or uppercase,
 * or {@code DEFAULT} for the unchanged subject. The first rule that matches the whole subject applies. Immutable.
 */
public final class PrincipalMapping {
    /** Matches up to the next unescaped slash. */
    private static final String PART = "((?:\\\\.|[^\\\\/])*+)/";

    private static final Pattern RULE = Pattern.compile("RULE:" + PART + PART + "([LU]?)|DEFAULT|", Pattern.DOTALL);
    private static final Pattern SEPARATOR = Pattern.compile("\\s*(,\\s*|$)");
    private static final Pattern REFERENCE = Pattern.compile("\\\\.|\\$([1-9])", Pattern.DOTALL);

    /** Uses the subject unchanged. */
    public static final PrincipalMapping DEFAULT = of("DEFAULT");

    private final List<Rule> rules;

    /** A mapping rule. Without a pattern, it accepts every subject unchanged. */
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
     * Parses comma-separated rules.
     *
     * @throws IllegalArgumentException describing the first invalid rule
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

    /** As in Kafka, a reference to a group that the pattern does not have is treated as a literal. */
    private static String withLiteralDollars(String replacement, int groupCount) {
        return REFERENCE.matcher(replacement).replaceAll(found -> {
            boolean missing = found.group(1) != null && Integer.parseInt(found.group(1)) > groupCount;
            return Matcher.quoteReplacement(missing ? "\\" + found.group() : found.group());
        });
    }

    /** Returns the principal name for an RFC 2253 subject, or empty if no rule matches. */
    public Optional<String> name(String subject) {
        return rules.stream().flatMap(rule -> rule.name(subject).stream()).findFirst();
    }
}
