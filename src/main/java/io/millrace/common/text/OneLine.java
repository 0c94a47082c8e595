package io.millrace.common.text;

import java.util.Locale;

/**
 * Escapes untrusted text for a single line of a log or terminal. Line breaks, cursor movements, terminal control codes
 * and bidirectional marks are written as Java and JSON escapes, such as {@code \n} or {@code \u001b}. Stateless.
 */
public final class OneLine {
    private OneLine() {}

    public static String of(String text) {
        int length = text.length();
        int plain = 0;
        while (plain < length && !needsEscaping(text.charAt(plain))) {
            plain++;
        }
        if (plain == length) {
            return text;
        }
        StringBuilder shown = new StringBuilder(length + 16).append(text, 0, plain);
        for (int place = plain; place < length; place++) {
            char letter = text.charAt(place);
            if (needsEscaping(letter)) {
                append(letter, shown);
            } else {
                shown.append(letter);
            }
        }
        return shown.toString();
    }

    private static void append(char letter, StringBuilder shown) {
        switch (letter) {
            case '\n' -> shown.append("\\n");
            case '\r' -> shown.append("\\r");
            case '\t' -> shown.append("\\t");
            default -> shown.append(String.format(Locale.ROOT, "\\u%04x", (int) letter));
        }
    }

    /** Matches C0 and C1 control characters, line separators and bidirectional marks. */
    private static boolean needsEscaping(char letter) {
        return letter < ' '
                || (letter >= 0x7f && letter <= 0x9f)
                || letter == 0x061c
                || letter == 0x200e
                || letter == 0x200f
                || (letter >= 0x2028 && letter <= 0x202e)
                || (letter >= 0x2066 && letter <= 0x2069);
    }
}
