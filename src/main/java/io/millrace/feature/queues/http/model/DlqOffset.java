package io.millrace.feature.queues.http.model;

import io.millrace.http.json.Range;

/** The location of a record in a DLQ topic. Immutable. */
public record DlqOffset(
        @Range(min = 0) int partition, @Range(min = 0) long offset) {}
