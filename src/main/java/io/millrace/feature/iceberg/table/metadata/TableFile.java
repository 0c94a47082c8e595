package io.millrace.feature.iceberg.table.metadata;

import io.millrace.feature.iceberg.table.DataFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A data or delete file and the range of snapshots that contain it. Immutable.
 *
 * @param schemaId the ID of the table's schema when the file was added
 * @param ranges offsets that include all of its records; empty for delete files
 * @param reasons the number of records per rejection reason, for files of rejected records
 * @param addedSequence the sequence number of the first snapshot that contains it
 * @param removedSequence the sequence number of the snapshot that removed it; 0 while it is live
 * @param order the file's rank in record order, for tables with one row per key; a merged file inherits it from the
 *     files it replaces
 * @param deletes for a delete file, the number of deleted rows per data file
 */
public record TableFile(
        DataFile file,
        int schemaId,
        List<OffsetRange> ranges,
        Map<String, Long> reasons,
        long addedSequence,
        long removedSequence,
        long order,
        Map<String, Long> deletes) {
    public TableFile {
        ranges = List.copyOf(ranges);
        reasons = Map.copyOf(reasons);
        deletes = Map.copyOf(deletes);
    }

    /** The rows of these data files, minus those that the delete files among them delete. */
    public static long liveRows(List<TableFile> files) {
        Map<String, Long> rows = new HashMap<>();
        files.stream()
                .filter(file -> !file.isDeleteFile())
                .forEach(file -> rows.put(file.file().name(), file.file().rowCount()));
        files.forEach(file -> file.deletes()
                .forEach((name, deleted) -> rows.computeIfPresent(name, (known, left) -> left - deleted)));
        return rows.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns whether the snapshot contains this file. */
    public boolean isInSnapshot(long sequence) {
        return addedSequence <= sequence && (removedSequence == 0 || removedSequence > sequence);
    }

    public boolean isCurrent() {
        return removedSequence == 0;
    }

    public TableFile removedBy(long sequence) {
        return new TableFile(file, schemaId, ranges, reasons, addedSequence, sequence, order, deletes);
    }

    /** Returns whether this is a delete file. */
    public boolean isDeleteFile() {
        return !deletes.isEmpty();
    }
}
