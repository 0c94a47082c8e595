package io.millrace.feature.queues.http.admin;

import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A queue and its jobs. Immutable. */
public record QueueDescription(
        String name,

        @Doc("Null without DESCRIBE_CONFIGS on the group") @Nullable
        Policy policy,

        @Doc("One entry, unless the share group consumes several topics")
        List<QueueSummary> topics) {
    /** How jobs are delivered. Durations are in milliseconds. */
    public record Policy(
            int attempts,
            long backoffMs,
            long maxBackoffMs,
            long lockMs,
            boolean readCommitted,
            boolean orderedByKey,
            boolean keepsFailedJobs) {}
}
