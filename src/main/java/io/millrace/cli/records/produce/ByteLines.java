package io.millrace.cli.records.produce;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.text.ByteScan;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * Splits input into lines of bytes. A line ends at LF or, in text mode, at CRLF; all other bytes are preserved. It never
 * waits for input beyond the line that it returns. Memory use is bounded by the maximum line length. Not thread-safe.
 */
final class ByteLines {
    private static final int READ_BYTES = 64 << 10;

    private final InputStream in;
    private final int maxLineBytes;
    private final boolean text;

    /** Holds the input from {@code start} to {@code end} that has been read but not returned. */
    private byte[] buffer = new byte[2 * READ_BYTES];

    private int start;
    private int end;
    private boolean ended;
    private long lineNumber;
    private boolean plain;

    ByteLines(InputStream in, int maxLineBytes, boolean text) {
        this.in = in;
        this.maxLineBytes = maxLineBytes;
        this.text = text;
    }

    /** Returns the one-based number of the last line returned. */
    long lineNumber() {
        return lineNumber;
    }

    /** Returns true only if the last line returned is UTF-8 without tabs, carriage returns and lower control characters. */
    boolean isPlain() {
        return plain;
    }

    /**
     * Returns the next line without its terminator, or empty at the end of the input. The last line needs no newline.
     */
    Optional<byte[]> next() throws IOException {
        int length = 0;
        int plainLength = 0;
        do {
            if (plainLength == length) {
                plainLength = ByteScan.skipText(buffer, start + length, end, '\r' + 1) - start;
            }
            length = ByteScan.find(buffer, start + Math.max(length, plainLength), end, '\n') - start;
            if (length > maxLineBytes) {
                throw CommandFailure.failed(
                        "Line " + (lineNumber + 1) + " of the input is longer than " + maxLineBytes + " bytes.");
            }
        } while (start + length == end && fill());
        if (start == end) {
            return Optional.empty();
        }
        int kept = text && length > 0 && buffer[start + length - 1] == '\r' ? length - 1 : length;
        byte[] line = Arrays.copyOfRange(buffer, start, start + kept);
        start = Math.min(start + length + 1, end);
        plain = plainLength >= kept;
        lineNumber++;
        return Optional.of(line);
    }

    /** Reads the input that is available, or waits for some. Returns false at its end. */
    private boolean fill() throws IOException {
        if (ended) {
            return false;
        }
        if (buffer.length - end < READ_BYTES) {
            int pending = end - start;
            byte[] target = buffer.length - pending < READ_BYTES
                    ? new byte[Math.min(2 * buffer.length, maxLineBytes + READ_BYTES)]
                    : buffer;
            System.arraycopy(buffer, start, target, 0, pending);
            buffer = target;
            start = 0;
            end = pending;
        }
        int count = in.read(buffer, end, READ_BYTES);
        ended = count < 0;
        end += Math.max(count, 0);
        return !ended;
    }
}
