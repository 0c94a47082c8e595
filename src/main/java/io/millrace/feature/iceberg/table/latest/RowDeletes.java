package io.millrace.feature.iceberg.table.latest;

import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.metadata.Deletes;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.rows.KeyBlock;
import io.millrace.feature.iceberg.table.rows.KeyTable;
import io.millrace.feature.iceberg.table.rows.LatestRows;
import io.millrace.feature.iceberg.table.rows.RowPositions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * Finds the rows that the records of a commit replace or delete. It scans the key blocks of all files in {@link
 * TableFile#order}: a data file sets a key's row, and a delete file, which directly follows its data file, clears it.
 * Stateless.
 */
public final class RowDeletes {
    private RowDeletes() {}

    /**
     * Writes the deletes. Can be called again with a newer version of the table.
     *
     * @param added the data files of the commit, in the order they were written
     */
    public static Deletes of(List<DataFile> added, LatestRows rows, DeleteFiles deletes) throws IOException {
        List<DataFile> files = new ArrayList<>(added);
        KeyTable keys = rows.keys();
        keys.forEach(slot -> keys.setOtherFilesState(slot, LatestRows.NONE));
        for (TableFile file : deletes.table().currentFilesInOrder()) {
            int number = files.size();
            files.add(file.file());
            KeyBlock.read(file.file(), deletes.rangeReader(), (row, high, low) -> {
                int slot = (high | low) == 0 ? -1 : keys.find(high, low);
                if (slot >= 0) {
                    keys.setOtherFilesState(slot, file.isDeleteFile() ? LatestRows.NONE : RowPositions.of(number, row));
                }
            });
        }
        Map<Integer, BitSet> deleted = new TreeMap<>();
        LongConsumer delete = place -> deleted.computeIfAbsent(RowPositions.file(place), first -> new BitSet())
                .set(Math.toIntExact(RowPositions.row(place)));
        for (int index = 0; index < rows.obsolete().count(); index++) {
            delete.accept(rows.obsolete().get(index));
        }
        keys.forEach(slot -> {
            if (keys.otherFilesState(slot) >= 0) {
                delete.accept(keys.otherFilesState(slot));
            }
        });
        Map<DataFile, BitSet> byFile = new LinkedHashMap<>();
        deleted.forEach((number, positions) -> byFile.put(files.get(number), positions));
        return deletes.delete(byFile);
    }
}
