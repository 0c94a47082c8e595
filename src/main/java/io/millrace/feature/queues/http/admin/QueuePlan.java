package io.millrace.feature.queues.http.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.PlanId;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the creation or deletion of a queue does. Immutable. */
public record QueuePlan(
        boolean dryRun,
        String name,

        @Doc("The changes as sentences. Empty if the queue already is as requested")
        List<String> changes,

        @Doc("What already exists, and affects the queue") List<String> notes,
        @Doc("The topics that are deleted") List<String> deletedTopics,
        @Doc("Whether the changes affect an existing queue") boolean needsConfirmation,

        @Doc(PlanId.FIELD) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
        String planId) {}
