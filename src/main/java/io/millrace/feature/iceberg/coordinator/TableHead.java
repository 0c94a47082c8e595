package io.millrace.feature.iceberg.coordinator;

import io.millrace.feature.iceberg.table.SourceSchemas;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The progress of materializing a topic as a table. Immutable.
 *
 * @param name the topic name
 * @param firstName the name that the table was created with. It stays in the locations of its files, which delete files contain.
 * @param rows the UUID of the main table
 * @param rejected the UUID of the table of rejected records
 * @param createdMs when the tables were created
 * @param committedMs when the table's end offsets last advanced
 * @param lostOffsets the number of records deleted from the topic before they reached the table
 * @param lostMs when such a loss was last detected, or 0 if never
 * @param isUpsert whether the table has one row per key rather than one per record; fixed for the table's lifetime
 * @param endOffsets the table's end offset by partition; absent for partitions that it has not started
 * @param schemas see {@link SourceSchemas}
 */
public record TableHead(
        String name,
        String firstName,
        String rows,
        String rejected,
        long createdMs,
        long committedMs,
        long lostOffsets,
        long lostMs,
        boolean isUpsert,
        SortedMap<Integer, EndOffset> endOffsets,
        Set<String> schemas) {
    public TableHead {
        endOffsets = Collections.unmodifiableSortedMap(new TreeMap<>(endOffsets));
        schemas = Set.copyOf(schemas);
    }

    public TableHead withName(String newName) {
        return new TableHead(
                newName,
                firstName,
                rows,
                rejected,
                createdMs,
                committedMs,
                lostOffsets,
                lostMs,
                isUpsert,
                endOffsets,
                schemas);
    }

    /** Returns a copy with additional source schemas. */
    TableHead withSchemas(Set<String> more) {
        return new TableHead(
                name,
                firstName,
                rows,
                rejected,
                createdMs,
                committedMs,
                lostOffsets,
                lostMs,
                isUpsert,
                endOffsets,
                SourceSchemas.union(schemas, more));
    }

    /** Returns a copy with new end offsets. */
    TableHead withEndOffsets(SortedMap<Integer, EndOffset> nowEnds, long nowMs) {
        return new TableHead(
                name, firstName, rows, rejected, createdMs, nowMs, lostOffsets, lostMs, isUpsert, nowEnds, schemas);
    }

    /** Returns a copy whose end offsets skip lost records. */
    TableHead withLostOffsets(long offsets, SortedMap<Integer, EndOffset> nowEnds, long nowMs) {
        return new TableHead(
                name,
                firstName,
                rows,
                rejected,
                createdMs,
                committedMs,
                lostOffsets + offsets,
                offsets > 0 ? nowMs : lostMs,
                isUpsert,
                nowEnds,
                schemas);
    }

    /**
     * The first offset that is not in the table.
     *
     * @param leaderEpoch the leader epoch of the preceding record, or -1 if unknown
     */
    public record EndOffset(long offset, int leaderEpoch) {}
}
