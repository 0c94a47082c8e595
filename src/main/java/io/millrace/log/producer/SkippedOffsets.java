package io.millrace.log.producer;

import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.LogFiles;
import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The offsets of the latest transaction markers and aborted records of a log, also after their batches are gone. Queues use them to
 * count the jobs among removed records. They are bounded, so an old offset that is not listed can still be skipped. Owned by the
 * partition's context. Any thread may call {@link #count}, so changes of the pages take their lock.
 *
 * <p>They are saved with each producer snapshot, without an fsync, in {@link LogFiles#SKIPPED_OFFSETS}:
 *
 * <pre>
 * file:   crc 4, version 4, number of ranges 4, ranges, pages
 * range:  producer ID 8, first offset 8, last offset 8
 * page:   number 8, size 4, one bit per offset
 * </pre>
 */
public final class SkippedOffsets {
    private static final Logger log = LoggerFactory.getLogger(SkippedOffsets.class);
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 12;
    private static final int RANGE_BYTES = 24;
    private static final int PAGE_OFFSETS = 8_192;
    private static final int MAX_PAGE_BYTES = 12 + PAGE_OFFSETS / Byte.SIZE;

    /** About 36 KB. Only a log with transactions has any. */
    private static final int MAX_PAGES = 32;

    private static final int MAX_OPEN_RANGES = 1_024;

    private final TreeMap<Long, BitSet> pages = new TreeMap<>();

    /** The latest ranges of open transactions, in offset order. */
    private final Deque<Range> open = new ArrayDeque<>(0);

    private boolean changed;

    private record Range(long producerId, long first, long last) {}

    /** Notes a batch of a transaction that is still open. */
    void onRecords(RecordBatch batch) {
        Range latest = open.peekLast();
        boolean continues =
                latest != null && latest.producerId() == batch.producerId() && latest.last() + 1 == batch.baseOffset();
        long first = continues ? open.removeLast().first() : batch.baseOffset();
        open.add(new Range(batch.producerId(), first, batch.lastOffset()));
        if (open.size() > MAX_OPEN_RANGES) {
            open.removeFirst();
        }
        changed = true;
    }

    /** @param firstOffset where the transaction began, or 0 if that is unknown */
    void onMarker(RecordBatch batch, boolean aborts, long firstOffset) {
        long producerId = batch.producerId();
        if (aborts) {
            open.stream()
                    .filter(range -> range.producerId() == producerId && range.last() >= firstOffset)
                    .forEach(range -> add(range.first(), range.last()));
        }
        open.removeIf(range -> range.producerId() == producerId);
        add(batch.baseOffset(), batch.lastOffset());
        changed = true;
    }

    private void add(long first, long last) {
        long lastPage = last / PAGE_OFFSETS;
        synchronized (pages) {
            for (long page = Math.max(first / PAGE_OFFSETS, lastPage - MAX_PAGES); page <= lastPage; page++) {
                pages.computeIfAbsent(page, absent -> new BitSet()).set(indexIn(page, first), indexIn(page, last + 1));
            }
            while (pages.size() > MAX_PAGES) {
                pages.pollFirstEntry();
            }
        }
    }

    private static int indexIn(long page, long offset) {
        return (int) Math.max(0, Math.min(PAGE_OFFSETS, offset - page * PAGE_OFFSETS));
    }

    /** Forgets the offsets that are about to be replayed, or to be used for other records. */
    void truncateFrom(long offset) {
        changed |= !pages.isEmpty() || !open.isEmpty();
        synchronized (pages) {
            pages.tailMap(offset / PAGE_OFFSETS)
                    .forEach((page, bits) -> bits.clear(indexIn(page, offset), PAGE_OFFSETS));
        }
        List<Range> kept = open.stream()
                .filter(range -> range.first() < offset)
                .map(range -> new Range(range.producerId(), range.first(), Math.min(range.last(), offset - 1)))
                .toList();
        open.clear();
        open.addAll(kept);
    }

    /** Returns how many offsets of an inclusive range are known to be skipped. */
    public long count(long first, long last) {
        synchronized (pages) {
            return pages.subMap(first / PAGE_OFFSETS, true, last / PAGE_OFFSETS, true).entrySet().stream()
                    .mapToLong(page -> page.getValue()
                            .get(indexIn(page.getKey(), first), indexIn(page.getKey(), last + 1))
                            .cardinality())
                    .sum();
        }
    }

    void save(Path directory) throws IOException {
        if (!changed) {
            return;
        }
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + open.size() * RANGE_BYTES + pages.size() * MAX_PAGE_BYTES)
                .putInt(0)
                .putInt(VERSION)
                .putInt(open.size());
        open.forEach(range ->
                bytes.putLong(range.producerId()).putLong(range.first()).putLong(range.last()));
        pages.forEach((page, bits) -> {
            byte[] encoded = bits.toByteArray();
            bytes.putLong(page).putInt(encoded.length).put(encoded);
        });
        bytes.flip().putInt(0, checksum(bytes));
        FileReplacement.write(directory.resolve(LogFiles.SKIPPED_OFFSETS), bytes, FileReplacement.Durability.LATER);
        changed = false;
    }

    /** Reads the file, unless the memory has newer offsets. A power failure can leave an invalid one, which counts as absent. */
    void load(Path directory) throws IOException {
        Path file = directory.resolve(LogFiles.SKIPPED_OFFSETS);
        if (changed || !pages.isEmpty() || !open.isEmpty() || !Files.exists(file)) {
            return;
        }
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        if (bytes.limit() < HEADER_BYTES || bytes.getInt() != checksum(bytes) || bytes.getInt() != VERSION) {
            log.info("Ignoring {}, which is incomplete or has another version", file);
            return;
        }
        for (int left = bytes.getInt(); left > 0; left--) {
            open.add(new Range(bytes.getLong(), bytes.getLong(), bytes.getLong()));
        }
        while (bytes.hasRemaining()) {
            long page = bytes.getLong();
            byte[] encoded = new byte[bytes.getInt()];
            bytes.get(encoded);
            synchronized (pages) {
                pages.put(page, BitSet.valueOf(encoded));
            }
        }
    }

    private static int checksum(ByteBuffer file) {
        CRC32C crc = new CRC32C();
        crc.update(file.slice(Integer.BYTES, file.limit() - Integer.BYTES));
        return (int) crc.getValue();
    }
}
