package io.millrace.http.app;

import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The value of an {@code Idempotency-Key} header. The IETF draft quotes it as a structured field string, and most clients do not. Both
 * spellings are the same key, which is stored bare. A log of version 0.4 has it as it was sent. Immutable.
 *
 * @param sent the header's value
 * @param bare the same without quotes and escapes
 */
record IdempotencyKey(String sent, String bare) {
    private static final Pattern VALID = Pattern.compile("[ -~]{1,255}");
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]|\\\\[\"\\\\]){0,255}\"");

    static IdempotencyKey parse(String header) {
        String bare = header.startsWith("\"") && QUOTED.matcher(header).matches()
                ? header.substring(1, header.length() - 1).replaceAll("\\\\(.)", "$1")
                : header;
        if (!VALID.matcher(bare).matches()) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_REQUEST,
                    "The Idempotency-Key header must have 1 to 255 printable ASCII characters. Use a UUID, for example.");
        }
        return new IdempotencyKey(header, bare);
    }

    /** Returns the spellings under which an earlier attempt may be stored, in order of precedence. */
    List<String> spellings() {
        return sent.equals(bare) ? List.of(bare) : List.of(sent, bare);
    }
}
