package io.millrace.record;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * A run of record batch bytes in a segment file, ready to be sent. Holds its segment open until closed:
 * whoever receives a slice closes it exactly once on every path, also when the socket died.
 */
public interface RecordSlice extends AutoCloseable {
    RecordSlice EMPTY = new EmptyRecordSlice();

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
     * The file that the bytes are in, for a socket that the system sends them to without a copy through this process. Open until this
     * slice is closed; whoever asks leaves it open, since others read it too. Only for a slice with bytes.
     */
    FileChannel channel() throws IOException;

    /** Whether {@link #channel} stays within the limit on open files. If not, the slice must be sent with {@link #read}. */
    boolean mayKeepOpen();

    /** Where the slice begins in {@link #channel}. */
    long position();

    /** The beginning of this slice, which takes its place: only what is returned is to be closed. */
    RecordSlice first(int bytes);

    /** All of a slice, in memory of its own. */
    static ByteBuffer copyOf(RecordSlice slice) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
        int count = 1;
        while (bytes.hasRemaining() && count > 0) {
            count = slice.read(bytes, bytes.position());
        }
        return bytes.flip();
    }

    @Override
    void close();
}
