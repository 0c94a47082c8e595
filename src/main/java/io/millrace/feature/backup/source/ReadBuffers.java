package io.millrace.feature.backup.source;

import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/** The few direct buffers through which files reach the socket without a copy on the heap. Only the backup lane takes them. */
final class ReadBuffers {
    private final Queue<ByteBuffer> free = new ArrayBlockingQueue<>(BackupCoordinator.CONCURRENT_READS);
    private int allocated;

    /** Returns a buffer with this many bytes remaining. It is on the heap if all others are in use. */
    ByteBuffer take(int sizeBytes) {
        ByteBuffer buffer = free.poll();
        if (buffer == null && allocated < BackupCoordinator.CONCURRENT_READS) {
            buffer = ByteBuffer.allocateDirect(BackupCoordinator.MAX_READ_BYTES);
            allocated++;
        }
        return buffer == null ? ByteBuffer.allocate(sizeBytes) : buffer.clear().limit(sizeBytes);
    }

    /** Call at most once for each {@link #take}, on any thread. */
    void release(ByteBuffer buffer) {
        if (buffer.isDirect()) {
            free.add(buffer);
        }
    }
}
