package io.millrace.feature.iceberg.table.rows;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnType;
import io.millrace.feature.iceberg.table.ColumnType.Decimal;
import io.millrace.feature.iceberg.table.ColumnType.ListOf;
import io.millrace.feature.iceberg.table.ColumnType.MapOf;
import io.millrace.feature.iceberg.table.ColumnType.Plain;
import io.millrace.feature.iceberg.table.ColumnType.Struct;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.RowFormat;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.log.record.SchemaTag;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Derives the schema of an empty table, so that queries can be written before the first record arrives. Uses the
 * schemas registered for the topic, or string columns if there are none. Stateless.
 */
public final class InitialColumns {
    private static final RowSchemas NONE = tag -> Outcome.refused(
            Reason.INVALID_RECORD, "schema " + tag + " cannot be resolved because no records are read at this stage");

    private InitialColumns() {}

    /** Returns the expected schema, or the current one if the two are equivalent. */
    public static TableColumns expected(TableColumns now, Optional<ParsedSchema> key, Optional<ParsedSchema> value) {
        List<Column> wanted = evolve(TableColumns.INITIAL, key, value).columns();
        return withoutIds(wanted).equals(withoutIds(now.columns()))
                ? now
                : evolve(new TableColumns(TableColumns.INITIAL.columns(), now.lastColumnId()), key, value);
    }

    /**
     * Returns the schema that the first records start from. The string key and value columns are dropped, because they
     * were a guess.
     */
    public static TableColumns startingColumns(TableColumns expected) {
        return new TableColumns(
                expected.columns().stream().filter(column -> !isGuess(column)).toList(), expected.lastColumnId());
    }

    /** Adds a key column to the schema of the first rows even if none of them has a key, because queries expect one. */
    public static TableColumns withKey(TableColumns first) {
        boolean hasKey =
                first.columns().stream().anyMatch(column -> column.sources().contains("key"));
        return hasKey ? first : evolve(PayloadTranslator.keys(NONE), first, Optional.empty());
    }

    private static boolean isGuess(Column column) {
        return column.type() == Plain.STRING
                && (column.sources().equals(List.of("key")) || column.sources().equals(List.of("value")));
    }

    private static TableColumns evolve(TableColumns first, Optional<ParsedSchema> key, Optional<ParsedSchema> value) {
        return evolve(PayloadTranslator.values(NONE), evolve(PayloadTranslator.keys(NONE), first, key), value);
    }

    /** A schema that cannot be mapped to columns is ignored here and reported with the first record. */
    private static TableColumns evolve(PayloadTranslator side, TableColumns table, Optional<ParsedSchema> schema) {
        try {
            RowFormat format = schema.isEmpty()
                    ? PlainRows.TEXT
                    : schema.get().rowFormat(WireFormat.unprefixed(new SchemaTag.Id(0), ByteBuffer.allocate(0)));
            return side.evolve(table, format);
        } catch (SchemaMismatchException unfit) {
            return table;
        }
    }

    private static List<Column> withoutIds(List<Column> columns) {
        return columns.stream().map(InitialColumns::withoutId).toList();
    }

    private static Column withoutId(Column column) {
        ColumnType type = switch (column.type()) {
            case Struct struct -> new Struct(withoutIds(struct.columns()));
            case ListOf list -> new ListOf(withoutId(list.element()));
            case MapOf map -> new MapOf(withoutId(map.key()), withoutId(map.value()));
            case Plain _, Decimal _ -> column.type();
        };
        return new Column(0, column.name(), type, column.required(), column.sources());
    }
}
