package io.millrace.log.segment;

import io.millrace.common.Invariants;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.FileWrites;
import io.millrace.common.file.PortableFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entries of an index: the last few on the heap, the others only in the file.
 *
 * <p>Changed by the partition's owner. A search on any thread sees the entries of one moment: it works on an immutable {@link View},
 * and starts again if the file was truncated, renamed or deleted meanwhile.
 */
final class IndexEntries {
    private static final Logger log = LoggerFactory.getLogger(IndexEntries.class);

    /** The tail grows beyond this only while its entries cannot be written. */
    private static final int TAIL_COUNT = 64;

    /** Entries that stay in the tail after they were written, for consumers near the log end. */
    private static final int KEPT_COUNT = 8;

    /** The owner flushes after this many new entries. */
    static final int FLUSH_COUNT = TAIL_COUNT - KEPT_COUNT;

    /** Most searches end within this many entries before the tail. */
    private static final int RECENT_COUNT = 256;

    /** The default of {@code segment.index.bytes}. */
    private static final int KAFKA_DEFAULT_INDEX_BYTES = 10 << 20;

    private static final View EMPTY = new View(0, ByteBuffer.allocate(0), 0);
    private static final SearchResult NO_MATCH = new SearchResult(0, null, null);

    /** A relative offset and a position, or a timestamp and a relative offset. */
    record Entry(long key, int value) {}

    /** Whether an entry may follow another one. Key and value before the first entry are -1. */
    interface Order {
        boolean isOrdered(long previousKey, int previousValue, long key, int value);
    }

    /** The format of an entry: a key of 4 or 8 bytes, then a value of 4. */
    record Layout(int keyBytes, Order order) {
        int entryBytes() {
            return keyBytes + Integer.BYTES;
        }

        long keyAt(ByteBuffer bytes, int at) {
            return keyBytes == Long.BYTES ? bytes.getLong(at) : bytes.getInt(at);
        }

        int valueAt(ByteBuffer bytes, int at) {
            return bytes.getInt(at + keyBytes);
        }

        Entry read(ByteBuffer bytes, int at) {
            return new Entry(keyAt(bytes, at), valueAt(bytes, at));
        }

        ByteBuffer write(ByteBuffer bytes, int at, long key, int value) {
            return (keyBytes == Long.BYTES ? bytes.putLong(at, key) : bytes.putInt(at, (int) key))
                    .putInt(at + keyBytes, value);
        }
    }

    /** The field that a search compares. Both rise from entry to entry. */
    enum Field {
        KEY,
        VALUE
    }

    /** The result of a search: how many entries are at or below the limit, the last of them, and the one after it. */
    record SearchResult(
            int count, @Nullable Entry last, @Nullable Entry next) {}

    /** The entries at one moment. The tail holds the last ones, at least one; appends write after its count. */
    private record View(int count, ByteBuffer tail, int tailCount) {
        int tailStart() {
            return count - tailCount;
        }
    }

    private final Layout layout;
    private volatile Path file;

    /** Null while the index is sealed and has not been read. */
    private final AtomicReference<@Nullable View> view = new AtomicReference<>();

    /** Raised after a view is published and before the file loses entries of older views, and after a rename. */
    private volatile int generation;

    /** Entries of the view that the file holds; -1 if the file must be recreated. Meaningless while sealed. */
    private int flushedCount;

    private boolean active;
    /** Whether the disk may still hold entries that were truncated. */
    private boolean truncationPending;

    private IndexEntries(Path file, Layout layout) {
        this.file = file;
        this.layout = layout;
    }

    static IndexEntries create(Path file, Layout layout) {
        IndexEntries entries = new IndexEntries(file, layout);
        entries.active = true;
        entries.view.set(EMPTY);
        entries.flushedCount = -1;
        return entries;
    }

    static IndexEntries open(Path file, Layout layout) {
        return new IndexEntries(file, layout);
    }

    Path file() {
        return file;
    }

    // --- Reads: any thread ---

    int count() throws IOException {
        return view().count();
    }

