package io.millrace.common.text;

import java.util.Optional;

/** White space as people hand it in without seeing it: pages and documents put other kinds of it into what is copied. Stateless. */
public final class Blanks {
    private Blanks() {}

    /** The text without blanks at its ends, also those that keep words together, have no width, or are a byte-order mark. */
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

    /** Why something new should not get this name, as a sentence; empty when it may. A blank at an end is not seen again in any list. */
    public static Optional<String> complaint(String name) {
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
