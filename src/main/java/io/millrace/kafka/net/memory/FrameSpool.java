package io.millrace.kafka.net.memory;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file for incomplete request frames. It lets a client that stalls in the middle of a frame release its
 * memory to other clients, while keeping its connection and its request.
 *
 * <p>The file exists only while it holds a frame, and on Unix it is unlinked, so a crash leaves nothing behind.
 * Thread-safe. Every method that can throw blocks on the disk and must not run on an event loop.
 */
public final class FrameSpool implements Closeable {
    static final int BLOCK_BYTES = 16 << 10;

    private final List<Path> directories;
    private final long maxBytes;
    private final ReentrantLock lock = new ReentrantLock();
    private final BitSet usedBlocks = new BitSet();
    private @Nullable FileChannel file;
    private final AtomicLong usedBytes = new AtomicLong();

    /**
     * Creates an empty spool.
     *
     * @param directories the file is created in the first of these that is writable
     */
    public FrameSpool(List<Path> directories, long maxBytes) {
        this.directories = List.copyOf(directories);
        this.maxBytes = maxBytes;
    }

    /** The bytes of one frame that have arrived. Used by one thread at a time. */
    public final class Entry {
        private final List<Integer> blocks = new ArrayList<>();
        private int sizeBytes;

        /** Appends all remaining bytes of {@code source}. */
        public void append(ByteBuffer source) throws IOException {
            while (source.hasRemaining()) {
                if (sizeBytes == blocks.size() * BLOCK_BYTES) {
                    blocks.add(allocate());
                }
                int count = file().write(withinBlock(source, sizeBytes), position(sizeBytes));
                source.position(source.position() + count);
                sizeBytes += count;
            }
        }

        /** Fills {@code target} from the start of the entry. */
        public void read(ByteBuffer target) throws IOException {
            for (int offset = 0; target.hasRemaining(); ) {
                int count = file().read(withinBlock(target, offset), position(offset));
                if (count < 0) {
                    throw new EOFException("the spool file ended after " + offset + " of " + sizeBytes + " bytes");
                }
                target.position(target.position() + count);
                offset += count;
            }
        }

        /** Frees the blocks. */
        public void delete() throws IOException {
            List<Integer> freed = List.copyOf(blocks);
            blocks.clear();
            sizeBytes = 0;
            free(freed);
        }

        private long position(int offset) {
            return (long) blocks.get(offset / BLOCK_BYTES) * BLOCK_BYTES + offset % BLOCK_BYTES;
        }

        private static ByteBuffer withinBlock(ByteBuffer bytes, int offset) {
            return bytes.slice(bytes.position(), Math.min(bytes.remaining(), BLOCK_BYTES - offset % BLOCK_BYTES));
        }
    }

    public Entry newEntry() {
        return new Entry();
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    private int allocate() throws IOException {
        lock.lock();
        try {
            if (usedBytes.get() + BLOCK_BYTES > maxBytes) {
                throw new IOException("incomplete requests have reached queued.max.request.spool.bytes=" + maxBytes);
            }
            int block = usedBlocks.nextClearBit(0);
            usedBlocks.set(block);
            usedBytes.addAndGet(BLOCK_BYTES);
            return block;
        } finally {
            lock.unlock();
        }
    }

    private void free(List<Integer> blocks) throws IOException {
        lock.lock();
        try {
            blocks.forEach(usedBlocks::clear);
            usedBytes.addAndGet(-(long) blocks.size() * BLOCK_BYTES);
            if (usedBlocks.isEmpty()) {
                close();
            } else if (file != null) {
                file.truncate((long) usedBlocks.length() * BLOCK_BYTES);
            }
        } finally {
            lock.unlock();
        }
    }

    private FileChannel file() throws IOException {
        lock.lock();
        try {
            if (file == null) {
                file = create();
            }
            return file;
        } finally {
            lock.unlock();
        }
    }

    private FileChannel create() throws IOException {
        IOException failure = new IOException("cannot create a spool file in " + directories);
        for (Path directory : directories) {
            try {
                return FileChannel.open(
                        Files.createTempFile(directory, ".requests-", ".tmp"), READ, WRITE, DELETE_ON_CLOSE);
            } catch (IOException unusable) {
                failure.addSuppressed(unusable);
            }
        }
        throw failure;
    }

    @Override
    public void close() throws IOException {
        lock.lock();
        try {
            FileChannel open = file;
            file = null;
            if (open != null) {
                open.close();
            }
        } finally {
            lock.unlock();
        }
    }
}
