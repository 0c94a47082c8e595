package io.millrace.feature.queues.http.admin;

import io.millrace.feature.queues.http.queue.QueueCountsResource;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The jobs of a queue in one topic. Immutable. */
public record QueueSummary(
        String name,
        String topic,

        @Doc("Whether retention waits for the unfinished jobs")
        boolean retentionHold,

        @Doc("Null while a partition is unavailable") QueueCountsResource.@Nullable JobCounts jobs,

        @Doc("The age of the oldest unfinished job, in milliseconds, or null if it is unknown") @Nullable
        Long oldestJobAgeMs,

        @Doc("What holds back waiting jobs, or why the counts are unknown")
        List<String> problems) {}
