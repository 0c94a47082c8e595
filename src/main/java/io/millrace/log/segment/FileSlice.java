package io.millrace.log.segment;

import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordSlice;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/**
 * A byte range of a segment file. Confined to its receiver. Keeps the file readable until closed, even if the file is
 * deleted.
 */
public final class FileSlice implements RecordSlice {
    private final SegmentFile file;
    private final int position;
    private final int sizeBytes;
    private final int firstBatchBytes;
    private @Nullable FileChannel held;
    private boolean closed;

    /** Takes ownership of one reference to {@code file}. */
    public FileSlice(SegmentFile file, int position, int sizeBytes, int firstBatchBytes) {
        this.firstBatchBytes = firstBatchBytes;
        this.file = file;
        this.position = position;
        this.sizeBytes = sizeBytes;
    }

    public SegmentFile file() {
        return file;
    }

    /** Where the slice ends in its file. */
    public int endPosition() {
        return position + sizeBytes;
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    @Override
    public int read(ByteBuffer destination, int sliceOffset) throws IOException {
        int wanted = Math.min(destination.remaining(), sizeBytes - sliceOffset);
        if (wanted <= 0) {
            return 0;
        }
        int limit = destination.limit();
        destination.limit(destination.position() + wanted);
        try {
            file.readFully(destination, (long) position + sliceOffset);
            int count = wanted - destination.remaining();
            if (count == 0) {
                throw truncatedError(sliceOffset);
            }
            return count;
        } finally {
            destination.limit(limit);
        }
    }

    @Override
    public int heapBytes() {
        return 0;
    }

    @Override
    public boolean mayKeepOpen() {
        return endPosition() <= file.writtenBytes() && file.cached().mayHold();
    }

    @Override
    public FileChannel channel() throws IOException {
        FileChannel channel = held;
        if (channel == null) {
            channel = file.cached().hold();
            held = channel;
        }
        return channel;
    }

    private void unhold() {
        if (held != null) {
            held = null;
            file.cached().unhold();
        }
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public boolean startsWithEmptyBatch() {
        return firstBatchBytes == RecordBatch.HEADER_BYTES;
    }

    @Override
    public RecordSlice prefix(int bytes) {
        if (bytes >= sizeBytes) {
            return this;
        }
        unhold();
        closed = true; // The new slice takes over the file reference.
        return new FileSlice(file, position, bytes, firstBatchBytes);
    }

    private EOFException truncatedError(int sliceOffset) {
        return new EOFException(file.path() + " ends before byte " + (position + sliceOffset)
                + ", which the log had already written; the log was truncated, or another process truncated the"
                + " file");
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        unhold();
        closed = true;
        try {
            file.release();
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot close " + file.path(), failed);
        }
    }
}