    /** The key of the last entry, or {@code none}. */
    long lastKey(long none) throws IOException {
        View now = view();
        return now.count() == 0 ? none : layout.keyAt(now.tail(), (now.tailCount() - 1) * layout.entryBytes());
    }

    @Nullable
    Entry last() throws IOException {
        View now = view();
        return now.count() == 0 ? null : inTail(now, now.count() - 1);
    }

    /** Finds the entries whose field is at most {@code limit}. Finds none if the file is gone: the caller then scans the segment. */
    SearchResult search(Field field, long limit) throws IOException {
        while (true) {
            int before = generation;
            SearchResult found;
            try {
                found = search(view(), field, limit);
            } catch (NoSuchFileException | EOFException gone) {
                found = NO_MATCH;
            }
            if (generation == before) {
                return found;
            }
        }
    }

    private SearchResult search(View now, Field field, long limit) throws IOException {
        int low = 0;
        int high = now.count();
        Entry last = null;
        Entry next = null;
        IndexFile opened = null;
        try {
            for (int probe = now.tailStart(); low < high; ) {
                Entry entry;
                if (probe >= now.tailStart()) {
                    entry = inTail(now, probe);
                } else {
                    opened = opened == null ? new IndexFile(file, layout) : opened;
                    entry = opened.entry(probe);
                }
                if ((field == Field.KEY ? entry.key() : entry.value()) <= limit) {
                    low = probe + 1;
                    last = entry;
                } else {
                    high = probe;
                    next = entry;
                }
                int middle = (low + high) >>> 1;
                probe = high == now.tailStart() ? Math.max(middle, high - RECENT_COUNT) : middle;
            }
        } finally {
            if (opened != null) {
                opened.close();
            }
        }
        return new SearchResult(low, last, next);
    }

    private Entry inTail(View now, int index) {
        return layout.read(now.tail(), (index - now.tailStart()) * layout.entryBytes());
    }

    private View view() throws IOException {
        View known = view.get();
        if (known != null) {
            return known;
        }
        IndexFile.Contents contents;
        try {
            contents = check();
        } catch (NoSuchFileException missing) {
            return EMPTY; // It is being deleted or renamed.
        }
        contents.corruption()
                .ifPresent(damage ->
                        log.warn("Ignoring index {} and scanning the segment instead: the index {}", file, damage));
        View loaded = endingWith(contents.count(), contents.last());
        return Objects.requireNonNullElse(view.compareAndExchange(null, loaded), loaded);
    }

    private View endingWith(int count, @Nullable Entry last) {
        return last == null
                ? EMPTY
                : new View(
                        count, layout.write(ByteBuffer.allocate(layout.entryBytes()), 0, last.key(), last.value()), 1);
    }

    private IndexFile.Contents check() throws IOException {
        while (true) {
            int before = generation;
            try (IndexFile opened = new IndexFile(file, layout)) {
                if (generation == before) { // Otherwise the name may belong to another segment's index.
                    return opened.check();
                }
            }
        }
    }

    /** Reads the file and returns why it cannot be used. */
    Optional<String> corruption() throws IOException {
        try {
            IndexFile.Contents contents = check();
            if (contents.corruption().isEmpty()) {
                view.compareAndSet(null, endingWith(contents.count(), contents.last()));
            }
            return contents.corruption();
        } catch (NoSuchFileException missing) {
            return Optional.of("is missing");
        }
    }

    // --- Changes: owner only ---

    /** Makes a sealed index appendable again, and truncates the file after its valid entries. */
    void activate() throws IOException {
        if (!active) {
            View known = view();
            view.set(known);
            flushedCount = known.count();
            active = true;
            if (Files.exists(file) && Files.size(file) > (long) known.count() * layout.entryBytes()) {
                write();
            }
        }
    }

    /**
     * Truncates the trailing zeros of a sealed index file that has Kafka's preallocated length. They must not survive a
     * clean shutdown: Kafka would read them as entries, take the last for the newest record, and delete the records as
     * dating from 1970.
     */
    void trimPreallocated(int maxBytes) throws IOException {
        int preallocatedBytes =
                Math.min(maxBytes, KAFKA_DEFAULT_INDEX_BYTES) / layout.entryBytes() * layout.entryBytes();
        if (Files.exists(file) && Files.size(file) >= preallocatedBytes) {
            activate();
            seal();
            FileReplacement.fsync(file);
        }
    }

