package io.millrace.feature.iceberg.table.metadata;

import io.millrace.feature.iceberg.table.TableColumns;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The complete state of a table at one point in time. Immutable.
 *
 * @param uuid identifies the table independently of its name
 * @param createdMs the creation time
 * @param schemas all schemas that the table has had, by schema ID; the last one is current
 * @param snapshots in sequence order, including recently expired ones
 * @param files ordered by the sequence number that added them
 */
public record TableVersion(
        String uuid,
        long createdMs,
        SortedMap<Integer, TableColumns> schemas,
        List<TableSnapshot> snapshots,
        List<TableFile> files) {
    /** The ID of a table's first schema. */
    public static final int FIRST_SCHEMA = 0;

    public TableVersion {
        schemas = Collections.unmodifiableSortedMap(new TreeMap<>(schemas));
        snapshots = List.copyOf(snapshots);
        files = List.copyOf(files);
    }

    public TableColumns columns() {
        return columns(schemas.lastKey());
    }

    /** Returns the schema with the ID that a file or snapshot refers to. */
    TableColumns columns(int schemaId) {
        return Objects.requireNonNull(schemas.get(schemaId), "unknown schema ID");
    }

    /** Returns the newest snapshot, or empty if the table never had a row. */
    public Optional<TableSnapshot> currentSnapshot() {
        return snapshots.isEmpty() ? Optional.empty() : Optional.of(snapshots.get(snapshots.size() - 1));
    }

    /** Returns the sequence number of the newest snapshot, or 0 if there never was one. */
    public long lastSequence() {
        return currentSnapshot().map(TableSnapshot::sequence).orElse(0L);
    }

    /** Returns the snapshots that are listed in the table metadata. */
    public List<TableSnapshot> listedSnapshots() {
        return snapshots.stream().filter(snapshot -> !snapshot.isExpired()).toList();
    }

    /**
     * The ID of the snapshot with this sequence number. IDs start from the creation time in the table's UUID, so a table that is dropped and created
     * again never repeats one. Tables with a random UUID, which earlier versions created, use the sequence number itself.
     */
    public long snapshotId(long sequence) {
        return TableIds.firstSnapshotId(uuid) + sequence - 1;
    }

    /** The current files by {@link TableFile#order}; among equals, the one that was committed first comes first. */
    public List<TableFile> currentFilesInOrder() {
        return files.stream()
                .filter(TableFile::isCurrent)
                .sorted(Comparator.comparingLong(TableFile::order))
                .toList();
    }

    /** Returns the table's live files. */
    public List<TableFile> currentFiles() {
        return files.stream().filter(TableFile::isCurrent).toList();
    }
}
