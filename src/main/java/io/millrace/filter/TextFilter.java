package io.millrace.filter;

import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Matches records that contain a string in a given part, ignoring ASCII case. The raw bytes are searched without
 * decoding. Immutable.
 */
public final class TextFilter implements RecordFilter {
    /** The part of the record to search. */
    public enum Part {
        KEY,
        VALUE,
        /**
         * The name or value of any header. For a search string {@code name=value}, the value of the header with that
         * name.
         */
        HEADER,
        /** The key, the value, or the name or value of any header. */
        TEXT;

        /** Returns the name used in APIs. */
        public String lowerName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Part part;
    private final byte[] text;
    private final String headerName;
    private final byte[] headerText;

    public TextFilter(Part part, String text) {
        this.part = part;
        this.text = folded(text);
        int equals = text.indexOf('=');
        this.headerName = equals < 0 ? "" : text.substring(0, equals);
        this.headerText = folded(text.substring(equals + 1));
    }

    private static byte[] folded(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        for (int index = 0; index < bytes.length; index++) {
            bytes[index] = fold(bytes[index]);
        }
        return bytes;
    }

    private static byte fold(byte each) {
        return each >= 'A' && each <= 'Z' ? (byte) (each + ('a' - 'A')) : each;
    }

    @Override
    public Verdict test(CandidateRecord record) {
        boolean found = switch (part) {
            case KEY -> contains(record.key(), text);
            case VALUE -> contains(record.value(), text);
            case HEADER -> record.headers().stream().anyMatch(this::contains);
            case TEXT ->
                contains(record.key(), text)
                        || contains(record.value(), text)
                        || record.headers().stream().anyMatch(this::containsText);
        };
        return found ? Verdict.ACCEPTED : Verdict.REJECTED;
    }

    private boolean contains(RecordHeader header) {
        if (!headerName.isEmpty()) {
            return header.key().toLowerCase(Locale.ROOT).equals(headerName.toLowerCase(Locale.ROOT))
                    && contains(header.value(), headerText);
        }
        return containsText(header);
    }

    private boolean containsText(RecordHeader header) {
        return contains(ByteBuffer.wrap(header.key().getBytes(StandardCharsets.UTF_8)), text)
                || contains(header.value(), text);
    }

    /**
     * Returns whether the buffer contains the bytes. Takes a single pass unless the search string has a repeating
     * prefix.
     */
    private static boolean contains(@Nullable ByteBuffer buffer, byte[] wanted) {
        if (buffer == null) {
            return false;
        }
        if (wanted.length == 0) {
            return true;
        }
        int last = buffer.limit() - wanted.length;
        for (int start = buffer.position(); start <= last; start++) {
            if (fold(buffer.get(start)) == wanted[0] && matches(buffer, start, wanted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(ByteBuffer buffer, int start, byte[] wanted) {
        for (int index = 1; index < wanted.length; index++) {
            if (fold(buffer.get(start + index)) != wanted[index]) {
                return false;
            }
        }
        return true;
    }
}
