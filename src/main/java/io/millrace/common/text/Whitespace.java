package io.millrace.common.text;

import java.util.Optional;

/**
 * Handles invisible whitespace in user input, including the Unicode variants that come with text pasted from web pages
 * and documents. Stateless.
 */
public final class Whitespace {
    private Whitespace() {}

    /** Strips leading and trailing whitespace, including no-break spaces, zero-width spaces and byte order marks. */
    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) {
            start++;
        }
        while (end > start && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /**
     * Validates the name of a new resource and returns an error message, or empty if it is valid. Leading or trailing
     * whitespace would be invisible in listings.
     */
    public static Optional<String> validationError(String name) {
        return strip(name).equals(name)
                ? Optional.empty()
                : Optional.of("The name '" + name + "' has leading or trailing whitespace. Remove the whitespace.");
    }

    private static boolean isBlank(char character) {
        return character <= ' '
                || Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || character == '\uFEFF'
                || character == '\u200B';
    }
}
