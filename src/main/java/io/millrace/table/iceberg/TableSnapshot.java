package io.millrace.table.iceberg;

import java.util.Map;

/**
 * What a table held after one commit. Immutable.
 *
 * @param sequence counts the commits of the table from 1 on; see {@link TableVersion#snapshotId}
 * @param operation Iceberg's word for what the commit did
 * @param schemaId of the columns that the table had
 * @param expiredMs when it was taken out of the metadata, and 0 before: who has found it still may read it for a while
 */
public record TableSnapshot(
        long sequence,
        long timestampMs,
        Operation operation,
        int schemaId,
        Map<String, String> summary,
        long expiredMs) {
    public TableSnapshot {
        summary = Map.copyOf(summary);
    }

    /** What a commit did, in Iceberg's words. */
    public enum Operation {
        /** New rows. */
        APPEND,
        /** The same rows in other files. */
        REPLACE,
        /** Fewer rows. */
        DELETE,
        /** Other rows. */
        OVERWRITE
    }

    public boolean isExpired() {
        return expiredMs > 0;
    }

    public TableSnapshot expired(long atMs) {
        return new TableSnapshot(sequence, timestampMs, operation, schemaId, summary, atMs);
    }
}
