package io.millrace.log.segment;

import static io.millrace.log.segment.TransactionIndexFile.ENTRY_BYTES;
import static io.millrace.log.segment.TransactionIndexFile.VERSION;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.Invariants;
import io.millrace.common.file.FileWrites;
import io.millrace.common.file.PortableFiles;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.FsyncFailureGuard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The aborted transactions whose markers are in one segment, in the order of their markers. Entry of 34 bytes: version 2,
 * producer id 8, first offset 8, last offset 8, last stable offset 8. The file exists only when there was one.
 *
 * <p>The heap holds the entries that are not fsynced yet and the newest of the others, which consumers at the end of the log need.
 * Older ones are read from the file. Changed by the partition's owner; reads are for any thread.
 */
public final class TransactionIndex {
    private static final int INITIAL_CAPACITY = 4;
    private static final int KEPT_ENTRIES = 64;

    private final long baseOffset;
    private volatile Path file;
    /** Loaded lazily. */
    private final AtomicReference<@Nullable Entries> cached = new AtomicReference<>();

    private final FsyncFailureGuard fsyncGuard = new FsyncFailureGuard();

    /** The entries that this object has fsynced. */
    private volatile @Nullable Entries forced;
    /** Whether the disk may hold bytes after the entries, from a failed append or a truncation. */
    private boolean truncationPending;

    private TransactionIndex(Path file, long baseOffset) {
        this.file = file;
        this.baseOffset = baseOffset;
    }

    /** Entries by their number in the file. */
    private interface Source {
        AbortedTransaction at(int index) throws IOException;
    }

    /**
     * The entries from number {@code first} to {@code count}, in an array with spare capacity. Immutable below the count: an entry is
     * stored before a larger count is published.
     */
    private static final class Entries implements Source {
        static final Entries NONE = new Entries(new AbortedTransaction[0], 0, 0);

        private final AbortedTransaction[] array;
        private final int first;
        private final int count;

        Entries(AbortedTransaction[] array, int first, int count) {
            this.array = array;
            this.first = first;
            this.count = count;
        }

        /** Copies a range, so that readers of the source are not affected by later appends. */
        static Entries of(Source source, int first, int count) throws IOException {
            AbortedTransaction[] array = new AbortedTransaction[count - first];
            for (int index = first; index < count; index++) {
                array[index - first] = source.at(index);
            }
            return new Entries(array, first, count);
        }

        static Entries newest(Source source, int count) throws IOException {
            return of(source, Math.max(0, count - KEPT_ENTRIES), count);
        }

        Entries with(AbortedTransaction added) {
            int held = count - first;
            AbortedTransaction[] grown =
                    held < array.length ? array : Arrays.copyOf(array, Math.max(INITIAL_CAPACITY, 2 * held));
            grown[held] = added;
            return new Entries(grown, first, count + 1);
        }

        @Override
        public AbortedTransaction at(int index) {
            return array[index - first];
        }

        /** Whether these include every entry whose marker is at or after an offset. */
        boolean covers(long offset) {
            return first == 0 || at(first).lastOffset() < offset;
        }
    }

