package io.millrace.feature.queues.http.admin;

import io.millrace.feature.QueueRegistry;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import org.jspecify.annotations.Nullable;

/** The settings of a queue. An omitted field keeps its value, or gets its default. Immutable. */
public record QueueRequest(
        @Doc("How often a job is delivered before it fails: `share.delivery.count.limit`") @Nullable
        Integer attempts,

        @Doc("The delay before the second attempt, in milliseconds. It doubles with each further attempt")
        @Range(min = 0, max = QueueRegistry.Settings.MAX_BACKOFF_MS)
        @Nullable
        Long backoffMs,

        @Doc("The partitions of a new topic") @Range(min = 1, max = 100_000) @Nullable
        Integer partitions,

        @Doc("The replication factor of a new topic") @Range(min = 1, max = Short.MAX_VALUE) @Nullable
        Integer replicationFactor) {}
