package io.millrace.log.record;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** The empty slice. Immutable. */
final class EmptyRecordSlice implements RecordSlice {
    @Override
    public boolean startsWithEmptyBatch() {
        return false;
    }

    @Override
    public RecordSlice prefix(int bytes) {
        return this;
    }

    @Override
    public int sizeBytes() {
        return 0;
    }

    @Override
    public int read(ByteBuffer destination, int sliceOffset) {
        return 0;
    }

    @Override
    public FileChannel channel() {
        throw new IllegalStateException("an empty slice has no file");
    }

    @Override
    public int heapBytes() {
        return 0;
    }

    @Override
    public boolean mayKeepOpen() {
        return true;
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    public void close() {
        // Holds nothing.
    }
}
