package io.millrace.common.file;

import io.millrace.common.text.FileErrorMessages;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Fixed-size pages outside the heap, for state that can be rebuilt. They are mapped from one temporary file, which has
 * no name on Unix and never outlives the process. The file is created with the first page, and does not shrink.
 *
 * <p>The file is filled with zeros before it is mapped, so that a full disk causes an exception here rather than a
 * fault in a later write. Thread-safe; a page belongs to the thread that allocated it.
 */
public final class ScratchPages implements Pages, Closeable {
    private static final int CHUNK_BYTES = 4 << 20;
    private static final int ZEROS_BYTES = 64 << 10;

    private final Path file;
    private final int pageLongs;
    private final Deque<LongBuffer> free = new ArrayDeque<>();
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable FileChannel channel;
    private @Nullable Arena arena;
    private boolean closed;
    private volatile long sizeBytes;

    public ScratchPages(Path file, int pageLongs) {
        this.file = file;
        this.pageLongs = pageLongs;
    }

    @Override
    public LongBuffer allocate() throws IOException {
        lock.lock();
        try {
            if (free.isEmpty()) {
                grow();
            }
            return free.pop();
        } catch (IOException failed) {
            throw new IOException("Cannot extend " + file + ": " + FileErrorMessages.describe(failed), failed);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void release(LongBuffer page) {
        lock.lock();
        try {
            free.push(page);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the size of the file. */
    public long sizeBytes() {
        return sizeBytes;
    }

    @SuppressWarnings("MustBeClosedChecker") // The arena is closed with this object.
    private void grow() throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        if (channel == null) {
            channel = FileChannel.open(
                    file,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        if (arena == null) {
            arena = Arena.ofShared();
        }
        long start = sizeBytes;
        fillWithZeros(channel, start);
        LongBuffer chunk = channel.map(FileChannel.MapMode.READ_WRITE, start, CHUNK_BYTES, arena)
                .asByteBuffer()
                .order(ByteOrder.nativeOrder())
                .asLongBuffer();
        for (int at = 0; at + pageLongs <= chunk.capacity(); at += pageLongs) {
            free.add(chunk.slice(at, pageLongs));
        }
        sizeBytes = start + CHUNK_BYTES;
    }

    private static void fillWithZeros(FileChannel channel, long start) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocate(ZEROS_BYTES);
        try {
            for (int written = 0; written < CHUNK_BYTES; ) {
                written += channel.write(
                        zeros.clear().limit(Math.min(ZEROS_BYTES, CHUNK_BYTES - written)), start + written);
            }
        } catch (IOException failed) {
            try {
                channel.truncate(start); // A partial chunk is useless here, and the logs need the space.
            } catch (IOException alsoFailed) {
                failed.addSuppressed(alsoFailed);
            }
            throw failed;
        }
    }

    /**
     * Unmaps the pages, and releases the file's disk space. A page throws {@link IllegalStateException} afterwards, so
     * every thread that uses one must have stopped.
     */
    @Override
    public void close() throws IOException {
        lock.lock();
        try {
            closed = true;
            free.clear();
            if (arena != null) {
                arena.close();
                arena = null;
            }
            if (channel != null) {
                channel.close();
            }
        } finally {
            lock.unlock();
        }
    }
}
