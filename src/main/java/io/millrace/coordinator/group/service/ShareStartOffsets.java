package io.millrace.coordinator.group.service;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;

/**
 * The share-partition start offsets of share groups. The group coordinator stores the members of a share group, but not
 * its offsets. Thread-safe.
 */
public interface ShareStartOffsets {
    /** Rejects every request, for a broker that does not serve share consumers. */
    ShareStartOffsets UNSUPPORTED = new ShareStartOffsets() {
        @Override
        public Future<Outcome<Map<TopicPartition, Long>>> startOffsets(String groupId) {
            return unsupported(groupId);
        }

        @Override
        public Future<Outcome<Map<TopicPartition, Optional<OperationError>>>> alter(
                String groupId, Map<TopicPartition, Long> offsets) {
            return unsupported(groupId);
        }

        private <T> Future<Outcome<T>> unsupported(String groupId) {
            return Future.succeededFuture(new Outcome.Refused<>(ShareStateLifecycle.unsupportedError(groupId)));
        }
    };

    /** Returns the start offset in every partition that the group has started to consume. */
    Future<Outcome<Map<TopicPartition, Long>>> startOffsets(String groupId);

    /**
     * Resets the offsets of an empty group. Acknowledgements against the previous state are fenced.
     *
     * @return the result for each partition, in the same order; the whole request is rejected if the group has members
     */
    Future<Outcome<Map<TopicPartition, Optional<OperationError>>>> alter(
            String groupId, Map<TopicPartition, Long> offsets);
}
