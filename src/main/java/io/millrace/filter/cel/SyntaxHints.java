package io.millrace.filter.cel;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Suggests the CEL equivalent of syntax from other languages. Stateless. */
final class SyntaxHints {
    private static final Pattern STRING_LITERALS = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"|'(?:[^'\\\\]|\\\\.)*'");
    /** Operators from other languages, matched outside string literals. */
    private static final Pattern FOREIGN_OPERATORS = Pattern.compile(
            "===|!==|<>|(?<![=!<>])=(?!=)|(?<!&)&(?!&)|(?<!\\|)\\|(?!\\|)|(?i:\\b(?:and|or|not|like|is)\\b)(?!\\s*[.(])");

    private static final Map<String, String> CEL_EQUIVALENTS = Map.ofEntries(
            Map.entry("=", "=="),
            Map.entry("===", "=="),
            Map.entry("!==", "!="),
            Map.entry("<>", "!="),
            Map.entry("&", "&&"),
            Map.entry("|", "||"),
            Map.entry("and", "&&"),
            Map.entry("or", "||"),
            Map.entry("not", "!"),
            Map.entry("is", "=="),
            Map.entry("like", ".contains('…')"));
    private static final Pattern UNKNOWN_NAME = Pattern.compile("undeclared reference to '([^']+)'");

    private SyntaxHints() {}

    /** Returns a hint for an expression that failed to compile with the given error. */
    static Optional<String> hintFor(String expression, String complaint) {
        Matcher unknown = UNKNOWN_NAME.matcher(complaint);
        Matcher foreign = FOREIGN_OPERATORS.matcher(STRING_LITERALS
                .matcher(expression)
                .replaceAll(text -> " ".repeat(text.group().length())));
        if (foreign.find()) {
            String theirs = foreign.group();
            return Optional.ofNullable(CEL_EQUIVALENTS.get(theirs.toLowerCase(Locale.ROOT)))
                    .map(ours -> "Use " + ours + " instead of " + theirs + ".");
        }
        return unknown.find()
                ? Optional.of("Unknown variable '" + unknown.group(1)
                        + "'. To refer to a field of the value, use value." + unknown.group(1)
                        + ". The other variables are key, key_text, value_text, headers, partition, offset, timestamp"
                        + " and size.")
                : Optional.empty();
    }
}
