package io.millrace.cli.records;

import io.millrace.cli.terminal.CommandFailure;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses an input line into a key and a value. Immutable. */
public final class LineFormat {
    private final Optional<byte[]> keySeparator;
    private final Optional<byte[]> nullMarker;
    private final Optional<byte[]> fixedKey;

    public LineFormat(Optional<String> keySeparator, Optional<String> nullMarker, Optional<String> fixedKey) {
        this.keySeparator = keySeparator.map(LineFormat::utf8);
        this.nullMarker = nullMarker.map(LineFormat::utf8);
        this.fixedKey = fixedKey.map(LineFormat::utf8);
    }

    /** Key and value of one record; either may be null. */
    @SuppressWarnings("ArrayRecordComponent") // Only passed to the producer; never compared.
    public record KeyValue(byte @Nullable [] key, byte @Nullable [] value) {}

    /**
     * Splits a line at the first separator. If a separator is configured, every line must contain it.
     *
     * @param where the location of the line, used at the start of an error message
     */
    public KeyValue parse(byte[] line, InputPlace where) {
        if (keySeparator.isEmpty()) {
            return new KeyValue(fixedKey.orElse(null), orNull(line));
        }
        byte[] separator = keySeparator.get();
        int at = indexOf(line, separator);
        if (at < 0) {
            throw CommandFailure.failed(where + " has no key separator '"
                    + new String(separator, StandardCharsets.UTF_8) + "': " + shortened(line) + ".");
        }
        byte[] key = Arrays.copyOfRange(line, 0, at);
        byte[] value = Arrays.copyOfRange(line, at + separator.length, line.length);
        return new KeyValue(orNull(key), orNull(value));
    }

    private byte @Nullable [] orNull(byte[] bytes) {
        return nullMarker.isPresent() && Arrays.equals(nullMarker.get(), bytes) ? null : bytes;
    }

    private static int indexOf(byte[] line, byte[] separator) {
        for (int at = 0; at + separator.length <= line.length; at++) {
            if (Arrays.equals(line, at, at + separator.length, separator, 0, separator.length)) {
                return at;
            }
        }
        return -1;
    }

    public static String shortened(byte[] line) {
        String text = new String(line, StandardCharsets.UTF_8);
        return text.length() <= 60 ? text : text.substring(0, 60) + "...";
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
