package io.millrace.common.text;

import java.util.regex.Pattern;

/** Rewrites the JSON parser's error messages for the author of the JSON rather than for a developer. Stateless. */
public final class JsonErrorMessages {
    /** References to the parser's own features and input source, which the sender cannot change. */
    private static final Pattern PARSER_DETAILS = Pattern.compile("(?s)"
            + "\\s*\\((start marker at|for \\w+ starting at|not recognized as one since) .*"
            + "|: enable `[^`]*` to allow"
            + "|, from `[^`]*`"
            + "| in (null|[A-Z_]+)$");

    private static final Pattern CONTROL =
            Pattern.compile("Illegal unquoted character \\(\\(CTRL-CHAR, code (\\d+)\\)\\).*");
    private static final Pattern NOT_UTF_8 = Pattern.compile("Invalid UTF-8 (start|middle) byte (0x[0-9a-f]+).*");

    private JsonErrorMessages() {}

    /** Returns the simplified message as a clause without a trailing period. */
    public static String simplify(String message) {
        String seen = CONTROL.matcher(message)
                .replaceFirst(
                        "A string contains an unescaped line break, tab or other control character (code $1); escape"
                                + " it as \\\\n, \\\\t or \\\\uXXXX");
        seen = NOT_UTF_8
                .matcher(seen)
                .replaceFirst("The text is not valid UTF-8 (byte $2); encode it as UTF-8, or specify its charset in the"
                        + " Content-Type header");
        seen = seen.replace("in VALUE_STRING", "in a string")
                .replace("end-of-input", "end")
                .replaceAll("\\(CTRL-CHAR, (code \\d+)\\)", "$1");
        return PARSER_DETAILS.matcher(seen).replaceAll("");
    }
}
