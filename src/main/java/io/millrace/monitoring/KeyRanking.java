package io.millrace.monitoring;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.SegmentDescription;
import io.millrace.common.metrics.SpaceSaving;
import io.millrace.common.metrics.SpaceSaving.Counted;
import io.millrace.log.LogPosition;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordKey;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.RecordSlice;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Finds the most frequent keys among the latest records of a partition that this broker leads. The records are read on
 * demand, so appends pay nothing. Thread-safe because one search runs at a time, on a worker, with its own sketch.
 */
public final class KeyRanking {
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int SKETCH_KEYS = 1_000;

    private final HostedPartitions hostedPartitions;
    private final BlockingPool coldReads;
    private final AtomicBoolean searching = new AtomicBoolean();

    public KeyRanking(HostedPartitions hostedPartitions, BlockingPool coldReads) {
        this.hostedPartitions = hostedPartitions;
        this.coldReads = coldReads;
    }

    /**
     * The result of a search. Immutable.
     *
     * @param withoutKey the number of records without a key
     * @param bytes the number of bytes read
     */
    public record Ranking(
            long fromOffset, long toOffset, long records, long withoutKey, long bytes, List<Counted<RecordKey>> keys) {}

    /** Reads about the last {@code maxBytes} of a partition and ranks their keys. */
    public Future<Outcome<Ranking>> of(TopicRegistration topic, int partition, int maxBytes, int limit) {
        Optional<HostedPartition> hosted = hostedPartitions
                .find(topic.id(), partition)
                .filter(found -> found.snapshot().clientError().isEmpty());
        if (hosted.isEmpty()) {
            return Future.succeededFuture(Outcome.refused(
                    OperationError.Reason.NOT_LEADER,
                    "This broker is not the leader of " + topic.name() + "-" + partition + ". Retry the request."));
        }
        if (!searching.compareAndSet(false, true)) {
            return Future.succeededFuture(Outcome.refused(
                    OperationError.Reason.THROTTLED,
                    "This broker is already counting the keys of a partition, and handles one at a time. Retry"
                            + " shortly."));
        }
        return coldReads.run(() -> rank(hosted.get(), maxBytes, limit)).onComplete(ended -> searching.set(false));
    }

    private static Outcome<Ranking> rank(HostedPartition hosted, int maxBytes, int limit) {
        try {
            return new Search(hosted, maxBytes).run(limit);
        } catch (IOException | CorruptRecordException unreadable) {
            return Outcome.refused(
                    OperationError.Reason.STORAGE_ERROR,
                    "Failed to read " + hosted.topicPartition() + ": " + unreadable.getMessage());
        }
    }

    /** One search. Confined to its worker. */
    private static final class Search {
        private final HostedPartition hosted;
        private final LogPosition end;
        private final int maxBytes;
        private final SpaceSaving<RecordKey> sketch = new SpaceSaving<>(SKETCH_KEYS);
        private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        private Consumer<RecordKey> counter = sketch::add;
        private long next;
        private long records;
        private long withoutKey;
        private long bytes;

        private Search(HostedPartition hosted, int maxBytes) {
            this.hosted = hosted;
            this.end = hosted.snapshot().highWatermark();
            this.maxBytes = maxBytes;
        }

        private Outcome<Ranking> run(int limit) throws IOException, CorruptRecordException {
            long from = start();
            Outcome<Long> scanned = scan(from);
            return scanned instanceof Outcome.Done ? rank(from, limit) : scanned.propagate();
        }

        /** The sketch overestimates, so its keys are counted again. A key that occurs once is not hot. */
        private Outcome<Ranking> rank(long from, int limit) throws IOException, CorruptRecordException {
            Map<RecordKey, Long> counts = new HashMap<>();
            List<Counted<RecordKey>> candidates = sketch.top(SKETCH_KEYS);
            boolean exact = candidates.stream().allMatch(key -> key.error() == 0);
            candidates.forEach(key -> counts.put(key.item(), exact ? key.count() : 0));
            counter = key -> counts.computeIfPresent(key, (same, count) -> count + 1);
            return (exact ? Outcome.done(next) : scan(from))
                    .map(to -> new Ranking(
                            from,
                            to,
                            records,
                            withoutKey,
                            bytes,
                            counts.entrySet().stream()
                                    .filter(key -> key.getValue() > 1)
                                    .sorted(Map.Entry.<RecordKey, Long>comparingByValue()
                                            .reversed())
                                    .limit(limit)
                                    .map(key -> new Counted<>(key.getKey(), key.getValue(), 0))
                                    .toList()));
        }

        /** Returns the offset at which it has stopped. */
        private Outcome<Long> scan(long from) throws IOException, CorruptRecordException {
            next = from;
            records = 0;
            withoutKey = 0;
            bytes = 0;
            boolean more = true;
            // The start offset is an estimate: with uneven record sizes, the byte budget may run out before the end.
            while (more && next < end.offset() && bytes < 2L * maxBytes) {
                Outcome<RecordSlice> read = hosted.log().read(next, CHUNK_BYTES, end, true);
                if (!(read instanceof Outcome.Done<RecordSlice> done)) {
                    return read.propagate();
                }
                more = scanSlice(done.value());
            }
            return Outcome.done(next);
        }

        private long start() throws IOException {
            long left = maxBytes;
            List<SegmentDescription> segments = hosted.log().lookup().segments();
            for (int index = segments.size() - 1; index >= 0; index--) {
                SegmentDescription segment = segments.get(index);
                if (segment.sizeBytes() > left) {
                    double share = (double) left / segment.sizeBytes();
                    long offsets = (long) ((segment.endOffset() - segment.baseOffset()) * share);
                    return Math.max(hosted.log().logStartOffset(), segment.endOffset() - offsets);
                }
                left -= segment.sizeBytes();
            }
            return hosted.log().logStartOffset();
        }

        private boolean scanSlice(RecordSlice slice) throws IOException, CorruptRecordException {
            try (slice) {
                ByteBuffer into = slice.sizeBytes() > CHUNK_BYTES ? ByteBuffer.allocate(slice.sizeBytes()) : chunk;
                into.clear().limit(slice.sizeBytes());
                int count = 1;
                while (into.hasRemaining() && count > 0) {
                    count = slice.read(into, into.position());
                }
                return scanBatches(into.flip());
            }
        }

        private boolean scanBatches(ByteBuffer into) throws CorruptRecordException {
            long before = next;
            int position = 0;
            while (into.limit() - position >= RecordBatch.HEADER_BYTES) {
                RecordBatch batch = new RecordBatch().wrap(into, position);
                int sizeBytes = batch.sizeBytes();
                if (sizeBytes < RecordBatch.HEADER_BYTES || position + sizeBytes > into.limit()) {
                    break; // Partial batch at the read limit; the next read returns it.
                }
                if (!batch.isControl()) {
                    countKeys(batch);
                }
                bytes += sizeBytes;
                next = batch.lastOffset() + 1;
                position += sizeBytes;
            }
            return next > before;
        }

        private void countKeys(RecordBatch batch) throws CorruptRecordException {
            try (RecordReader reader = RecordReader.open(batch)) {
                while (reader.next()) {
                    records++;
                    ByteBuffer key = reader.key();
                    if (key == null) {
                        withoutKey++;
                    } else {
                        counter.accept(RecordKey.of(key));
                    }
                }
            }
        }
    }
}
