package io.millrace.coordinator;

import java.util.Collection;
import java.util.Optional;

/** Estimates the heap size of common objects on a 64-bit JVM with compressed references. Stateless. */
public final class HeapSizes {

    /** An entry of a hash map or tree map with its share of the table, without key and value. */
    public static final int MAP_ENTRY = 48;

    /** The {@code String} object, the header of its array, and padding. */
    private static final int STRING = 44;

    private static final char LAST_LATIN_1 = 0xFF;

    private HeapSizes() {}

    /** Returns the size of a string. Empty strings are shared and count as zero. */
    public static long of(String text) {
        for (int index = 0; index < text.length(); index++) {
            if (text.charAt(index) > LAST_LATIN_1) {
                return STRING + 2L * text.length();
            }
        }
        return text.isEmpty() ? 0 : STRING + text.length();
    }

    public static long of(Optional<String> text) {
        return text.isPresent() ? 16 + of(text.get()) : 0;
    }

    /** Returns the size of the strings and of the references to them. */
    public static long of(Collection<String> texts) {
        long bytes = 0;
        for (String text : texts) {
            bytes += 4 + of(text);
        }
        return bytes;
    }
}
