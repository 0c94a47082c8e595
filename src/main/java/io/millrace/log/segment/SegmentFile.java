package io.millrace.log.segment;

import io.millrace.common.Invariants;
import io.millrace.common.file.FileWrites;
import io.millrace.common.file.PortableFiles;
import io.millrace.log.file.CachedFile;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.file.RecordDestruction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The log file of one segment: its path, its single channel and its logical size.
 *
 * <p>The partition's owner writes at a position that it tracks, so a failed or partial write never becomes part of the
 * log. Any thread that holds a reference may read, even after the file is deleted. The newest bytes may be only in a {@link SegmentTail}; every fsync writes them first.
 * The file is open only while {@link
 * OpenFiles} allows it. Invariant: bytes before {@link #sizeBytes} change only through {@link #truncateTo}.
 */
public final class SegmentFile {
    private final CachedFile file;

    /** One for the owner and one for each reader. Once 0, it stays 0. */
    private final AtomicInteger references = new AtomicInteger(1);
    /** Bytes that belong to the log; written by the owner. */
    private volatile int sizeBytes;
    /** Whether the file may hold bytes after {@link #sizeBytes} that must be truncated rather than overwritten. */
    private boolean hasRemains;

    /** Created by the owner on first use. */
    private volatile @Nullable SegmentTail tail;

    /** The number of truncations, including those of failed writes. Owner only. */
    private int truncations;

    /** The value of {@link #fsyncFailures} before the last successful flush. */
    private volatile int repairedFailures;

    public SegmentFile(OpenFiles files, Path path, int sizeBytes) {
        this(new CachedFile(files, path, true), sizeBytes);
    }

    private SegmentFile(CachedFile file, int sizeBytes) {
        this.file = file;
        this.sizeBytes = sizeBytes;
    }

    /** A file that stays open from its first use until it is released. */
    public SegmentFile(FileOpener opener, Path path, int sizeBytes) {
        this(OpenFiles.unlimited(opener), path, sizeBytes);
    }

    /** An empty file for a cached copy of records, which is never fsynced. */
    public static SegmentFile ofCache(OpenFiles files, Path path) {
        return new SegmentFile(new CachedFile(files, path, false), 0);
    }

    /** Returns the opener for this file and its siblings. */
    public FileOpener opener() {
        return file.opener();
    }

    public Path path() {
        return file.path();
    }

    /** Whether a read can start without opening the file. */
    public boolean isOpen() {
        return file.isOpen();
    }

    CachedFile cached() {
        return file;
    }

    public int sizeBytes() {
        return sizeBytes;
    }

    /** Creates or empties the file and opens it, so that later writes need no new directory entry. */
    public void create() throws IOException {
        RecordDestruction.recreate(file, DestructionReason.NO_RECORDS); // A failed roll may have left an empty one.
    }

    /**
     * Acquires a reference for a reader.
     *
     * @return false if the file has been released and must not be used
     */
    public boolean retain() {
        while (true) {
            int count = references.get();
            if (count == 0) {
                return false;
            }
            if (references.compareAndSet(count, count + 1)) {
                return true;
            }
        }
    }

    /** Releases one reference. The last release closes the channel. */
    public void release() throws IOException {
        int left = references.decrementAndGet();
        Invariants.check(left >= 0, "released more often than retained: %d", left);
        if (left == 0) {
            discardTail();
            file.close();
        }
    }

    /** Gives up the file's name before it is deleted or reused. Readers that hold a reference can continue. Owner. */
    public void detach() {
        file.detach(references.get() > 1);
    }

    /** As {@link #detach} and {@link #release}, with no moment at which a new reader gets a file that cannot be opened. Owner. */
    void detachAndRelease() throws IOException {
        if (references.compareAndSet(1, 0)) {
            discardTail();
            file.close();
        } else {
            file.detach(true);
            release();
        }
    }

    /** Fsyncs the file; see {@link FileChannel#force}. */
    public void fsync(boolean withMetadata) throws IOException {
        writeTail();
        file.fsync(withMetadata);
    }

    /**
     * Fsyncs any unsynced writes on behalf of someone other than the log's flush. A failed fsync is counted in {@link #fsyncFailures}, and
     * the next {@link #fsync} reports it. Any thread.
     */
    public void fsyncIfWritten() throws IOException {
        fsyncIfWritten(Integer.MAX_VALUE);
    }

    /** As {@link #fsyncIfWritten()}, but leaves the batches from a position on in memory. */
    public void fsyncIfWritten(int endPosition) throws IOException {
        if (retain()) {
            try {
                writeTail(endPosition);
                file.syncEarly();
            } finally {
                release();
            }
        }
    }

    /** Any thread. */
    public int fsyncFailures() {
        return file.fsyncFailures();
    }

    /** Records that a flush succeeded which started when {@link #fsyncFailures} had this value. */
    public void markRepaired(int failures) {
        repairedFailures = failures;
    }

    /** Returns whether an fsync has failed since the last successful flush, so that unflushed bytes may never reach the disk. */
    public boolean needsRepair() {
        return fsyncFailures() != repairedFailures;
    }

    /** Owner only. */
    public int truncations() {
        return truncations;
    }

    /**
     * Writes {@code bytes} after the logical end, normally in one system call. They are invisible to readers until
     * {@link #commitWrite}. On failure the caller must call {@link #rollBackWrite}.
     */
    public void write(ByteBuffer bytes) throws IOException {
        if (hasRemains) {
            truncateRemains();
        }
        writeTail();
        rewrite(bytes, sizeBytes);
    }

    /**
     * As {@link #write(ByteBuffer)}, and keeps a copy in memory if there is room.
     *
     * @param deferred whether that copy is enough for now, so that no system call is made
     */
    public void write(ByteBuffer bytes, TailMemory memory, boolean deferred) throws IOException {
        int index = bytes.position();
        int length = bytes.remaining();
        if (deferred && !hasRemains && !memory.isFailing()) {
            if (!addToTail(memory, bytes, index, length, false)) {
                write(bytes);
            }
        } else {
            write(bytes);
            addToTail(memory, bytes, index, length, true);
        }
    }

    private boolean addToTail(TailMemory memory, ByteBuffer bytes, int index, int length, boolean inFile) {
        SegmentTail present = tail;
        if (present == null) {
            present = new SegmentTail(memory, this);
            tail = present;
        }
        if (present.add(bytes, index, length, inFile)) {
            return true;
        }
        memory.makeRoom(length);
        return present.add(bytes, index, length, inFile);
    }

    /** Writes the bytes that are only in memory. Any thread that holds a reference. */
    public void writeTail() throws IOException {
        writeTail(Integer.MAX_VALUE);
    }

    private void writeTail(int endPosition) throws IOException {
        SegmentTail present = tail;
        if (present != null) {
            present.write(endPosition);
        }
    }

    /** Uses the channel's position, so only the holder of the tail's write lock may call it. */
    void writeGathering(ByteBuffer[] parts, int position) throws IOException {
        FileChannel channel = file.pin();
        try {
            channel.position(position);
            FileWrites.writeFully(channel, path(), parts);
        } finally {
            file.unpinWritten();
        }
    }

    /** Returns how many of the log's bytes the kernel has. Any thread. */
    public int writtenBytes() {
        int size = sizeBytes; // First, because a tail is created before its bytes are counted.
        SegmentTail present = tail;
        return present == null ? size : present.writtenBytes();
    }

    public boolean isInMemory(int position, int length) {
        SegmentTail present = tail;
        return present != null && present.contains(position, position + length);
    }

    /** Copies the bytes at {@code position} as far as they are in memory, and returns their number. Any thread. */
    public int readFromMemory(ByteBuffer destination, long position) {
        SegmentTail present = tail;
        return present == null ? 0 : present.read(destination, position);
    }

    /** Records that no flush needs the bytes before {@code position} anymore. */
    public void onFlushed(int position) {
        SegmentTail present = tail;
        if (present != null) {
            present.onFlushed(position);
        }
    }

    /** Releases the memory of the bytes that are written and flushed. Any thread. */
    public void evictTail() {
        SegmentTail present = tail;
        if (present != null) {
            present.evict(false);
        }
    }

    private void drainTail() throws IOException {
        writeTail();
        discardTail();
    }

    /** Gives up the bytes that are only in memory, if there are any. */
    public void discardTail() {
        SegmentTail present = tail;
        if (present != null) {
            present.discard();
            tail = null;
        }
    }

    /** Makes the next {@code byteCount} written bytes part of the log. */
    public void commitWrite(int byteCount) {
        sizeBytes = Math.addExact(sizeBytes, byteCount);
    }

    /** Truncates the remains of a failed append, either now or before the next write. */
    public void rollBackWrite(Throwable cause) {
        hasRemains = true;
        try {
            truncateRemains();
        } catch (IOException stillThere) {
            cause.addSuppressed(stillThere);
        }
    }

    private void truncateRemains() throws IOException {
        truncations++;
        drainTail();
        FileChannel channel = file.pin();
        try {
            if (channel.size() > sizeBytes) {
                RecordDestruction.truncate(
                        channel, path(), sizeBytes, new DestructionReason.UncommittedTail(sizeBytes));
            }
        } finally {
            file.unpinWritten();
        }
        hasRemains = false;
    }

    /** Removes all bytes at and after {@code position}. On failure nothing is removed. */
    public void truncateTo(int position, DestructionReason reason) throws IOException {
        Invariants.check(position <= sizeBytes, "position=%d size=%d", position, sizeBytes);
        truncations++;
        drainTail();
        FileChannel channel = file.pin();
        try {
            RecordDestruction.truncate(channel, path(), position, reason);
        } finally {
            file.unpinWritten();
        }
        sizeBytes = position;
        hasRemains = false;
    }

    /** As {@link #truncateTo}, and durably. The log's next flush also learns of a failed fsync. */
    public void truncateAndFsync(int position, DestructionReason reason) throws IOException {
        int failures = fsyncFailures();
        truncateTo(position, reason);
        fsyncIfWritten();
        if (fsyncFailures() != failures) {
            throw new IOException("Cannot fsync " + path() + " after its truncation");
        }
    }

    /**
     * Gives the file exactly its logical size, so that the next startup can trust its length.
     *
     * @return whether the file may have shrunk, which becomes durable with the next fsync
     */
    public boolean trim() throws IOException {
        drainTail();
        if (!hasRemains) {
            return false;
        }
        truncateRemains();
        return true;
    }

    /** As {@link #trim}, and fsyncs the new length. */
    public void trimAndFsync() throws IOException {
        if (trim()) {
            hasRemains = true; // If the fsync fails, the next call retries it.
            fsync(false);
            hasRemains = false;
        }
    }

    /** Reads into {@code destination} until it is full or the file ends. */
    public void readFully(ByteBuffer destination, long position) throws IOException {
        long next = position;
        while (destination.hasRemaining()) {
            int count = read(destination, next);
            if (count < 0) {
                return;
            }
            next += count;
        }
    }

    /** As {@link FileChannel#read(ByteBuffer, long)}. */
    private int read(ByteBuffer destination, long position) throws IOException {
        int copied = readFromMemory(destination, position);
        if (copied > 0) {
            return copied;
        }
        FileChannel channel = file.pin();
        try {
            return channel.read(destination, position);
        } finally {
            file.unpin();
        }
    }

    /** As {@link FileChannel#transferTo}. */
    public long transferTo(long position, long count, FileChannel target) throws IOException {
        writeTail();
        FileChannel channel = file.pin();
        try {
            return channel.transferTo(position, count, target);
        } finally {
            file.unpin();
        }
    }

    /** Rewrites bytes at {@code position} that a failed fsync or a power failure may have lost. */
    public void rewrite(ByteBuffer bytes, long position) throws IOException {
        FileChannel channel = file.pin();
        try {
            FileWrites.writeFully(channel, path(), bytes, position);
        } finally {
            file.unpinWritten();
        }
    }

    /** As {@link #renameTo}, for a file that is being deleted and may already be missing. */
    void renameForDeletion(Path target) throws IOException {
        if (PortableFiles.isWindows(target) && !target.equals(path())) {
            // An earlier segment that a reader has open can be deleted, but not replaced.
            RecordDestruction.delete(target, DestructionReason.MARKED);
        }
        try {
            renameTo(target);
        } catch (NoSuchFileException gone) {
            file.movedTo(target);
        }
    }

    void renameTo(Path target) throws IOException {
        file.renameTo(target);
    }

    /** Updates the path after the directory was renamed. Owner only. */
    public void movedTo(Path directory) {
        file.movedTo(directory.resolve(path().getFileName()));
    }
}
