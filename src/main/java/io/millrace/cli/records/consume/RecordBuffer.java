package io.millrace.cli.records.consume;

import java.io.OutputStream;
import java.io.PrintStream;

/** Buffers printed records without the locks that the JDK's streams take for each write. Confined to its command. */
final class RecordBuffer extends OutputStream {
    private final byte[] buffer = new byte[128 << 10];
    private final PrintStream target;
    private int size;
    private boolean hasFailed;

    RecordBuffer(PrintStream target) {
        this.target = target;
    }

    @Override
    public void write(int value) {
        if (size == buffer.length) {
            flush();
        }
        buffer[size++] = (byte) value;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (length > buffer.length - size) {
            flush();
        }
        if (length > buffer.length) {
            target.write(bytes, offset, length);
        } else {
            System.arraycopy(bytes, offset, buffer, size, length);
            size += length;
        }
    }

    @Override
    public void flush() {
        target.write(buffer, 0, size);
        size = 0;
        hasFailed = target.checkError();
    }

    /** Returns whether the last flush has failed. The reader may have closed the pipe, as {@code head} does. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** Writes all records, and returns whether that succeeded. */
    boolean tryFlush() {
        flush();
        return !hasFailed;
    }

    /** Leaves the target open. */
    @Override
    public void close() {
        flush();
    }
}
