package io.millrace.feature.queues.http.model;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.json.OneOf;
import org.jspecify.annotations.Nullable;

/** The latest redrive task of a DLQ topic. This is also its stored format. Immutable. */
public record RedriveStatus(
        @OneOf({"none", "running", "done", "cancelled", "failed"})
        String state,

        @JsonUnwrapped @Nullable Task task,
        @JsonInclude(NON_DEFAULT) boolean dryRun) {
    /** The status of a topic that has never had a task. */
    public static final RedriveStatus NONE = new RedriveStatus("none", null, false);

    public RedriveStatus {
        task = state.equals("none") ? null : task; // Jackson never reads an unwrapped record as null.
    }

    /** The parameters and progress of a task. */
    public record Task(
            String filter,
            boolean again,
            @Nullable Long max,
            @OneOf({"auto", "group", "source", "topic"}) String to,
            @Nullable String topic,
            int rate,
            long beganMs,
            @Nullable Long endedMs,
            long redriven,
            long failed,
            String message,
            @JsonInclude(NON_DEFAULT) boolean inPlaceOnly) {}
}
