package io.millrace.cli.records;

import io.millrace.cli.terminal.CommandFailure;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * Splits input into lines of bytes. A line ends at LF or, in text mode, at CRLF; all other bytes are preserved. Memory
 * use is bounded by the maximum line length. Not thread-safe.
 */
final class ByteLines {
    private final InputStream in;
    private final int maxLineBytes;
    private final boolean text;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private long lineNumber;

    ByteLines(InputStream in, int maxLineBytes, boolean text) {
        this.in = new BufferedInputStream(in);
        this.maxLineBytes = maxLineBytes;
        this.text = text;
    }

    /** Returns the one-based number of the last line returned. */
    long lineNumber() {
        return lineNumber;
    }

    /**
     * Returns the next line without its terminator, or empty at the end of the input. The last line needs no newline.
     */
    Optional<byte[]> next() throws IOException {
        int next = in.read();
        if (next < 0) {
            return Optional.empty();
        }
        lineNumber++;
        line.reset();
        int last = -1;
        while (next >= 0 && next != '\n') {
            if (line.size() == maxLineBytes) {
                throw CommandFailure.failed(
                        "Line " + lineNumber + " of the input is longer than " + maxLineBytes + " bytes.");
            }
            line.write(next);
            last = next;
            next = in.read();
        }
        byte[] bytes = line.toByteArray();
        return Optional.of(text && last == '\r' ? Arrays.copyOf(bytes, bytes.length - 1) : bytes);
    }
}
