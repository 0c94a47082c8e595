package io.millrace.feature.resources.yaml;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** How YAML 1.1 and 1.2 read values without quotes, and how to write text so that both read it as text. Stateless. */
public final class PlainScalars {
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
    private static final Pattern BOOLEAN = Pattern.compile("(?i)true|false|yes|no|on|off");
    private static final Pattern NUMBER = Pattern.compile("[-+]?(0x[0-9a-fA-F_]+|0o[0-7_]+|0b[01_]+"
            + "|([0-9][0-9_]*+(\\.[0-9_]*+)?|\\.[0-9]++)([eE][-+]?[0-9]+)?|\\.(?i:inf|nan))");
    private static final Pattern DATE = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}");
    private static final Pattern SAFE = Pattern.compile("[A-Za-z_][A-Za-z0-9_.:*@/-]*+(?<!:)");

    /** Unescaped, it looks like the result of a wrong encoding. */
    private static final int REPLACEMENT_CHARACTER = 0xFFFD;

    private PlainScalars() {}

    static boolean isNull(String text) {
        return NULLS.contains(text);
    }

    /** Returns what YAML reads this unquoted text as, such as "a number"; empty if it is read as text. */
    static Optional<String> otherType(String text) {
        if (isNull(text)) {
            return Optional.of("an empty value");
        }
        if (BOOLEAN.matcher(text).matches()) {
            return Optional.of("a boolean");
        }
        if (NUMBER.matcher(text).matches()) {
            return Optional.of("a number");
        }
        return DATE.matcher(text).matches() ? Optional.of("a date") : Optional.empty();
    }

    /** Returns a scalar on one line that is read as exactly this text. */
    public static String quote(String text) {
        // Helm also reads y and n as booleans.
        if (text.length() > 1 && SAFE.matcher(text).matches() && otherType(text).isEmpty()) {
            return text;
        }
        if (text.contains("\"") && text.codePoints().allMatch(PlainScalars::isPrintable)) {
            return "'" + text.replace("'", "''") + "'";
        }
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(character -> quoted.append(escape(character)));
        return quoted.append('"').toString();
    }

    /** Returns whether the text can be written as a literal block, whose lines are only indented. */
    public static boolean fitsBlock(String text) {
        return text.endsWith("\n")
                && !text.endsWith("\n\n")
                && !text.contains(" \n")
                && !Character.isWhitespace(text.charAt(0))
                && text.codePoints().allMatch(character -> character == '\n' || isPrintable(character));
    }

    /** Characters that a reader cannot see, or that YAML 1.1 reads as line breaks, must be escaped. */
    private static boolean isPrintable(int character) {
        return switch (Character.getType(character)) {
            case Character.SPACE_SEPARATOR -> character == ' ';
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED -> false;
            default -> character != REPLACEMENT_CHARACTER;
        };
    }

    private static String escape(int character) {
        if (character == '"' || character == '\\') {
            return "\\" + (char) character;
        }
        if (isPrintable(character)) {
            return Character.toString(character);
        }
        if (character == '\n') {
            return "\\n";
        }
        return Character.isBmpCodePoint(character)
                ? String.format(Locale.ROOT, "\\u%04x", character)
                : String.format(Locale.ROOT, "\\U%08x", character);
    }
}
