package io.millrace.table.iceberg;

import io.millrace.table.DataFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A data file with the commits between which it is part of the table. Immutable.
 *
 * @param schemaId of the columns that the table had with it
 * @param ranges offsets that include all of its records; empty for delete files
 * @param reasons why records did not fit, each with their number; for files that hold such records
 * @param addedSequence of the first snapshot that has it
 * @param removedSequence of the first later one that has it no more; 0 while the table has it
 * @param order where its records come among those of other files, in tables with one row a key: files that take the place of others have theirs
 * @param deletes for a file that says which rows are none any more: how many of which data files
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
                .filter(file -> !file.isDeletes())
                .forEach(file -> rows.put(file.file().name(), file.file().rowCount()));
        files.forEach(file -> file.deletes()
                .forEach((name, deleted) -> rows.computeIfPresent(name, (known, left) -> left - deleted)));
        return rows.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Whether a snapshot has it. */
    public boolean isIn(long sequence) {
        return addedSequence <= sequence && (removedSequence == 0 || removedSequence > sequence);
    }

    public boolean isCurrent() {
        return removedSequence == 0;
    }

    public TableFile removedBy(long sequence) {
        return new TableFile(file, schemaId, ranges, reasons, addedSequence, sequence, order, deletes);
    }

    /** Whether it has no rows, but says which ones of others are deleted. */
    public boolean isDeletes() {
        return !deletes.isEmpty();
    }
}
