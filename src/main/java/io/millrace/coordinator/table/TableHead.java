package io.millrace.coordinator.table;

import io.millrace.table.SourceSchemas;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How far a topic has become a table. Immutable.
 *
 * @param name of the topic
 * @param rows uuid of the table with its records
 * @param rejected uuid of the table with those that did not fit
 * @param createdMs when the tables were made
 * @param committedMs when the table's end last moved
 * @param lostOffsets records that were deleted from the topic before they came into the table
 * @param lostMs when such records were last found missing; 0 for never
 * @param isLatest whether it has one row for each key, and not one for each record; it holds for the table's life
 * @param ends where the table ends, by partition; none for partitions of which it has nothing yet
 * @param schemas see {@link SourceSchemas}
 */
public record TableHead(
        String name,
        String rows,
        String rejected,
        long createdMs,
        long committedMs,
        long lostOffsets,
        long lostMs,
        boolean isLatest,
        SortedMap<Integer, End> ends,
        Set<String> schemas) {
    public TableHead {
        ends = Collections.unmodifiableSortedMap(new TreeMap<>(ends));
        schemas = Set.copyOf(schemas);
    }

    /** The same with more source schemas. */
    TableHead using(Set<String> more) {
        return new TableHead(
                name,
                rows,
                rejected,
                createdMs,
                committedMs,
                lostOffsets,
                lostMs,
                isLatest,
                ends,
                SourceSchemas.union(schemas, more));
    }

    /** The same with another end. */
    TableHead endingAt(SortedMap<Integer, End> nowEnds, long nowMs) {
        return new TableHead(name, rows, rejected, createdMs, nowMs, lostOffsets, lostMs, isLatest, nowEnds, schemas);
    }

    /** The same, ending behind records that are gone. */
    TableHead losing(long offsets, SortedMap<Integer, End> nowEnds, long nowMs) {
        return new TableHead(
                name,
                rows,
                rejected,
                createdMs,
                committedMs,
                lostOffsets + offsets,
                offsets > 0 ? nowMs : lostMs,
                isLatest,
                nowEnds,
                schemas);
    }

    /**
     * The first offset that the table has not.
     *
     * @param leaderEpoch of the last record before it, and -1 where that is not known
     */
    public record End(long offset, int leaderEpoch) {}
}
