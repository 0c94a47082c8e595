package io.millrace.common.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Fixed-size pages outside the heap, for state that can be rebuilt. They are mapped from one temporary file, which has
 * no name on Unix and never outlives the process. The file is created with the first page, and does not shrink.
 *
 * <p>The file is filled with zeros before it is mapped, so that a full disk causes an exception here rather than a
 * fault in a later write. Confined to one thread.
 */
public final class ScratchPages implements Closeable {
    private static final int CHUNK_BYTES = 4 << 20;
    private static final int ZEROS_BYTES = 64 << 10;

    private final Path file;
    private final int pageLongs;
    private final Deque<LongBuffer> free = new ArrayDeque<>();
    private @Nullable FileChannel channel;
    private volatile long sizeBytes;

    public ScratchPages(Path file, int pageLongs) {
        this.file = file;
        this.pageLongs = pageLongs;
    }

    /** Returns a page with undefined content. */
    public LongBuffer allocate() throws IOException {
        if (free.isEmpty()) {
            grow();
        }
        return free.pop();
    }

    /** Makes a page available again. The caller must no longer use it. */
    public void release(LongBuffer page) {
        free.push(page);
    }

    /** Returns the size of the file. Any thread. */
    public long sizeBytes() {
        return sizeBytes;
    }

    private void grow() throws IOException {
        if (channel == null) {
            channel = FileChannel.open(
                    file,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        long start = sizeBytes;
        ByteBuffer zeros = ByteBuffer.allocate(ZEROS_BYTES);
        for (int written = 0; written < CHUNK_BYTES; ) {
            written +=
                    channel.write(zeros.clear().limit(Math.min(ZEROS_BYTES, CHUNK_BYTES - written)), start + written);
        }
        LongBuffer chunk = channel.map(FileChannel.MapMode.READ_WRITE, start, CHUNK_BYTES)
                .order(ByteOrder.nativeOrder())
                .asLongBuffer();
        for (int at = 0; at + pageLongs <= chunk.capacity(); at += pageLongs) {
            free.add(chunk.slice(at, pageLongs));
        }
        sizeBytes = start + CHUNK_BYTES;
    }

    /** Closes the file. Its disk space is released once the pages are unreachable. */
    @Override
    public void close() throws IOException {
        free.clear();
        if (channel != null) {
            channel.close();
        }
    }
}
