package io.millrace.feature.tiering.identity;

import io.millrace.common.text.Whitespace;
import java.io.IOException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes what pasting adds to a key in a credentials file or an environment variable. Stateless. */
final class CredentialValue {
    static final String ACCESS_KEY = "AWS_ACCESS_KEY_ID";
    static final String SECRET_KEY = "AWS_SECRET_ACCESS_KEY";
    static final String SESSION_TOKEN = "AWS_SESSION_TOKEN";

    private static final Pattern QUOTED = Pattern.compile("\".*\"|'.*'|[\\p{Pi}\\u201E].*[\\p{Pf}\\p{Pi}]");

    /** The secret of another vendor can be any password, also one with a space or a quote. */
    private static final Pattern NOT_IN_SECRET = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}\\p{Pi}\\p{Pf}\\uFFFD&&[^ ]]");

    private static final Pattern NOT_IN_HEADER = Pattern.compile("[^ -~]|[\"']");

    private CredentialValue() {}

    /** Strips whitespace and a pair of quotes. */
    static String unquote(String text) {
        String value = Whitespace.strip(text);
        return QUOTED.matcher(value).matches() ? Whitespace.strip(value.substring(1, value.length() - 1)) : value;
    }

    /**
     * Returns the unquoted value of a key.
     *
     * @throws IOException with a user-facing message fragment that omits the value
     */
    static String parse(String name, String text) throws IOException {
        String value = unquote(text);
        Matcher invalid = (name.equals(SECRET_KEY) ? NOT_IN_SECRET : NOT_IN_HEADER).matcher(value);
        if (invalid.find()) {
            int character = value.codePointAt(invalid.start());
            throw new IOException(String.format(
                    Locale.ROOT,
                    "%s contains U+%04X (%s) at position %d. Remove that character, or copy the value again",
                    name,
                    character,
                    String.valueOf(Character.getName(character)).toLowerCase(Locale.ROOT),
                    invalid.start() + 1));
        }
        return value;
    }
}
