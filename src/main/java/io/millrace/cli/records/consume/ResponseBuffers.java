package io.millrace.cli.records.consume;

import java.nio.ByteBuffer;
import org.apache.kafka.common.memory.MemoryPool;

/**
 * Receives responses in two direct buffers, which saves allocating and copying them. Each response overwrites the previous one,
 * unless the buffers were swapped in between. Confined to one thread at a time.
 */
final class ResponseBuffers implements MemoryPool {
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private ByteBuffer other = ByteBuffer.allocate(0);

    void swap() {
        ByteBuffer previous = buffer;
        buffer = other;
        other = previous;
    }

    @Override
    public ByteBuffer tryAllocate(int sizeBytes) {
        if (sizeBytes > buffer.capacity()) {
            buffer = ByteBuffer.allocateDirect(Integer.highestOneBit(sizeBytes) << 1);
        }
        return buffer.slice(0, sizeBytes);
    }

    @Override
    public void release(ByteBuffer previouslyAllocated) {}

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public long availableMemory() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean isOutOfMemory() {
        return false;
    }
}
