package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.parquet.Leaf;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnType.Plain;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The cell of a primitive column. */
final class LeafCell extends ColumnCell {
    private final Leaf leaf;
    private final boolean isText;

    LeafCell(Column column, Leaf leaf, int missing) {
        super(column, List.of(leaf), missing);
        this.leaf = leaf;
        this.isText = column.type() == Plain.STRING;
    }

    @Override
    public void put(int level, boolean value) {
        leaf.put(level, value ? 1L : 0L);
    }

    @Override
    public void put(int level, long value) {
        leaf.put(level, value);
    }

    @Override
    public void put(int level, double value) {
        leaf.put(level, value);
    }

    /** Replaces invalid UTF-8 in strings, which would make the whole file unreadable for some engines. */
    @Override
    public void put(int level, byte[] value) {
        leaf.put(
                level,
                !isText || PlainText.isUtf8(value)
                        ? value
                        : new String(value, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));
    }
}
