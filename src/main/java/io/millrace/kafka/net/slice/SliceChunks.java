package io.millrace.kafka.net.slice;

import io.millrace.kafka.net.memory.ResponseMemory;
import io.millrace.log.record.RecordSlice;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * Reads a record slice in chunks, for sockets that cannot use zero-copy (TLS). Owned by the socket it was written to.
 * At most one chunk is in memory at a time.
 */
final class SliceChunks implements ChunkedInput<ByteBuf> {
    /** Left free in each chunk, so that the encrypted chunk still fits the allocator's size class. */
    private static final int TLS_OVERHEAD_DIVISOR = 64;

    private final RecordSlice slice;
    private final Consumer<IOException> onReadFailure;
    private final ResponseMemory memory;
    private int position;

    /** The size of the last chunk. The socket requests the next chunk only after sending it. */
    private int heldBytes;

    /**
     * Wraps a slice.
     *
     * @param onReadFailure called if the records cannot be read, so that the rest of the response cannot be sent
     */
    SliceChunks(RecordSlice slice, ResponseMemory memory, Consumer<IOException> onReadFailure) {
        this.memory = memory;
        this.slice = slice;
        this.onReadFailure = onReadFailure;
    }

    @Override
    public boolean isEndOfInput() {
        return position >= slice.sizeBytes();
    }

    @Override
    public ByteBuf readChunk(ByteBufAllocator allocator) throws IOException {
        int chunkBytes = memory.nextChunkBytes();
        int sizeBytes = Math.min(chunkBytes - chunkBytes / TLS_OVERHEAD_DIVISOR, slice.sizeBytes() - position);
        hold(sizeBytes);
        ByteBuf chunk = allocator.directBuffer(sizeBytes);
        try {
            ByteBuffer target = chunk.nioBuffer(0, sizeBytes);
            int count = slice.read(target, position);
            if (count <= 0) {
                throw new EOFException(
                        "a record slice ended after " + position + " of " + slice.sizeBytes() + " bytes");
            }
            position += count;
            return chunk.writerIndex(count);
        } catch (IOException failed) {
            chunk.release();
            onReadFailure.accept(failed);
            throw failed;
        }
    }

    private void hold(int bytes) {
        if (bytes != heldBytes) {
            memory.addChunkBytes(bytes - heldBytes);
            heldBytes = bytes;
        }
    }

    @Deprecated
    @Override
    @SuppressWarnings("InlineMeSuggester") // Our code never calls this overload.
    public ByteBuf readChunk(ChannelHandlerContext context) throws IOException {
        return readChunk(context.alloc());
    }

    @Override
    public long length() {
        return slice.sizeBytes();
    }

    @Override
    public long progress() {
        return position;
    }

    @Override
    public void close() {
        hold(0);
        slice.close();
    }
}
