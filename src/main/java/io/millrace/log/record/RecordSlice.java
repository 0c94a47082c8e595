package io.millrace.log.record;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * A range of record batch bytes in a segment file, ready to be sent. It keeps its segment open until closed. The
 * receiver must close it exactly once on every path, including after a socket failure.
 */
public interface RecordSlice extends AutoCloseable {
    RecordSlice EMPTY = new EmptyRecordSlice();

    /** The most that {@link #copyOf} reads at once. */
    int COPY_BYTES = 1 << 20;

    /** Number of bytes in the slice. */
    int sizeBytes();

    /**
     * Copies bytes from {@code sliceOffset} on into the remaining space of {@code destination}.
     *
     * @return how many bytes were copied, at least 1 unless the slice ends at {@code sliceOffset} or there is no space
     * @throws EOFException when the bytes are gone, because the log was truncated under the reader
     */
    int read(ByteBuffer destination, int sliceOffset) throws IOException;

    /**
     * Returns the underlying file channel, for zero-copy transfer to a socket. It stays open until this slice is
     * closed. The caller must not close it, because other readers share it. Only for a non-empty slice.
     */
    FileChannel channel() throws IOException;

    /** Whether {@link #channel} has all bytes and stays within the limit on open files. If not, the slice must be sent with {@link #read}. */
    boolean mayKeepOpen();

    /** The heap that the slice holds until it is closed. Records that are in a file take none. */
    int heapBytes();

    /** Where the slice begins in {@link #channel}. */
    long position();

    /** Returns true if the first batch is known to have no records. Reads nothing. */
    boolean startsWithEmptyBatch();

    /** Returns a prefix that replaces this slice. Only the returned slice must be closed. */
    RecordSlice prefix(int bytes);

    /** Copies a whole slice into a new buffer. */
    static ByteBuffer copyOf(RecordSlice slice) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
        int count = 1;
        while (bytes.position() < bytes.capacity() && count > 0) {
            // The JDK reads through a direct buffer of the same size, and keeps it for each thread.
            bytes.limit((int) Math.min(bytes.capacity(), (long) bytes.position() + COPY_BYTES));
            count = slice.read(bytes, bytes.position());
        }
        return bytes.flip();
    }

    @Override
    void close();
}
