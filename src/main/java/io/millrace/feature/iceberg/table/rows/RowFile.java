package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.parquet.Leaf;
import io.millrace.feature.iceberg.parquet.ParquetFile;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnType;
import io.millrace.feature.iceberg.table.ColumnType.Decimal;
import io.millrace.feature.iceberg.table.ColumnType.ListOf;
import io.millrace.feature.iceberg.table.ColumnType.MapOf;
import io.millrace.feature.iceberg.table.ColumnType.Plain;
import io.millrace.feature.iceberg.table.ColumnType.Struct;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.DataFileFactory.NewFile;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.schemas.type.Cell;
import io.millrace.log.record.RecordHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes a data file for one version of the table's schema. Confined to its translation, which finishes or closes it.
 */
final class RowFile implements AutoCloseable {
    /** The definition level of a header whose value is null. */
    private static final int HEADER_LEVEL = 2;

    private TableColumns columns;
    private final ParquetFile file;
    private final FileCells cells;
    private final Map<ColumnMapping, Cell> cellCache = new HashMap<>();
    private final Leaf partitions;
    private final Leaf offsets;
    private final Leaf timestamps;
    private final Leaf headerKeys;
    private final Leaf headerValues;

    RowFile(TableColumns columns, NewFile target) throws IOException {
        this.columns = columns;
        this.file = new ParquetFile(columns.columns(), target);
        this.cells = new FileCells(columns.columns(), file);
        this.partitions = file.leaf(TableColumns.PARTITION_ID);
        this.offsets = file.leaf(TableColumns.OFFSET_ID);
        this.timestamps = file.leaf(TableColumns.TIMESTAMP_ID);
        this.headerKeys = file.leaf(TableColumns.HEADER_KEY_ID);
        this.headerValues = file.leaf(TableColumns.HEADER_VALUE_ID);
    }

    /**
     * Returns whether rows with this schema can be added. Names and sources may differ, but columns and types must
     * match.
     */
    @SuppressWarnings("ReferenceEquality") // Most records do not change the schema.
    boolean accepts(TableColumns wanted) {
        if (columns == wanted) {
            return true;
        }
        if (!withoutNames(columns.columns()).equals(withoutNames(wanted.columns()))) {
            return false;
        }
        columns = wanted;
        return true;
    }

    private static List<Column> withoutNames(List<Column> columns) {
        return columns.stream().map(RowFile::withoutNames).toList();
    }

    private static Column withoutNames(Column column) {
        ColumnType type = switch (column.type()) {
            case Struct struct -> new Struct(withoutNames(struct.columns()));
            case ListOf list -> new ListOf(withoutNames(list.element()));
            case MapOf map -> new MapOf(withoutNames(map.key()), withoutNames(map.value()));
            case Plain _, Decimal _ -> column.type();
        };
        return new Column(column.id(), "", type, column.required(), List.of());
    }

    /** Starts a row with the columns that every record has. */
    void begin(int partition, long offset, long timestampMs, List<RecordHeader> headers) {
        partitions.put(0, (long) partition);
        offsets.put(0, offset);
        timestamps.put(0, RecordTimestamps.microsOf(timestampMs));
        int level = 0;
        for (RecordHeader header : headers) {
            headerKeys.put(level, header.key().getBytes(StandardCharsets.UTF_8));
            if (header.value() == null) {
                headerValues.putNull(level, HEADER_LEVEL);
            } else {
                headerValues.put(level, PlainRows.bytes(header.value()));
            }
            level = 1;
        }
    }

    /** Returns the cell that receives the row's key or value. */
    Cell cell(ColumnMapping columnMapping) {
        Cell cell = cellCache.get(columnMapping);
        if (cell == null) {
            cell = cells.cell(columnMapping);
            cellCache.put(columnMapping, cell);
        }
        return cell;
    }

    void endRow() throws IOException {
        file.endRow();
    }

    void rollbackRow() {
        file.rollbackRow();
    }

    boolean isFull() {
        return file.isFull();
    }

    long sizeBytes() {
        return file.sizeBytes();
    }

    long rowCount() {
        return file.rowCount();
    }

    /** Finishes the file, embedding extra bytes that Parquet readers ignore. */
    DataFile finish(ByteBuffer unseen) throws IOException {
        return file.finish(unseen);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
