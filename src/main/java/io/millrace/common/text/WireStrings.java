package io.millrace.common.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;

/** The length limit of a string in the Kafka protocol. A longer one could be stored, but never described. Stateless. */
public final class WireStrings {
    public static final int MAX_BYTES = Short.MAX_VALUE;

    private static final int MAX_BYTES_PER_CHAR = 3;

    private WireStrings() {}

    /**
     * Returns an error message if the text is too long, otherwise empty.
     *
     * @param subject the name of the text, used at the start of the message
     */
    public static Optional<String> lengthError(String subject, String text) {
        int bytes = text.length() <= MAX_BYTES / MAX_BYTES_PER_CHAR ? 0 : text.getBytes(UTF_8).length;
        return bytes <= MAX_BYTES
                ? Optional.empty()
                : Optional.of("%s is %s bytes long, and the maximum is %s. Use a shorter one."
                        .formatted(subject, Amounts.count(bytes), Amounts.count(MAX_BYTES)));
    }
}
