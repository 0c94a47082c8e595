package io.millrace.feature.queues.partition;

import io.millrace.common.PartitionId;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.HeapSlice;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordSlice;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchedPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest read of a share-partition whose consumers take a few records at a time. Their next fetches are served from it, without
 * a read on another thread. Owned by its {@link UnorderedReader}, and so valid for one leader epoch.
 */
final class RecentRead {
    /** Frees the memory of idle partitions. */
    private static final long KEEP_MS = 250;

    /** Holds the largest batch that producers send by default, which would otherwise be read again for each job. */
    private static final int MAX_BYTES = 1 << 20;

    private static final int BATCH_ENTRY_BYTES = 80;

    private final HostedShareGroup host;
    private final PartitionId partition;
    private long lastReadMs;
    private @Nullable Kept kept;

    /** @param batchEnds the end position of each whole batch, by its last offset */
    private record Kept(
            FetchedPartition read,
            FetchIsolation isolation,
            long firstOffset,
            ByteBuffer bytes,
            TreeMap<Long, Integer> batchEnds) {}

    RecentRead(HostedShareGroup host, PartitionId partition) {
        this.host = host;
        this.partition = partition;
        this.lastReadMs = host.services().clock().monotonicMs() - KEEP_MS;
    }

    /** Returns the batches from {@code first} to {@code last}, if all are kept and still in the log. */
    Optional<FetchedPartition> find(long first, long last, int maxBytes, FetchIsolation isolation) {
        if (kept == null || kept.isolation() != isolation || first < kept.firstOffset() || !isReadable(first)) {
            return Optional.empty();
        }
        Map.Entry<Long, Integer> before = kept.batchEnds().lowerEntry(first);
        Map.Entry<Long, Integer> end = kept.batchEnds().ceilingEntry(last);
        int start = before == null ? 0 : before.getValue();
        if (end == null || end.getValue() - start > maxBytes) {
            return Optional.empty();
        }
        FetchedPartition read = kept.read();
        return Optional.of(new FetchedPartition(
                read.highWatermark(),
                read.lastStableOffset(),
                read.logStartOffset(),
                read.abortedTransactions(),
                HeapSlice.wrap(arrayOf(kept.bytes()), start, end.getValue() - start),
                Optional.empty()));
    }

    /** False for a view, whose filter and masks can change. */
    private boolean isReadable(long offset) {
        return host.services()
                .hosted()
                .find(partition.topicId(), partition.partition())
                .filter(hosted -> hosted.firstOffset() <= offset
                        && hosted.snapshot().clientError().isEmpty())
                .isPresent();
    }

    /** Keeps a copy of a read if it closely follows another, and has records for several fetches. */
    void offer(FetchedPartition read, long offset, FetchIsolation isolation, long bytesPerFetch)
            throws IOException, CorruptRecordException {
        long nowMs = host.services().clock().monotonicMs();
        boolean busy = kept != null || nowMs - lastReadMs < KEEP_MS;
        lastReadMs = nowMs;
        int sizeBytes = read.records().sizeBytes();
        if (!busy
                || sizeBytes > MAX_BYTES
                || sizeBytes < 4 * bytesPerFetch
                || !isReadable(offset)
                || !host.heap().admitsCaching()) {
            return;
        }
        ByteBuffer bytes = RecordSlice.copyOf(read.records());
        TreeMap<Long, Integer> batchEnds = new TreeMap<>();
        try (LogCursor cursor = LogCursor.over(bytes, offset)) {
            while (cursor.nextBatch()) {
                batchEnds.put(
                        cursor.batch().lastOffset(),
                        cursor.position() + cursor.batch().sizeBytes());
            }
        }
        if (kept == null) {
            host.services().vertx().setTimer(KEEP_MS, due -> {
                kept = null;
                lastReadMs = host.services().clock().monotonicMs();
                host.notifyIdle(); // Also updates the heap usage, unless the group is gone.
            });
        }
        kept = new Kept(read, isolation, offset, bytes, batchEnds);
    }

    @SuppressWarnings("ByteBufferBackingArray") // The copy has an array of its own.
    private static byte[] arrayOf(ByteBuffer copy) {
        return copy.array();
    }

    long heapBytes() {
        return kept == null
                ? 0
                : kept.bytes().capacity()
                        + (long) BATCH_ENTRY_BYTES * kept.batchEnds().size();
    }
}
