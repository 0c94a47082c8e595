package io.millrace.table.iceberg;

import io.millrace.table.TableColumns;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All that is known of a table at one moment. Immutable.
 *
 * @param uuid stands for the table, whatever its name
 * @param createdMs when it was made
 * @param schemas the columns that the table has had, by the ids of schemas; the last one holds
 * @param snapshots by their sequence, those that have expired a while ago still among them
 * @param files by the sequence that added them
 */
public record TableVersion(
        String uuid,
        long createdMs,
        SortedMap<Integer, TableColumns> schemas,
        List<TableSnapshot> snapshots,
        List<TableFile> files) {
    /** The id of a table's first schema. */
    public static final int FIRST_SCHEMA = 0;

    public TableVersion {
        schemas = Collections.unmodifiableSortedMap(new TreeMap<>(schemas));
        snapshots = List.copyOf(snapshots);
        files = List.copyOf(files);
    }

    public TableColumns columns() {
        return columns(schemas.lastKey());
    }

    /** The columns by the id of a schema, which a file or a snapshot names. */
    TableColumns columns(int schemaId) {
        return Objects.requireNonNull(schemas.get(schemaId), "unknown schema ID");
    }

    /** The newest snapshot; empty for a table that never had a row. */
    public Optional<TableSnapshot> current() {
        return snapshots.isEmpty() ? Optional.empty() : Optional.of(snapshots.get(snapshots.size() - 1));
    }

    /** The sequence of the newest snapshot; 0 for a table that never had one. */
    public long newest() {
        return current().map(TableSnapshot::sequence).orElse(0L);
    }

    /** Those that readers are told of. */
    public List<TableSnapshot> listed() {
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

    /** The files that the table has now. */
    public List<TableFile> currentFiles() {
        return files.stream().filter(TableFile::isCurrent).toList();
    }
}
