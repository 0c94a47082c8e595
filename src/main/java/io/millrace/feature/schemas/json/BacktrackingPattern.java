package io.millrace.feature.schemas.json;

import com.networknt.schema.SchemaException;
import com.networknt.schema.regex.RegularExpression;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Matches a pattern that RE2 does not support with the JDK's backtracking engine. Like RE2, it gets a number of steps that is
 * linear in the length of the string. Immutable and thread-safe.
 */
final class BacktrackingPattern implements RegularExpression {
    /** Ends a validation, because a mismatch would pass under {@code not}. The library logs other exception types as errors. */
    static final class UndecidedException extends SchemaException {
        private static final long serialVersionUID = 1L;

        UndecidedException(String expression, String why) {
            super("the pattern '" + expression + "' " + why);
        }
    }

    private static final long STEPS_PER_CHAR = 1_000;
    private static final long MAX_STEPS = 200_000_000;

    /** An escape, a character class, the start of a special group, a choice (quantifier or bar), or a character to translate. */
    private static final Pattern TOKEN = Pattern.compile(
            "\\\\[pPx]\\{[\\w=]++}|\\\\Q.*?(?:\\\\E|\\z)|\\\\.|\\[(?:\\\\.|[^\\]\\\\])*+]?|\\(\\?"
                    + "|(?<choice>(?:[*+?]|\\{\\d++(?:,\\d*+)?})[?+]?|\\|)|[{$]",
            Pattern.DOTALL);

    private static final Pattern CLASS_TOKEN = Pattern.compile("\\\\(.)|([\\[&])", Pattern.DOTALL);

    private static final Pattern ESCAPE_OR_CLASS = Pattern.compile("\\\\.|\\[(?:\\\\.|[^\\]\\\\])*+]");

    /** The JDK accepts some of these, and then never matches them. */
    private static final Pattern UNBOUNDED_LOOKBEHIND =
            Pattern.compile("\\(\\?<[=!](?:[^()*+,]++|,(?!})|\\([^()]*+\\))*+[*+,]");

    private static final Pattern MIN_REPEATS = Pattern.compile("\\{(\\d{1,18}+)(?:,\\d*+)?}");
    private static final long REPEATS_PER_STEP = 10;

    private final String expression;
    private final Pattern pattern;

    /** The mandatory repeats of something empty access nothing, so they are charged to the step that follows them. */
    private final long stepCost;

    private BacktrackingPattern(String expression) {
        this.expression = expression;
        this.stepCost = TOKEN.matcher(expression)
                .results()
                .map(token -> MIN_REPEATS.matcher(token.group()))
                .filter(Matcher::lookingAt)
                .mapToLong(repeats -> Long.parseLong(repeats.group(1)) / REPEATS_PER_STEP)
                .reduce(1, Math::max);
        if (UNBOUNDED_LOOKBEHIND
                .matcher(ESCAPE_OR_CLASS.matcher(expression).replaceAll("x"))
                .find()) {
            throw new PatternSyntaxException("A lookbehind has no maximum length", expression, -1);
        }
        this.pattern = Pattern.compile(TOKEN.matcher(PatternEscapes.translate(expression))
                .replaceAll(token -> Matcher.quoteReplacement(
                        token.group("choice") == null ? translate(token.group()) : token.group() + "(?=)")));
    }

    /** An invalid pattern fails only when it is applied, so that a registered schema that has one can still be loaded. */
    static RegularExpression compile(String expression) {
        try {
            return new BacktrackingPattern(expression);
        } catch (PatternSyntaxException invalid) {
            return _ -> {
                throw new UndecidedException(
                        expression,
                        "is not a supported regular expression (" + invalid.getDescription()
                                + "). Correct it in the schema");
            };
        }
    }

    /** Translates the ECMA-262 syntax of JSON Schema where the JDK would reject it or read it differently. */
    private static String translate(String token) {
        return switch (token) {
            case "$" -> "\\z";
            case "{" -> "\\{";
            case "[]" -> "(?!)";
            case "[^]" -> "[\\s\\S]";
            default ->
                token.startsWith("[")
                        ? "[" + CLASS_TOKEN.matcher(token.substring(1)).replaceAll("\\\\$1$2")
                        : token;
        };
    }

    @Override
    public boolean matches(String text) {
        try {
            return pattern.matcher(new CountedText(text))
                    .useTransparentBounds(true)
                    .find();
        } catch (StackOverflowError tooDeep) {
            throw tooComplex(text);
        }
    }

    private UndecidedException tooComplex(String text) {
        return new UndecidedException(
                expression,
                "needs too much backtracking or repeats a group too often for a string of " + text.length()
                        + " characters. Simplify the pattern, or shorten the string");
    }

    /**
     * Counts each access as a step. A match can also backtrack without reading a character, so each choice in the pattern is
     * followed by an empty lookahead, which reads the length if the bounds are transparent. Confined to one match.
     */
    private final class CountedText implements CharSequence {
        private final String text;
        private long remaining;

        CountedText(String text) {
            this.text = text;
            this.remaining = Math.min(MAX_STEPS, (STEPS_PER_CHAR + expression.length()) * (text.length() + 1L));
        }

        private String step() {
            remaining -= stepCost;
            if (remaining < 0) {
                throw tooComplex(text);
            }
            return text;
        }

        @Override
        public char charAt(int index) {
            return step().charAt(index);
        }

        @Override
        public int length() {
            return step().length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
