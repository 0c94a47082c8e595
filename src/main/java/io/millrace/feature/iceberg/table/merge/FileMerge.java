package io.millrace.feature.iceberg.table.merge;

import io.millrace.feature.iceberg.parquet.ParquetFile;
import io.millrace.feature.iceberg.parquet.read.ParquetReader;
import io.millrace.feature.iceberg.parquet.read.RowCopy;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.DataFileFactory;
import io.millrace.feature.iceberg.table.FileRangeReader;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.latest.DeleteFiles;
import io.millrace.feature.iceberg.table.metadata.Deletes;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.rows.KeyBlock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Merges several data files into one, dropping deleted rows. Used for a single merge. */
public final class FileMerge {
    /** A merged file, and the rows that were left out of it. */
    private record Input(TableFile file, BitSet skipped) {
        long keptRows() {
            return file.file().rowCount() - skipped.cardinality();
        }
    }

    private final List<Input> inputs;
    private final Optional<DataFile> output;

    private FileMerge(List<Input> inputs, Optional<DataFile> output) {
        this.inputs = inputs;
        this.output = output;
    }

    /** Selects the rows of a file to drop. */
    @FunctionalInterface
    public interface SkippedRows {
        BitSet of(DataFile file) throws IOException;
    }

    /**
     * Writes the new file.
     *
     * @param hasKeys whether the files have a {@link KeyBlock}
     * @throws IOException if a file cannot be read, or the result does not have the expected number of rows
     */
    public static FileMerge write(
            TableColumns columns,
            List<TableFile> files,
            SkippedRows skipped,
            boolean hasKeys,
            FileRangeReader parts,
            DataFileFactory target)
            throws IOException {
        List<Input> inputs = new ArrayList<>();
        for (TableFile file : files) {
            inputs.add(new Input(file, skipped.of(file.file())));
        }
        if (inputs.stream().allMatch(input -> input.keptRows() == 0)) {
            return new FileMerge(inputs, Optional.empty());
        }
        try (ParquetFile merged = new ParquetFile(columns.columns(), target.create())) {
            KeyBlock keys = new KeyBlock();
            List<Input> copied = new ArrayList<>();
            for (Input input : inputs) {
                if (merged.isFull() && copied.size() > 1) {
                    break;
                }
                copied.add(input);
                RowCopy.copy(new ParquetReader(input.file().file(), parts), columns.columns(), merged, input.skipped());
                if (hasKeys) {
                    copyKeys(input, parts, keys);
                }
            }
            long expectedRows = copied.stream().mapToLong(Input::keptRows).sum();
            if (merged.rowCount() != expectedRows) {
                throw new IOException("the merged file has " + merged.rowCount() + " rows instead of " + expectedRows);
            }
            return new FileMerge(copied, Optional.of(merged.finish(hasKeys ? keys.drain() : ByteBuffer.allocate(0))));
        }
    }

    private static void copyKeys(Input input, FileRangeReader parts, KeyBlock keys) throws IOException {
        KeyBlock.read(input.file().file(), parts, (row, high, low) -> {
            if (!input.skipped().get(Math.toIntExact(row))) {
                keys.add(high, low);
            }
        });
    }

    /** The files that were merged: all that were given, or the first ones if the footer of the new file grew too large. */
    public List<TableFile> inputs() {
        return inputs.stream().map(Input::file).toList();
    }

    /** The new file; none if no row was left. */
    public List<DataFile> output() {
        return output.stream().toList();
    }

    /** Carries over the deletes that were committed for the merged files while the merge ran. */
    public Deletes deletesSince(DeleteFiles now) throws IOException {
        BitSet moved = new BitSet();
        int position = 0;
        for (Input input : inputs) {
            BitSet deleted = now.deletedRows(input.file().file());
            for (int row = 0; row < input.file().file().rowCount(); row++) {
                if (!input.skipped().get(row)) {
                    moved.set(position++, deleted.get(row));
                }
            }
        }
        return now.delete(output.map(file -> Map.of(file, moved)).orElse(Map.of()));
    }
}