    /** The number of the first entry in a range whose marker is at or after an offset; {@code count} if there is none. */
    private static int firstEndingAt(long offset, Source source, int first, int count) throws IOException {
        int low = first;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (source.at(middle).lastOffset() < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * The result of searching one index for an offset range.
     *
     * @param complete true if later segments cannot add to {@code transactions}
     */
    public record SearchResult(List<AbortedTransaction> transactions, boolean complete) {}

    /** Opens an index whose file may be missing, without reading it. */
    static TransactionIndex open(Path file, long baseOffset) {
        return new TransactionIndex(file, baseOffset);
    }

    /** Creates the index of a new segment, without checking for a file. */
    static TransactionIndex create(Path file, long baseOffset) {
        TransactionIndex index = new TransactionIndex(file, baseOffset);
        index.cached.set(Entries.NONE);
        return index;
    }

    /** Reads the file and returns why it is corrupt, if it is. A missing file is valid. */
    public Optional<String> corruption() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        long previous = baseOffset - 1;
        for (int index = 0; bytes.remaining() >= ENTRY_BYTES; index++) {
            short version = bytes.getShort();
            AbortedTransaction entry = TransactionIndexFile.decode(bytes);
            if (version != VERSION
                    || entry.producerId() < 0
                    || entry.firstOffset() < 0
                    || entry.firstOffset() > entry.lastOffset()
                    || entry.lastOffset() <= previous) {
                return Optional.of("has invalid entry " + index);
            }
            previous = entry.lastOffset();
        }
        return bytes.hasRemaining() ? Optional.of("is truncated in the middle of an entry") : Optional.empty();
    }

    private Entries entries() throws IOException {
        Entries now = cached.get();
        if (now != null) {
            return now;
        }
        Entries loaded = Entries.NONE;
        if (fileExists()) {
            try (TransactionIndexFile onDisk = openFile()) {
                loaded = Entries.newest(onDisk::at, onDisk.count());
            }
        }
        return Objects.requireNonNullElse(cached.compareAndExchange(null, loaded), loaded);
    }

    /** Writes an entry to the file immediately. If the write fails, the entry is not added. */
    public void append(AbortedTransaction transaction) throws IOException {
        Entries before = entries();
        Invariants.check(
                before.count == 0
                        || transaction.lastOffset()
                                > before.at(before.count - 1).lastOffset(),
                "marker %d of an aborted transaction is not above the last one of the segment at %d",
                transaction.lastOffset(),
                baseOffset);
        Entries after = before.with(transaction);
        try {
            write(after, before.count);
        } catch (IOException failed) {
            truncationPending = true;
            throw failed;
        }
        cached.set(after);
    }

    /** As {@link #append}, but keeps the entry if the write fails. No fsync then succeeds until {@link #restore} has written it. */
    public void appendOrDefer(AbortedTransaction transaction) throws IOException {
        Entries before = entries();
        try {
            append(transaction);
        } catch (IOException failed) {
            fsyncGuard.onWriteFailed(failed);
            cached.set(before.with(transaction));
        }
    }

    private void write(Entries entries, int from) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate((entries.count - from) * ENTRY_BYTES);
        for (int index = from; index < entries.count; index++) {
            TransactionIndexFile.encode(entries.at(index), bytes);
        }
        bytes.flip();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.truncate(FileWrites.writeFully(channel, file, bytes, (long) from * ENTRY_BYTES));
        }
    }

    /** Aborted transactions that overlap {@code fromOffset} (inclusive) to {@code toOffset} (exclusive). Any thread. */
    public SearchResult search(long fromOffset, long toOffset) throws IOException {
        Entries entries = entries();
        if (entries.covers(fromOffset)) {
            return search(entries, entries.first, entries.count, fromOffset, toOffset);
        }
        try (TransactionIndexFile onDisk = openFile()) {
            return search(
                    index -> index < entries.first ? onDisk.at(index) : entries.at(index),
                    0,
                    entries.count,
                    fromOffset,
                    toOffset);
        }
    }

    private static SearchResult search(Source source, int first, int count, long fromOffset, long toOffset)
            throws IOException {
        List<AbortedTransaction> found = new ArrayList<>();
        for (int index = firstEndingAt(fromOffset, source, first, count); index < count; index++) {
            AbortedTransaction entry = source.at(index);
            if (entry.firstOffset() < toOffset) {
                found.add(entry);
            }
            if (entry.lastStableOffset() >= toOffset) {
                return new SearchResult(
                        found, true); // Every transaction that ended later also started after the range.
            }
        }
        return new SearchResult(found, false);
    }

    /** Returns the size that the entries have in the file. Any thread. */
    public long sizeBytes() throws IOException {
        return (long) entries().count * ENTRY_BYTES;
    }

    /** Every entry. Any thread. */
    public List<AbortedTransaction> all() throws IOException {
        return search(0, Long.MAX_VALUE).transactions();
    }

    /** Durably drops the transactions whose markers are at or after {@code offsetExclusive}. */
    public void truncateTo(long offsetExclusive) throws IOException {
        dropEntriesFrom(offsetExclusive);
        if (truncationPending) {
            Entries kept = entries();
            restore();
            write(kept, kept.count);
            fsyncGuard.fsync(FileOpener.SYSTEM, file);
            truncationPending = false;
        }
    }

    private void dropEntriesFrom(long offsetExclusive) throws IOException {
        Entries before = entries();
        if (before.count == 0 || before.at(before.count - 1).lastOffset() < offsetExclusive) {
            return;
        }
        Entries after;
        try (TransactionIndexFile onDisk = new TransactionIndexFile(file)) {
            Source source = index -> index < before.first ? onDisk.at(index) : before.at(index);
            int kept = firstEndingAt(offsetExclusive, source, 0, before.count);
            after = Entries.of(source, Math.max(0, Math.min(before.first, kept - KEPT_ENTRIES)), kept);
        }
        cached.set(after);
        truncationPending = true;
    }

    /** Drops every entry and the file, to be rebuilt. */
    void clear() throws IOException {
        cached.set(Entries.NONE);
        Files.deleteIfExists(file);
    }

    /** Returns whether {@link #fsync} has nothing to do. */
    public boolean isSynced() {
        Entries now = cached.get();
        return now == null || now.count == 0 || now == forced;
    }

    /** Fsyncs the entries. Any thread. */
    public void fsync(FileOpener opener) throws IOException {
        Entries now = cached.get();
        if (now != null && now.count > 0 && now != forced) {
            fsyncGuard.fsync(opener, file);
            release(now);
        }
    }

    /** Takes entries that were fsynced off the heap, also if the owner has appended more in the meantime. */
    private void release(Entries synced) throws IOException {
        forced = synced;
        int first = synced.count - KEPT_ENTRIES;
        Entries now = cached.get();
        // A truncation in the meantime has replaced the entry objects, and what follows it is not fsynced.
        if (now != null
                && first > now.first
                && now.count >= synced.count
                && isSameEntry(now, synced, synced.count - 1)) {
            Entries kept = Entries.of(now, first, now.count);
            if (cached.compareAndSet(now, kept) && now == synced) {
                forced = kept;
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // An equal entry that was appended again is not fsynced.
    private static boolean isSameEntry(Entries one, Entries other, int index) {
        return one.at(index) == other.at(index);
    }

    /** The number of entries on the heap. */
    int onHeapCount() {
        Entries now = cached.get();
        return now == null ? 0 : now.count - now.first;
    }

    /** Rewrites the entries after a failed fsync. */
    public void restore() {
        fsyncGuard.restore(() -> {
            Entries entries = entries();
            write(entries, entries.first);
        });
    }

    public Path file() {
        return file;
    }

    private boolean fileExists() {
        synchronized (this) {
            return Files.exists(file);
        }
    }

    private TransactionIndexFile openFile() throws IOException {
        synchronized (this) {
            return new TransactionIndexFile(file);
        }
    }

    /** Renames the file, which need not exist. The lock keeps readers from taking a moved file for an empty index. */
    void renameTo(Path target) throws IOException {
        synchronized (this) {
            if (Files.exists(file)) {
                PortableFiles.move(file, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            }
            file = target;
        }
    }

    public void deleteIfExists() throws IOException {
        Files.deleteIfExists(file);
    }
}
