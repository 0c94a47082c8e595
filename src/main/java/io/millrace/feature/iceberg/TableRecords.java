package io.millrace.feature.iceberg;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.runtime.TableLog;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.List;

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
        PartitionRead read = new PartitionRead(topic.id(), topic.name(), partition, offset, maxBytes, -1, -1);
        FetchCommand command =
                new FetchCommand(FetchIsolation.LAST_STABLE_OFFSET, 1, maxBytes, REMOTE_READ_TIMEOUT_MS, List.of(read));
        return reads.read(command)
                .map(outcomes -> outcomes.get(0))
                .compose(found -> isEmpty(found)
                        ? offsets.find(ref(topic, partition), new OffsetQuery.EarliestLocal())
                                .compose(local -> local instanceof Outcome.Done<Long> done && done.value() <= offset
                                        ? Future.succeededFuture(found.map(TableRecords::found))
                                        : readRemote(topic, partition, offset, command))
                        : Future.succeededFuture(found.map(TableRecords::found)));
    }

    private static boolean isEmpty(Outcome<InMemoryFetchResult> found) {
        return found instanceof Outcome.Done<InMemoryFetchResult> done
                && !done.value().batches().hasRemaining();
    }

    /**
     * Records that are no longer on local disk may still be loading from remote storage, so an empty first response
     * does not mean that there are none.
     */
    private Future<Outcome<ReadResult>> readRemote(
            TopicRegistration topic, int partition, long offset, FetchCommand command) {
        return reads.await(command)
                .compose(bytes -> bytes > 0
                        ? read(topic, partition, offset, command.maxBytes())
                        : Future.succeededFuture(Outcome.refused(
                                Reason.STORAGE_ERROR,
                                "Cannot read " + topic.name() + "-" + partition + " at offset " + offset
                                        + " from remote storage. See the log of its broker for the cause.")));
    }

    private static ReadResult found(InMemoryFetchResult read) {
        return new ReadResult(read.aborted(), read.batches());
    }
}
