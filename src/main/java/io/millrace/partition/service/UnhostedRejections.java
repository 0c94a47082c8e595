package io.millrace.partition.service;

import io.millrace.common.OperationError;
import io.millrace.common.TopicId;
import io.millrace.log.record.RecordBatch;
import io.millrace.partition.dispatch.RejectedBatchTracker;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the batches that were rejected because their partition was not on this broker yet. A new partition accepts any
 * sequence number from a producer, so the next batch in flight would overtake the rejected one.
 *
 * <p>Thread-safe because the map is concurrent, and one thread at a time handles the batches of a producer.
 */
final class UnhostedRejections {
    private static final int MAX_ENTRIES = 4_096;

    /** A request identifies a topic by ID or by name. The name is not validated, so only its hash is kept. */
    private record Key(TopicId topicId, int topicHash, int partition, long producerId) {}

    private final Map<Key, RejectedBatchTracker> trackers = new ConcurrentHashMap<>();

    void onRejected(AppendCommand command, OperationError error) {
        Key key = keyOf(command);
        if (key == null) {
            return;
        }
        if (trackers.size() >= MAX_ENTRIES) {
            trackers.clear(); // Most producers have moved to another broker.
        }
        trackers.computeIfAbsent(key, absent -> new RejectedBatchTracker())
                .onRejected(command.records(), command.records().position(), error);
    }

    /** Returns whether a batch may go to its partition, which tracks the producer from then on. */
    boolean admit(AppendCommand command) {
        Key key = trackers.isEmpty() ? null : keyOf(command);
        RejectedBatchTracker tracker = key == null ? null : trackers.get(key);
        if (tracker == null) {
            return true;
        }
        if (tracker.earlierRejection(command.records(), command.records().position())
                != RejectedBatchTracker.Rejection.NONE) {
            return false;
        }
        trackers.remove(key);
        return true;
    }

    private static @Nullable Key keyOf(AppendCommand command) {
        ByteBuffer records = command.records();
        return RejectedBatchTracker.hasProducerId(records, records.position())
                ? new Key(
                        command.topicId(),
                        command.topic().hashCode(),
                        command.partition(),
                        new RecordBatch().wrap(records, records.position()).producerId())
                : null;
    }
}
