package io.millrace.kafka.net.security;

/** Truncates untrusted input for logging. The logger itself keeps each message on one line. Stateless. */
final class Printable {
    private static final int MAX_LENGTH = 100;

    private Printable() {}

    static String of(String text) {
        return of(text, MAX_LENGTH);
    }

    static String of(String text, int maxLength) {
        return text.length() > maxLength ? text.substring(0, maxLength) + "…" : text;
    }
}
