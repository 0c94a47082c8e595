package io.millrace.log.producer;

import static io.millrace.log.producer.ProducerEntries.ENTRY_BYTES;
import static io.millrace.log.producer.ProducerSnapshot.HEADER_BYTES;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * An immutable file of producers that were evicted from the heap, sorted by ID. Any thread may read it.
 *
 * @param expiredUpToMs producers that were last active at or before this time have expired since the file was written
 */
record SpillFile(Path path, long sizeBytes, SpillSummary summary, long expiredUpToMs) {
    /** The binary search ends with one read of this many entries. */
    private static final int SCAN_ENTRIES = 64;

    /** The heap that this object, its path and its summary take, without the filter. */
    static final int HEAP_BYTES = 400;

    SpillFile expiredUpTo(long timestampMs) {
        return new SpillFile(path, sizeBytes, summary, Math.max(expiredUpToMs, timestampMs));
    }

    SpillFile movedTo(Path directory) {
        return new SpillFile(directory.resolve(path.getFileName()), sizeBytes, summary, expiredUpToMs);
    }

    boolean isExpired() {
        return summary.newestTimestampMs() <= expiredUpToMs;
    }

    ProducerCursor cursor() throws IOException {
        return new SnapshotReader(path, expiredUpToMs);
    }

    /** The entries or the tombstone of a producer; null if this file has neither. */
    @Nullable
    ProducerEntries find(long producerId) throws IOException {
        if (!summary.mayContain(producerId)) {
            return null;
        }
        ByteBuffer block = readAround(producerId);
        ProducerEntries entries = new ProducerEntries();
        for (int at = 0; at < block.limit(); at += ENTRY_BYTES) {
            if (block.getLong(at) == producerId) {
                entries.add(block, at);
            }
        }
        if (entries.isEmpty()) {
            return null;
        }
        entries.expireUpTo(expiredUpToMs);
        return entries;
    }

    /** Reads a block that has all entries of a producer, if there are any. */
    private ByteBuffer readAround(long producerId) throws IOException {
        long count = (sizeBytes - HEADER_BYTES) / ENTRY_BYTES;
        ByteBuffer block =
                ByteBuffer.allocate((int) Math.min(count, SCAN_ENTRIES + ProducerState.MAX_BATCHES) * ENTRY_BYTES);
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            long low = 0; // The producer's first entry is at an index from low to high.
            long high = count;
            while (high - low > SCAN_ENTRIES) {
                long middle = (low + high) >>> 1;
                if (read(channel, block, middle, Long.BYTES).getLong(0) < producerId) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return read(
                    channel, block, low, (int) (Math.min(count, high + ProducerState.MAX_BATCHES) - low) * ENTRY_BYTES);
        }
    }

    private ByteBuffer read(FileChannel channel, ByteBuffer block, long index, int bytes) throws IOException {
        return ProducerSnapshot.read(path, channel, block.clear().limit(bytes), HEADER_BYTES + index * ENTRY_BYTES);
    }
}
