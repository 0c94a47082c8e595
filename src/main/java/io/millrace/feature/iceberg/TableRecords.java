package io.millrace.feature.iceberg;

import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.runtime.TableLog;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.cluster.SequentialReads;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;

/**
 * Reads a topic's records for its table from whichever broker leads the partition. Thread-safe because it has no state
 * of its own.
 */
record TableRecords(RoutedReads reads, RoutedOffsets offsets) implements TableLog {
    /** The timeout for one read from remote storage. After a timeout, the read is retried later. */
    private static final int REMOTE_READ_TIMEOUT_MS = 20_000;

    @Override
    public Future<Outcome<Long>> logStartOffset(TopicRegistration topic, int partition) {
        return offsets.find(ref(topic, partition), new OffsetQuery.Earliest());
    }

    @Override
    public Future<Outcome<Long>> lastStableOffset(TopicRegistration topic, int partition) {
        return offsets.find(ref(topic, partition), new OffsetQuery.Latest(FetchIsolation.LAST_STABLE_OFFSET));
    }

    @Override
    public Future<Outcome<Long>> highWatermark(TopicRegistration topic, int partition) {
        return offsets.find(ref(topic, partition), new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK));
    }

    private static PartitionRef ref(TopicRegistration topic, int partition) {
        return new PartitionRef(topic.id(), topic.name(), partition, -1);
    }

    @Override
    public Future<Outcome<ReadResult>> read(TopicRegistration topic, int partition, long offset, int maxBytes) {
        return new SequentialReads(reads, offsets, REMOTE_READ_TIMEOUT_MS)
                .read(ref(topic, partition), offset, maxBytes, FetchIsolation.LAST_STABLE_OFFSET)
                .map(outcome -> outcome.map(
                        found -> new ReadResult(found.aborted(), found.batches(), found.lastStableOffset())));
    }
}
