package io.millrace.http.stream;

import java.util.Arrays;

/**
 * Splits a byte stream into lines, skipping blank ones. Each line is a range of an array that is never reused, so
 * slices of it stay valid. Confined to its stream.
 */
final class LineSplitter {
    private static final byte[] NOTHING = {};

    private final int maxLineBytes;
    private byte[] rest = NOTHING;

    private long lines;

    /** Receives a line. Line numbers start at 1 and count lines without a record too. */
    interface LineHandler {
        void line(byte[] bytes, int from, int length, long number);
    }

    LineSplitter(int maxLineBytes) {
        this.maxLineBytes = maxLineBytes;
    }

    /**
     * Emits the lines that end in this chunk.
     *
     * @return false if the partial line exceeds the maximum length
     */
    boolean feed(byte[] chunk, LineHandler handler) {
        int start = rest.length == 0 ? 0 : completePartialLine(chunk, handler);
        for (int index = start; index < chunk.length; index++) {
            if (chunk[index] == '\n') {
                emit(chunk, start, index, handler);
                start = index + 1;
            }
        }
        if (start < chunk.length) {
            rest = Arrays.copyOfRange(chunk, start, chunk.length);
        }
        return rest.length <= maxLineBytes;
    }

    /** Extends the partial line from earlier chunks, completing it if possible. Returns where the next line starts. */
    private int completePartialLine(byte[] chunk, LineHandler handler) {
        int end = 0;
        while (end < chunk.length && chunk[end] != '\n') {
            end++;
        }
        byte[] line = Arrays.copyOf(rest, rest.length + end);
        System.arraycopy(chunk, 0, line, rest.length, end);
        if (end == chunk.length) {
            rest = line;
            return end;
        }
        rest = NOTHING;
        emit(line, 0, line.length, handler);
        return end + 1;
    }

    /** Emits the last line if it is unterminated. */
    void end(LineHandler handler) {
        emit(rest, 0, rest.length, handler);
        rest = NOTHING;
    }

    private void emit(byte[] bytes, int start, int end, LineHandler handler) {
        lines++;
        for (int index = start; index < end; index++) {
            if (bytes[index] != ' ' && bytes[index] != '\r' && bytes[index] != '\t') {
                handler.line(bytes, index, end - index, lines);
                return;
            }
        }
    }
}
