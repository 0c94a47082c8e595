package io.millrace.log.segment;

import com.sun.nio.file.ExtendedOpenOption;
import io.millrace.log.file.FileOpener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The preallocated zeros after the data in a segment file. An append that overwrites them changes neither the file
 * length nor its block allocation, so the fsync needs no file system journal commit, which is most of its cost.
 *
 * <p>The owner appends while one worker adds zeros further ahead. Invariant: the worker writes only beyond what the
 * owner has written or is writing. The owner writes past the existing zeros only under the lock that guards their
 * extension, and they are extended one chunk at a time. Zeros are written with direct I/O. An append pads its last page
 * with zeros, so that the kernel need not read the page first. See {@link BatchCursor#onlyZerosLeft} for how recovery
 * treats them.
 */
final class PreallocatedSpace {
    /** The kernel's I/O unit, or a multiple of it. */
    static final int PAGE_BYTES = 4096;

    private static final int CHUNK_BYTES = 1 << 20;
    private static final ByteBuffer ZEROS =
            ByteBuffer.allocateDirect(CHUNK_BYTES + PAGE_BYTES).alignedSlice(PAGE_BYTES);

    private final ReentrantLock growthLock = new ReentrantLock(true);

    /** Everything from the log end to here is zeroed and allocated. A multiple of the page size. */
    private volatile int endExclusive;

    /** The end of the owner's writes beyond {@link #endExclusive}. Guarded by the lock. */
    private int grownTo;

    private boolean closed;

    private final ByteBuffer fill = ZEROS.duplicate();

    /** The buffers of the owner's gathering write: an append and the padding of its last page. */
    private final ByteBuffer[] parts = {fill, fill};

    /** Creates an instance with nothing preallocated after the first {@code sizeBytes}. */
    PreallocatedSpace(int sizeBytes) {
        grownTo = sizeBytes;
    }

    private static int pageEnd(int position) {
        return (position + PAGE_BYTES - 1) & -PAGE_BYTES;
    }

    /** Returns the number of preallocated bytes after {@code position}. Any thread. */
    int remainingAfter(int position) {
        return Math.max(0, endExclusive - position);
    }

    /** Writes at the log end, overwriting any preallocated zeros. Owner only. */
    void write(FileChannel channel, ByteBuffer bytes, int position) throws IOException {
        int end = Math.addExact(position, bytes.remaining());
        if (end <= endExclusive) {
            overwrite(channel, bytes, position, end);
            return;
        }
        growthLock.lock();
        try {
            grownTo = end;
            long next = position;
            while (bytes.hasRemaining()) {
                next += channel.write(bytes, next);
            }
        } finally {
            growthLock.unlock();
        }
    }

    /** Writes a page whole if this write is the first to touch it. The other pages are already in the page cache. */
    private void overwrite(FileChannel channel, ByteBuffer bytes, int position, int end) throws IOException {
        int fillBytes = end > pageEnd(position) ? pageEnd(end) - end : 0;
        if (fillBytes == 0) {
            long next = position;
            while (bytes.hasRemaining()) {
                next += channel.write(bytes, next);
            }
            return;
        }
        parts[0] = bytes;
        fill.position(0).limit(fillBytes);
        channel.position(position);
        while (fill.hasRemaining()) {
            channel.write(parts);
        }
        parts[0] = fill; // Do not retain the caller's buffer.
    }

    /**
     * Adds zeros up to {@code target}, unless the owner has passed it or closed this object. One worker at a time;
     * blocks on disk I/O.
     *
     * @throws IOException if the disk is full, or the file system does not support direct I/O
     */
    void extendTo(int target, FileOpener opener, Path file) throws IOException {
        try (FileChannel direct = opener.open(file, StandardOpenOption.WRITE, ExtendedOpenOption.DIRECT)) {
            while (extend(direct, target)) {}
        } catch (UnsupportedOperationException without) {
            throw new IOException("direct I/O is not supported", without);
        }
    }

    private boolean extend(FileChannel direct, int target) throws IOException {
        growthLock.lock();
        try {
            int from = Math.max(endExclusive, pageEnd(grownTo));
            int sizeBytes = Math.min(CHUNK_BYTES, (target - from) & -PAGE_BYTES);
            if (closed || sizeBytes <= 0) {
                return false;
            }
            ByteBuffer piece = ZEROS.slice(0, sizeBytes);
            while (piece.hasRemaining()) {
                direct.write(piece, (long) from + piece.position());
            }
            endExclusive = from + sizeBytes;
            return true;
        } finally {
            growthLock.unlock();
        }
    }

    /** Stops preallocation. No zeros are added after this returns, so the file can be truncated. Owner only. */
    void close() {
        growthLock.lock();
        try {
            closed = true;
        } finally {
            growthLock.unlock();
        }
    }
}
