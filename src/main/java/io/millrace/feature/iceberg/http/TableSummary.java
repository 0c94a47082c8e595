package io.millrace.feature.iceberg.http;

import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;

/** The size and lag of a table. Immutable. */
public record TableSummary(
        String name,
        @OneOf({"all", "latest"}) String mode,
        long rows,
        long bytes,
        int files,
        long rejected,
        long lagRecords,
        boolean lagKnown,
        long lagMs,
        long lostRecords,

        @Doc("Why the table is stalled, or empty") String error,

        long committedMs,
        long createdMs) {}
