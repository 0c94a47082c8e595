package io.millrace.filter;

import io.millrace.common.text.ByteScan;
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

    /** The bit in which the cases of an ASCII letter differ, in each byte. */
    private static final long CASE_BITS = ByteScan.repeated('a' ^ 'A');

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
     * Returns whether the buffer contains the bytes. It rules out eight positions at a time by the first, the middle and the last
     * byte.
     */
    private static boolean contains(@Nullable ByteBuffer buffer, byte[] wanted) {
        if (buffer == null) {
            return false;
        }
        if (wanted.length == 0) {
            return true;
        }
        int last = buffer.limit() - wanted.length;
        int middle = wanted.length / 2;
        int end = wanted.length - 1;
        long firstBytes = ByteScan.repeated(wanted[0]);
        long middleBytes = ByteScan.repeated(wanted[middle]);
        long endBytes = ByteScan.repeated(wanted[end]);
        int start = buffer.position();
        for (; start <= last - (Long.BYTES - 1); start += Long.BYTES) {
            long differences = (buffer.getLong(start) ^ firstBytes)
                    | (buffer.getLong(start + middle) ^ middleBytes)
                    | (buffer.getLong(start + end) ^ endBytes);
            if (ByteScan.hasByteBelow(differences & ~CASE_BITS, 1)
                    && startsWithin(buffer, start, start + Long.BYTES - 1, wanted)) {
                return true;
            }
        }
        return startsWithin(buffer, start, last, wanted);
    }

    private static boolean startsWithin(ByteBuffer buffer, int first, int last, byte[] wanted) {
        for (int start = first; start <= last; start++) {
            if (matches(buffer, start, wanted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(ByteBuffer buffer, int start, byte[] wanted) {
        for (int index = 0; index < wanted.length; index++) {
            if (fold(buffer.get(start + index)) != wanted[index]) {
                return false;
            }
        }
        return true;
    }
}