    /** Adds an entry on the heap; {@link #flush} writes it. */
    void append(long key, int value) {
        View now = current();
        int entryBytes = layout.entryBytes();
        ByteBuffer tail = now.tail();
        int tailCount = now.tailCount();
        if (tailCount * entryBytes == tail.capacity()) {
            int kept = tailCount < TAIL_COUNT ? tailCount : Math.max(KEPT_COUNT, unflushedCount());
            int capacity = kept < TAIL_COUNT ? Math.min(TAIL_COUNT, Math.max(KEPT_COUNT, 2 * tailCount)) : 2 * kept;
            tail = ByteBuffer.allocate(capacity * entryBytes)
                    .put(0, tail, (tailCount - kept) * entryBytes, kept * entryBytes);
            tailCount = kept;
        }
        view.set(new View(now.count() + 1, layout.write(tail, tailCount * entryBytes, key, value), tailCount + 1));
    }

    int unflushedCount() {
        return current().count() - Math.max(flushedCount, 0);
    }

    private View current() {
        Invariants.check(active, "a sealed index cannot be changed");
        return Objects.requireNonNull(view.get());
    }

    /** Drops the entries whose field is above {@code limit}. */
    void truncateAbove(Field field, long limit) throws IOException {
        View now = current();
        SearchResult kept = search(field, limit);
        if (kept.count() == now.count()) {
            if (truncationPending) {
                write();
            }
            return;
        }
        int tailCount = kept.count() - now.tailStart();
        int tailBytes = tailCount * layout.entryBytes();
        replaceView(
                tailCount > 0
                        ? new View(
                                kept.count(),
                                ByteBuffer.allocate(tailBytes).put(0, now.tail(), 0, tailBytes),
                                tailCount)
                        : endingWith(kept.count(), kept.last()));
        truncationPending |= kept.count() < flushedCount;
        flushedCount = Math.min(flushedCount, kept.count());
        write(); // Immediately: entries after the log end must not come back after a crash.
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the owner writes it.
    private void replaceView(@Nullable View next) {
        view.set(next);
        generation++;
    }

    /** Drops all entries without reading them and makes the index active. */
    void clear() throws IOException {
        active = true;
        deleteIfExists();
    }

    /** As {@link #clear}, but keeps the empty file if the disk allows it. */
    void clearInPlace() throws IOException {
        active = true;
        replaceView(EMPTY);
        flushedCount = 0;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(0);
        } catch (IOException missingOrReadOnly) {
            deleteIfExists();
        }
    }

    /** Writes the entries that the file lacks. */
    void flush() throws IOException {
        if (active && flushedCount != current().count()) {
            write();
        }
    }

    private void write() throws IOException {
        View now = current();
        if (flushedCount < 0) {
            if (!Files.isRegularFile(file) || Files.size(file) > 0) {
                Files.deleteIfExists(file);
            }
            flushedCount = 0;
        }
        int entryBytes = layout.entryBytes();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer rest = now.tail()
                    .slice((flushedCount - now.tailStart()) * entryBytes, (now.count() - flushedCount) * entryBytes);
            long position = (long) flushedCount * entryBytes;
            channel.truncate(FileWrites.writeFully(channel, file, rest, position));
            if (truncationPending) {
                channel.force(false);
                truncationPending = false;
            }
        }
        flushedCount = now.count();
    }

    void seal() throws IOException {
        flush();
        active = false;
        view.set(null);
    }

    void renameTo(Path target) throws IOException {
        if (!file.equals(target) && Files.exists(file)) {
            PortableFiles.move(file, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
        file = target;
        replaceView(view.get());
    }

    void deleteIfExists() throws IOException {
        replaceView(EMPTY);
        flushedCount = -1;
        Files.deleteIfExists(file);
    }
}
