package io.millrace.feature.iceberg.parquet;

import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnType;
import io.millrace.feature.iceberg.table.ColumnType.Decimal;
import io.millrace.feature.iceberg.table.ColumnType.ListOf;
import io.millrace.feature.iceberg.table.ColumnType.MapOf;
import io.millrace.feature.iceberg.table.ColumnType.Plain;
import io.millrace.feature.iceberg.table.ColumnType.Struct;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The schema tree of a file and its leaf columns. Confined to its file. */
final class FileSchema {
    private static final int REQUIRED = 0;
    private static final int OPTIONAL = 1;
    private static final int REPEATED = 2;

    private static final int MAP_LOGICAL = 2;
    private static final int LIST_LOGICAL = 3;
    private static final int MAP_CONVERTED = 1;
    private static final int LIST_CONVERTED = 3;

    private final RowGroup group;
    private final List<Leaf> leaves = new ArrayList<>();
    private final Deque<String> path = new ArrayDeque<>();
    private final ByteBuilder elements = new ByteBuilder();
    private final ThriftBuilder thrift = new ThriftBuilder(elements);
    private int elementCount;

    FileSchema(List<Column> columns, RowGroup group) {
        this.group = group;
        elementCount++;
        thrift.begin().string(4, "table").i32(5, columns.size()).end();
        columns.forEach(column -> add(column, 0, 0));
    }

    List<Leaf> leaves() {
        return leaves;
    }

    int elementCount() {
        return elementCount;
    }

    /** Returns the concatenated, encoded SchemaElements. */
    ByteBuilder elements() {
        return elements;
    }

    private void add(Column column, int definition, int repetition) {
        int ownDefinition = definition + (column.required() ? 0 : 1);
        ColumnType type = column.type();
        path.addLast(column.name());
        switch (type) {
            case Struct struct -> {
                element(column, struct.columns().size());
                thrift.i32(9, column.id()).end();
                struct.columns().forEach(part -> add(part, ownDefinition, repetition));
            }
            case ListOf list -> {
                element(column, 1);
                thrift.i32(6, LIST_CONVERTED).i32(9, column.id());
                thrift.begin(10).emptyStruct(LIST_LOGICAL).end().end();
                repeated("list", List.of(list.element()), ownDefinition, repetition);
            }
            case MapOf map -> {
                element(column, 1);
                thrift.i32(6, MAP_CONVERTED).i32(9, column.id());
                thrift.begin(10).emptyStruct(MAP_LOGICAL).end().end();
                repeated("key_value", List.of(map.key(), map.value()), ownDefinition, repetition);
            }
            case Plain _, Decimal _ -> leaf(column, ownDefinition, repetition);
        }
        path.removeLast();
    }

    private void element(Column column, int parts) {
        elementCount++;
        thrift.begin().i32(3, column.required() ? REQUIRED : OPTIONAL).string(4, column.name());
        thrift.i32(5, parts);
    }

    private void repeated(String name, List<Column> parts, int definition, int repetition) {
        elementCount++;
        thrift.begin().i32(3, REPEATED).string(4, name).i32(5, parts.size()).end();
        path.addLast(name);
        parts.forEach(part -> add(part, definition + 1, repetition + 1));
        path.removeLast();
    }

    private void leaf(Column column, int definition, int repetition) {
        elementCount++;
        Leaf leaf = new Leaf(column, List.copyOf(path), definition, repetition, group);
        leaves.add(leaf);
        PhysicalType physicalType = leaf.physicalType();
        thrift.begin().i32(1, physicalType.kind().code);
        if (physicalType.kind() == PhysicalType.Kind.FIXED) {
            thrift.i32(2, physicalType.width());
        }
        thrift.i32(3, column.required() ? REQUIRED : OPTIONAL).string(4, column.name());
        if (column.type() instanceof Decimal decimal) {
            thrift.i32(6, 5).i32(7, decimal.scale()).i32(8, decimal.precision()).i32(9, column.id());
            thrift.begin(10).begin(5).i32(1, decimal.scale()).i32(2, decimal.precision());
            thrift.end().end();
        } else {
            writeLogicalType(column, (Plain) column.type());
        }
        thrift.end();
    }

    /** Writes the type annotation, both as a legacy converted type and as a logical type. */
    private void writeLogicalType(Column column, Plain type) {
        switch (type) {
            case STRING ->
                thrift.i32(6, 0).i32(9, column.id()).begin(10).emptyStruct(1).end();
            case DATE ->
                thrift.i32(6, 6).i32(9, column.id()).begin(10).emptyStruct(6).end();
            case TIMESTAMPTZ -> microseconds(thrift.i32(6, 10).i32(9, column.id()), true);
            case TIMESTAMP -> microseconds(thrift.i32(9, column.id()), false);
            default -> thrift.i32(9, column.id());
        }
    }

    private static void microseconds(ThriftBuilder thrift, boolean inUtc) {
        thrift.begin(10)
                .begin(8)
                .bool(1, inUtc)
                .begin(2)
                .emptyStruct(2)
                .end()
                .end()
                .end();
    }
}
