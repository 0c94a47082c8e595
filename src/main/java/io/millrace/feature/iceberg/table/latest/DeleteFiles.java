package io.millrace.feature.iceberg.table.latest;

import io.millrace.feature.iceberg.parquet.Leaf;
import io.millrace.feature.iceberg.parquet.ParquetFile;
import io.millrace.feature.iceberg.parquet.read.ColumnReader;
import io.millrace.feature.iceberg.parquet.read.ParquetReader;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnType;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.DataFileFactory;
import io.millrace.feature.iceberg.table.FileRangeReader;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.Deletes;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TablePaths;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import io.millrace.feature.iceberg.table.rows.KeyBlock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Reads and writes the position delete files of one table version.
 *
 * <p>Each delete file applies to exactly one data file, and has that file's full path as its lower and upper bound. Some readers apply every
 * position of a delete file to every data file that the bounds allow. It also keeps {@code total-position-deletes} exact, because deletes are
 * removed together with their data file. Confined to one commit attempt.
 */
public final class DeleteFiles {
    private static final int POSITION_ID = Integer.MAX_VALUE - 102;
    private static final List<Column> COLUMNS = List.of(
            Column.required(TableColumns.DELETED_PATH_ID, "file_path", ColumnType.Plain.STRING, "file"),
            Column.required(POSITION_ID, "pos", ColumnType.Plain.LONG, "row"));

    /** Delete files of up to this many positions are always folded into the next one for their data file. */
    private static final int SMALL_POSITIONS = 1_000;

    private final TableVersion table;
    private final String location;
    private final FileRangeReader rangeReader;
    private final DataFileFactory target;
    private final Map<String, List<TableFile>> byDataFile = new HashMap<>();

    /** @param location the prefix of the table's file paths */
    public DeleteFiles(TableVersion table, String location, FileRangeReader rangeReader, DataFileFactory target) {
        this.table = table;
        this.location = location;
        this.rangeReader = rangeReader;
        this.target = target;
        table.currentFiles().stream()
                .sorted(Comparator.comparingLong(file -> file.file().rowCount()))
                .forEach(file -> file.deletes()
                        .keySet()
                        .forEach(name -> byDataFile
                                .computeIfAbsent(name, first -> new ArrayList<>())
                                .add(file)));
    }

    /** Whether the table has delete files in the earlier layout: one per commit, with truncated bounds. */
    public static boolean needsSplit(TableVersion table) {
        return table.currentFiles().stream().anyMatch(DeleteFiles::isShared);
    }

    private static boolean isShared(TableFile file) {
        DataFile.ColumnMetrics paths = file.file().metrics().get(TableColumns.DELETED_PATH_ID);
        return file.isDeleteFile() && (paths == null || !Objects.equals(paths.lowerBound(), paths.upperBound()));
    }

    TableVersion table() {
        return table;
    }

    FileRangeReader rangeReader() {
        return rangeReader;
    }

    /** The positions of the deleted rows of a data file. */
    public BitSet deletedRows(DataFile data) throws IOException {
        BitSet rows = new BitSet();
        for (TableFile file : byDataFile.getOrDefault(data.name(), List.of())) {
            read(file, data, rows);
        }
        return rows;
    }

    private void read(TableFile file, DataFile data, BitSet rows) throws IOException {
        byte[] path = path(data);
        ParquetReader reader = new ParquetReader(file.file(), rangeReader);
        while (reader.nextGroup()) {
            ColumnReader paths = reader.column(TableColumns.DELETED_PATH_ID);
            ColumnReader positions = reader.column(POSITION_ID);
            while (paths.next() && positions.next()) {
                if (Arrays.equals(paths.bytes(), path)) {
                    rows.set(Math.toIntExact(positions.longValue()));
                }
            }
        }
    }

    /**
     * Deletes rows. A new file absorbs the existing ones of its data file that are not much larger, so a data file has only a logarithmic number
     * of them, and usually one.
     */
    public Deletes delete(Map<DataFile, BitSet> rows) throws IOException {
        Map<String, DataFile> written = new HashMap<>();
        Set<String> replaced = new HashSet<>();
        for (Map.Entry<DataFile, BitSet> entry : rows.entrySet()) {
            DataFile data = entry.getKey();
            BitSet positions = (BitSet) entry.getValue().clone();
            if (positions.isEmpty()) {
                continue;
            }
            for (TableFile earlier : byDataFile.getOrDefault(data.name(), List.of())) {
                if (!isShared(earlier)
                        && earlier.file().rowCount() <= Math.max(SMALL_POSITIONS, 2L * positions.cardinality())) {
                    read(earlier, data, positions);
                    replaced.add(earlier.file().name());
                }
            }
            written.put(data.name(), write(data, positions));
        }
        return new Deletes(table.lastSequence(), written, replaced);
    }

    /** Replaces all delete files by one per data file. The rows of the table stay the same. */
    public Deletes split() throws IOException {
        Map<String, DataFile> written = new HashMap<>();
        Set<String> replaced = new HashSet<>();
        for (TableFile file : table.currentFiles()) {
            if (file.isDeleteFile()) {
                replaced.add(file.file().name());
            } else if (byDataFile.containsKey(file.file().name())) {
                written.put(file.file().name(), write(file.file(), deletedRows(file.file())));
            }
        }
        return new Deletes(table.lastSequence(), written, replaced);
    }

    private DataFile write(DataFile data, BitSet positions) throws IOException {
        byte[] path = path(data);
        ByteBuffer keys = KeyBlock.ofDeletedKeys(data, rangeReader, positions);
        try (ParquetFile file = new ParquetFile(COLUMNS, target.create())) {
            Leaf paths = file.leaf(TableColumns.DELETED_PATH_ID);
            Leaf rows = file.leaf(POSITION_ID);
            for (int row = positions.nextSetBit(0); row >= 0; row = positions.nextSetBit(row + 1)) {
                paths.put(0, path);
                rows.put(0, (long) row);
                file.endRow();
            }
            return file.finish(keys);
        }
    }

    private byte[] path(DataFile data) {
        return TablePaths.ofData(location, data.name()).getBytes(StandardCharsets.UTF_8);
    }
}
