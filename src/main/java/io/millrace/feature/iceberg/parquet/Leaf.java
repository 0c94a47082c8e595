package io.millrace.feature.iceberg.parquet;

import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnType.Decimal;
import java.util.List;

/**
 * A leaf column and its plain-encoded values for the current row group. It is filled row by row. A top-level column
 * that a row omits is null. Confined to its file.
 */
public final class Leaf {
    private final Column column;
    private final List<String> path;
    private final PhysicalType physicalType;
    private final int maxDefinition;
    private final int maxRepetition;
    private final RowGroup group;
    private final ByteBuilder values = new ByteBuilder();
    private final LevelRuns definitions = new LevelRuns();
    private final LevelRuns repetitions = new LevelRuns();

    /** The number of rows written to this column in the row group, including the current row once it is started. */
    private int rows;

    private int markedSize;

    Leaf(Column column, List<String> path, int maxDefinition, int maxRepetition, RowGroup group) {
        this.column = column;
        this.path = List.copyOf(path);
        this.physicalType = PhysicalType.of(column.type());
        this.maxDefinition = maxDefinition;
        this.maxRepetition = maxRepetition;
        this.group = group;
    }

    /**
     * Writes a null.
     *
     * @param definition the number of enclosing optional and repeated fields that are defined
     */
    public void putNull(int repetition, int definition) {
        begin(repetition);
        level(repetition, definition);
    }

    /** Writes an integer, or any type that is stored as one. */
    public void put(int repetition, long value) {
        begin(repetition);
        level(repetition, maxDefinition);
        switch (physicalType.kind()) {
            case BOOLEAN -> values.write((int) value);
            case INT32 -> values.writeInt((int) value);
            case INT64 -> values.writeLong(value);
            case FIXED -> {
                for (int shift = Byte.SIZE * (physicalType.width() - 1); shift >= 0; shift -= Byte.SIZE) {
                    values.write((int) (value >> Math.min(shift, Long.SIZE - 1)));
                }
            }
            default -> throw new IllegalStateException("unexpected numeric value for " + path);
        }
        group.grow(physicalType.width());
    }

    public void put(int repetition, double value) {
        begin(repetition);
        level(repetition, maxDefinition);
        if (physicalType.kind() == PhysicalType.Kind.FLOAT) {
            values.writeInt(Float.floatToIntBits((float) value));
        } else {
            values.writeLong(Double.doubleToLongBits(value));
        }
        group.grow(physicalType.width());
    }

    /** Writes a string, a binary value, or a big-endian two's complement decimal that fits the column's precision. */
    public void put(int repetition, byte[] value) {
        if (physicalType.kind() == PhysicalType.Kind.BYTES) {
            begin(repetition);
            level(repetition, maxDefinition);
            values.writeInt(value.length);
            values.write(value, 0, value.length);
            group.grow(Integer.BYTES + value.length);
        } else if (physicalType.kind() == PhysicalType.Kind.FIXED) {
            begin(repetition);
            level(repetition, maxDefinition);
            int sign = value.length > 0 && value[0] < 0 ? -1 : 0;
            for (int index = value.length - physicalType.width(); index < value.length; index++) {
                values.write(index < 0 ? sign : value[index]);
            }
            group.grow(physicalType.width());
        } else {
            long number = value.length > 0 && value[0] < 0 ? -1 : 0;
            for (byte each : value) {
                number = (number << Byte.SIZE) | (each & 0xFF);
            }
            put(repetition, number);
        }
    }

    /** On the first value of a row, fills skipped rows with nulls and marks the rollback point. */
    private void begin(int repetition) {
        if (repetition > 0) {
            return;
        }
        padWithNulls(group.row());
        markedSize = values.size();
        definitions.mark();
        repetitions.mark();
        rows = group.row() + 1;
    }

    private void padWithNulls(int wantedRows) {
        int missing = wantedRows - rows;
        if (missing > 0) {
            level(0, 0, missing);
            rows = wantedRows;
        }
    }

    private void level(int repetition, int definition) {
        level(repetition, definition, 1);
    }

    private void level(int repetition, int definition, int times) {
        int grown = definitions.add(definition, times) + (maxRepetition > 0 ? repetitions.add(repetition, times) : 0);
        if (grown > 0) {
            group.grow(grown);
        }
    }

    /** Rolls back the values of the current row. */
    void rollbackRow() {
        if (rows > group.row()) {
            values.truncateTo(markedSize);
            definitions.reset();
            repetitions.reset();
            rows = group.row();
        }
    }

    /** Pads the column with nulls up to the row group's row count. */
    void endGroup() {
        padWithNulls(group.row());
    }

    void clear() {
        values.clear();
        definitions.clear();
        repetitions.clear();
        rows = 0;
    }

    /** Releases the buffer once the file is finished or abandoned. */
    void release() {
        values.release();
    }

    public Column column() {
        return column;
    }

    List<String> path() {
        return path;
    }

    PhysicalType physicalType() {
        return physicalType;
    }

    /** Returns the definition level of a non-null value. */
    public int maxDefinition() {
        return maxDefinition;
    }

    int maxRepetition() {
        return maxRepetition;
    }

    ByteBuilder values() {
        return values;
    }

    LevelRuns definitions() {
        return definitions;
    }

    LevelRuns repetitions() {
        return repetitions;
    }

    boolean isDecimal() {
        return column.type() instanceof Decimal;
    }
}
