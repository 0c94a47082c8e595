package io.millrace.feature.queues.http.model;

import io.millrace.http.json.Doc;

/** The result or plan of discarding DLQ records. Immutable. */
public record DiscardResult(
        boolean dryRun,
        long records,
        @Doc("If false, repeat the request") boolean complete) {}
