package io.millrace.storage.segment;

import io.millrace.common.Invariants;
import io.millrace.storage.file.CachedFile;
import io.millrace.storage.file.FileOpener;
import io.millrace.storage.file.OpenFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The records file of one segment: its name, its one channel and how many of its bytes count.
 *
 * <p>Written by the partition's owner at a position the owner tracks, so that a failed or half write is never part of
 * the log. Read by any thread that holds a reference, even after the file is deleted. The file is open only while {@link OpenFiles}
 * allows it. Invariant: bytes before {@link #sizeBytes} do not change, except by {@link #truncateTo}.
 */
public final class SegmentFile {
    private final CachedFile file;

    /** One for the owner and one for each reader; 0 for good once all are gone. */
    private final AtomicInteger references = new AtomicInteger(1);
    /** Bytes that belong to the log; written by the owner. */
    private volatile int sizeBytes;
    /** Whether the file may hold bytes behind {@link #sizeBytes} that are not to be written over. */
    private boolean tailIsForeign;

    /** Zeros behind {@link #sizeBytes}; written by the owner. */
    private @Nullable PreparedSpace space;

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

    /** How this file and those beside it are opened. */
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

    /** Opens the file empty, creating it where it is missing, so that later writes need no further name. */
    public void create() throws IOException {
        file.create(); // A failed roll may have left one.
    }

    /**
     * Takes a reference for a reader.
     *
     * @return false when the file has been let go and must not be used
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

    /** Gives one reference back; the last one closes the channel. */
    public void release() throws IOException {
        int left = references.decrementAndGet();
        Invariants.check(left >= 0, "released more often than retained: %d", left);
        if (left == 0) {
            file.close();
        }
    }

    /** Gives up the file's name before it is deleted or reused. Readers that hold a reference can continue. Owner. */
    public void detach() {
        closeSpace();
        file.detach(references.get() > 1);
    }

    /** Waits until the file is on disk; see {@link FileChannel#force}. */
    public void force(boolean withMetadata) throws IOException {
        file.force(withMetadata);
    }

    /**
     * Writes {@code bytes} behind the log's bytes, where nobody reads, in one system call as a rule. They count only
     * after {@link #accept}; on failure {@link #reject} is due.
     */
    public void write(ByteBuffer bytes) throws IOException {
        if (tailIsForeign) {
            cutTail();
        }
        FileChannel channel = file.pin();
        try {
            if (space != null) {
                space.write(channel, bytes, sizeBytes);
            } else {
                writeFully(channel, bytes, sizeBytes);
            }
        } finally {
            file.unpinWritten();
        }
    }

    private static void writeFully(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        long next = position;
        while (bytes.hasRemaining()) {
            next += channel.write(bytes, next);
        }
    }

    /** Makes the next {@code byteCount} written bytes part of the log. */
    public void accept(int byteCount) {
        sizeBytes = Math.addExact(sizeBytes, byteCount);
    }

    /** Removes what a failed append left behind the log's bytes, now or with the next write. */
    public void reject(Exception cause) {
        tailIsForeign = true;
        try {
            cutTail();
        } catch (IOException stillThere) {
            cause.addSuppressed(stillThere);
        }
    }

    private void cutTail() throws IOException {
        closeSpace();
        FileChannel channel = file.pin();
        try {
            if (channel.size() > sizeBytes) {
                channel.truncate(sizeBytes);
            }
        } finally {
            file.unpinWritten();
        }
        tailIsForeign = false;
    }

    /** Forgets all bytes at and behind {@code position}; on failure none is forgotten. */
    public void truncateTo(int position) throws IOException {
        Invariants.check(position <= sizeBytes, "position=%d size=%d", position, sizeBytes);
        closeSpace();
        FileChannel channel = file.pin();
        try {
            channel.truncate(position);
        } finally {
            file.unpinWritten();
        }
        sizeBytes = position;
        tailIsForeign = false;
    }

    /**
     * Leaves the file with the log's bytes only, so that a later start may trust its size.
     *
     * @return whether the file may have become shorter, which is on the disk with the next force
     */
    public boolean trim() throws IOException {
        closeSpace();
        if (!tailIsForeign) {
            return false;
        }
        cutTail();
        return true;
    }

    /** As {@link #trim}, and waits until the disk has the length. */
    public void trimForGood() throws IOException {
        if (trim()) {
            tailIsForeign = true; // If this fails the next one tries again.
            force(false);
            tailIsForeign = false;
        }
    }

    /** Zeros that are left for appends. Owner. */
    public int preparedBytes() {
        return space == null ? 0 : space.leftBehind(sizeBytes);
    }

    /**
     * Prepares the file for appends up to {@code target}, see {@link PreparedSpace}. Owner; the work is for one worker, before the next
     * is asked for, and may fail without harm.
     */
    public Preparation prepare(int target) {
        PreparedSpace present = space == null ? new PreparedSpace(sizeBytes) : space;
        space = present;
        return () -> {
            if (retain()) {
                try {
                    present.extendTo(target, opener(), path());
                } finally {
                    release();
                }
            }
        };
    }

    /** Work that blocks for the disk. */
    @FunctionalInterface
    public interface Preparation {
        void run() throws IOException;
    }

    /** Ends all preparing; what is there is cut off before the next append. Owner. */
    void closeSpace() {
        if (space != null) {
            space.close();
            space = null;
            tailIsForeign = true; // Until it is cut.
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
    int read(ByteBuffer destination, long position) throws IOException {
        FileChannel channel = file.pin();
        try {
            return channel.read(destination, position);
        } finally {
            file.unpin();
        }
    }

    /** As {@link FileChannel#transferTo}. */
    public long transferTo(long position, long count, FileChannel target) throws IOException {
        FileChannel channel = file.pin();
        try {
            return channel.transferTo(position, count, target);
        } finally {
            file.unpin();
        }
    }

    /** Writes back what was already written to {@code position}; for a disk that lost it after a failed force. */
    public void rewrite(ByteBuffer bytes, long position) throws IOException {
        FileChannel channel = file.pin();
        try {
            writeFully(channel, bytes, position);
        } finally {
            file.unpinWritten();
        }
    }

    /** As {@link #renameTo}, for a file that is to go: it may be gone already. */
    void setAside(Path target) throws IOException {
        try {
            renameTo(target);
        } catch (NoSuchFileException gone) {
            file.movedTo(target);
        }
    }

    void renameTo(Path target) throws IOException {
        file.renameTo(target);
    }

    /** Follows the file's directory, which was renamed. Owner. */
    public void movedTo(Path directory) {
        file.movedTo(directory.resolve(path().getFileName()));
    }
}
