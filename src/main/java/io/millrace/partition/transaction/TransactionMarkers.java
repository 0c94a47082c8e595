package io.millrace.partition.transaction;

import io.millrace.common.OperationError;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * Writes transaction markers to partitions. Duplicates are harmless; the coordinator retries until each partition has
 * the marker or is deleted.
 */
public interface TransactionMarkers {
    /**
     * Writes one marker to each of its partitions, with acks=all.
     *
     * @return for each partition in order: empty if the marker is committed, otherwise the error. {@code
     *     TRANSACTION_COORDINATOR_FENCED} and {@code INVALID_PRODUCER_EPOCH} mean that a newer coordinator or producer
     *     has written, and are not retriable. {@code UNKNOWN_TOPIC_OR_PARTITION}, {@code NOT_LEADER} and all others are
     *     retried
     */
    Future<List<Optional<OperationError>>> write(TransactionMarker marker);
}
