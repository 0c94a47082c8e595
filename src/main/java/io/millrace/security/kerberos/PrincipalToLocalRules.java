package io.millrace.security.kerberos;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Maps a Kerberos principal to a user name, as {@code sasl.kerberos.principal.to.local.rules} does in Kafka. The first
 * rule that applies decides. Immutable.
 */
final class PrincipalToLocalRules {
    static final String KEY = "sasl.kerberos.principal.to.local.rules";

    private static final Pattern RULE = Pattern.compile("RULE:\\[(?<count>\\d{1,9}):(?<format>[^\\]]*)]"
            + "(?:\\((?<filter>[^)]*)\\))?(?:s/(?<from>[^/]*)/(?<to>[^/]*)/(?<all>g)?)?/?(?<case>[LU])?");
    private static final Pattern PARAMETER = Pattern.compile("\\$(\\d*)");
    private static final Pattern PRINCIPAL = Pattern.compile("([^/@]*)(?:/([^/@]*))?@([^/@]*)");

    private final String defaultRealm;
    private final List<Rule> rules;

    private interface Rule {
        /** @param parts the realm, then the components of the principal */
        Optional<String> apply(List<String> parts);
    }

    /** A principal that has no user name. The message is a clause that explains why. */
    static final class UnmappedException extends Exception {
        private static final long serialVersionUID = 1L;

        private UnmappedException(String reason) {
            super(reason, null, false, false);
        }
    }

    /** @throws IllegalArgumentException with a clause that names the invalid rule */
    PrincipalToLocalRules(String defaultRealm, List<String> rules) {
        this.defaultRealm = defaultRealm;
        this.rules = rules.stream().map(this::parse).toList();
    }

    private Rule parse(String text) {
        if (text.equals("DEFAULT")) {
            return parts -> parts.get(0).equals(defaultRealm) ? Optional.of(parts.get(1)) : Optional.empty();
        }
        Matcher rule = RULE.matcher(text);
        if (!rule.matches()) {
            throw new IllegalArgumentException("the rule '" + text + "' is neither DEFAULT nor of the form"
                    + " RULE:[n:format](regex)s/pattern/replacement/, optionally followed by g and /L or /U. Separate"
                    + " rules with commas");
        }
        try {
            return new Rewrite(
                    Integer.parseInt(rule.group("count")),
                    rule.group("format"),
                    Optional.ofNullable(rule.group("filter")).map(Pattern::compile),
                    Optional.ofNullable(rule.group("from")).map(Pattern::compile),
                    Optional.ofNullable(rule.group("to")).orElse(""),
                    rule.group("all") != null,
                    Optional.ofNullable(rule.group("case")).orElse(""));
        } catch (PatternSyntaxException malformed) {
            throw new IllegalArgumentException(
                    "the rule '" + text + "' has an invalid regular expression: " + malformed.getDescription(),
                    malformed);
        }
    }

    /** Returns the user name for a principal of the form {@code name[/instance]@REALM}. */
    String userName(String principal) throws UnmappedException {
        Matcher name = PRINCIPAL.matcher(principal);
        if (!name.matches()) {
            throw new UnmappedException(
                    "the principal " + principal + " is not of the form name@REALM or name/instance@REALM");
        }
        List<String> parts = name.group(2) == null
                ? List.of(name.group(3), name.group(1))
                : List.of(name.group(3), name.group(1), name.group(2));
        for (int i = 0; i < rules.size(); i++) {
            String mapping = "rule " + (i + 1) + " of " + KEY;
            Optional<String> user;
            try {
                user = rules.get(i).apply(parts);
            } catch (IllegalArgumentException | IndexOutOfBoundsException badReference) {
                throw new UnmappedException(mapping + " has an invalid $ reference, so it cannot map " + principal);
            }
            if (user.isPresent()) {
                if (!user.get().matches("[^/@]+")) {
                    throw new UnmappedException("%s maps %s to '%s', but a user name cannot be empty or contain / or @"
                            .formatted(mapping, principal, user.get()));
                }
                return user.get();
            }
        }
        throw new UnmappedException("no rule of %s applies to %s. DEFAULT applies only to the realm %s"
                .formatted(KEY, principal, defaultRealm));
    }

    private record Rewrite(
            int components,
            String format,
            Optional<Pattern> filter,
            Optional<Pattern> from,
            String to,
            boolean all,
            String letterCase)
            implements Rule {
        @Override
        public Optional<String> apply(List<String> parts) {
            if (parts.size() != components + 1) {
                return Optional.empty();
            }
            String formatted = PARAMETER
                    .matcher(format)
                    .replaceAll(found -> Matcher.quoteReplacement(parts.get(Integer.parseInt(found.group(1)))));
            if (filter.isPresent() && !filter.get().matcher(formatted).matches()) {
                return Optional.empty();
            }
            String user = from.map(pattern -> pattern.matcher(formatted))
                    .map(found -> all ? found.replaceAll(to) : found.replaceFirst(to))
                    .orElse(formatted);
            return Optional.of(
                    switch (letterCase) {
                        case "L" -> user.toLowerCase(Locale.ROOT);
                        case "U" -> user.toUpperCase(Locale.ROOT);
                        default -> user;
                    });
        }
    }
}
