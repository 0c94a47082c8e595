package io.millrace.feature.queues.http.dlq;

import java.util.Locale;
import java.util.Set;

/** Writes the filter expression that selects exactly the DLQ records that failed in one way. Stateless. */
final class FailureFilter {
    private static final String GROUP = "__dlq.errors.group";
    private static final String REASON = "dlq.reason";
    private static final String ERROR = "dlq.error";

    /** The headers that the expression reads. */
    static final Set<String> HEADERS = Set.of(GROUP, REASON, ERROR);

    private FailureFilter() {}

    static String of(String group, String reason, String error) {
        return String.join(" && ", equal(GROUP, group), equal(REASON, reason), equal(ERROR, error));
    }

    /** A missing header is parsed as an empty text. */
    private static String equal(String header, String text) {
        String comparison = "headers[" + literal(header) + "] == " + literal(text);
        return text.isEmpty() ? "(!(" + literal(header) + " in headers) || " + comparison + ")" : comparison;
    }

    private static String literal(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int index = 0; index < text.length(); index++) {
            char next = text.charAt(index);
            if (next < ' ') {
                quoted.append(String.format(Locale.ROOT, "\\x%02x", (int) next));
            } else {
                quoted.append(next == '"' || next == '\\' ? "\\" : "").append(next);
            }
        }
        return quoted.append('"').toString();
    }
}
