package io.millrace.feature.schedules.delivery;

import io.millrace.common.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The partitions whose appends still failed after the delivery timeout, although the metadata shows them as available.
 * They count as unavailable for the records that were due by then. Confined to the dispatcher's thread.
 */
final class FailedAppends {
    private final Map<TopicPartition, Failure> failures = new HashMap<>();

    private record Failure(String error, long dueByMs) {}

    void add(TopicPartition partition, String error, long dueByMs) {
        failures.put(partition, new Failure("Failed to append to " + partition + ": " + error, dueByMs));
    }

    /** Returns why a record with this due time is not sent to a partition again. */
    Optional<String> errorFor(TopicPartition partition, long dueMs) {
        return Optional.ofNullable(failures.get(partition))
                .filter(failure -> dueMs <= failure.dueByMs())
                .map(Failure::error);
    }

    void clear() {
        failures.clear();
    }
}
