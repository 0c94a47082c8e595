package io.millrace.feature.iceberg.table;

import java.util.List;

/**
 * One version of a table's schema. It evolves when records contain new fields, and is persisted in full ({@link
 * ColumnsJson}) because column IDs must never be reused. Immutable.
 *
 * @param lastColumnId the highest column ID ever assigned
 */
public record TableColumns(List<Column> columns, int lastColumnId) {
    public static final String PARTITION = "kafka_partition";
    public static final String OFFSET = "kafka_offset";
    public static final String TIMESTAMP = "kafka_timestamp";
    public static final String KEY = "kafka_key";
    public static final String HEADERS = "kafka_headers";

    public static final int PARTITION_ID = 1;
    public static final int OFFSET_ID = 2;
    public static final int TIMESTAMP_ID = 3;
    public static final int HEADER_KEY_ID = 6;
    public static final int HEADER_VALUE_ID = 7;

    /** The reason column of {@link #REJECTED}. */
    public static final int REASON_ID = 4;

    /** Iceberg's reserved ID for the path column of position delete files. Readers match deletes to data files by its bounds. */
    public static final int DELETED_PATH_ID = Integer.MAX_VALUE - 101;

    /** The columns that every row has regardless of its record, and thus the initial schema of a table. */
    public static final TableColumns INITIAL = new TableColumns(
            List.of(
                    Column.required(PARTITION_ID, PARTITION, ColumnType.Plain.INT, "partition"),
                    Column.required(OFFSET_ID, OFFSET, ColumnType.Plain.LONG, "offset"),
                    Column.required(TIMESTAMP_ID, TIMESTAMP, ColumnType.Plain.TIMESTAMPTZ, "timestamp"),
                    Column.optional(
                            4,
                            HEADERS,
                            new ColumnType.ListOf(Column.required(
                                    5,
                                    "element",
                                    new ColumnType.Struct(List.of(
                                            Column.required(HEADER_KEY_ID, "key", ColumnType.Plain.STRING, "key"),
                                            Column.optional(
                                                    HEADER_VALUE_ID, "value", ColumnType.Plain.BINARY, "value"))),
                                    "element")),
                            "headers")),
            7);

    /** The fixed schema of the table of rejected records. */
    public static final TableColumns REJECTED = new TableColumns(
            List.of(
                    Column.required(PARTITION_ID, PARTITION, ColumnType.Plain.INT, "partition"),
                    Column.required(OFFSET_ID, OFFSET, ColumnType.Plain.LONG, "offset"),
                    Column.required(TIMESTAMP_ID, TIMESTAMP, ColumnType.Plain.TIMESTAMPTZ, "timestamp"),
                    Column.required(REASON_ID, "reason", ColumnType.Plain.STRING, "reason"),
                    Column.optional(5, "key_schema", ColumnType.Plain.STRING, "schema of the key"),
                    Column.optional(6, "value_schema", ColumnType.Plain.STRING, "schema of the value"),
                    Column.optional(7, KEY, ColumnType.Plain.BINARY, "key"),
                    Column.optional(8, "kafka_value", ColumnType.Plain.BINARY, "value")),
            8);

    public TableColumns {
        columns = List.copyOf(columns);
    }
}
