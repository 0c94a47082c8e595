package io.millrace.log.record;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;

/** Record batches that were built in memory. Immutable. */
public final class HeapSlice implements RecordSlice {
    private final byte[] bytes;
    private final int start;
    private final int sizeBytes;

    private HeapSlice(byte[] bytes, int start, int sizeBytes) {
        this.start = start;
        this.bytes = bytes;
        this.sizeBytes = sizeBytes;
    }

    /** Concatenates batches. */
    public static RecordSlice of(List<ByteBuffer> batches) {
        ByteBuffer all = ByteBuffer.allocate(
                batches.stream().mapToInt(ByteBuffer::remaining).sum());
        batches.forEach(batch -> all.put(batch.duplicate()));
        return batches.isEmpty() ? RecordSlice.EMPTY : new HeapSlice(all.array(), 0, all.capacity());
    }

    /** Returns a part of an array, which must no longer change. */
    public static RecordSlice wrap(byte[] bytes, int start, int sizeBytes) {
        return new HeapSlice(bytes, start, sizeBytes);
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    @Override
    public int heapBytes() {
        return bytes.length;
    }

    @Override
    public int read(ByteBuffer destination, int sliceOffset) {
        int count = Math.min(destination.remaining(), sizeBytes - sliceOffset);
        destination.put(bytes, start + sliceOffset, count);
        return count;
    }

    @Override
    public FileChannel channel() {
        throw new IllegalStateException("a slice in memory has no file");
    }

    @Override
    public boolean mayKeepOpen() {
        return false;
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    public boolean startsWithEmptyBatch() {
        return false;
    }

    @Override
    public RecordSlice prefix(int prefixBytes) {
        return new HeapSlice(bytes, start, Math.min(prefixBytes, sizeBytes));
    }

    @Override
    public void close() {
        // Holds only heap memory.
    }
}
