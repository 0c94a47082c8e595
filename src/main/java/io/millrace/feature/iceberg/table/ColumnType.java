package io.millrace.feature.iceberg.table;

import java.util.List;

/**
 * A column type from version 2 of the Iceberg format. The {@code time} type is omitted because Spark rejects any table
 * that uses it. Immutable.
 */
public sealed interface ColumnType {
    /** The maximum precision of a decimal. */
    int MAX_PRECISION = 38;

    /** The primitive types, with Iceberg's names in upper case. */
    enum Plain implements ColumnType {
        BOOLEAN,
        INT,
        LONG,
        FLOAT,
        DOUBLE,
        /** Days since the epoch. */
        DATE,
        /** Microseconds since the epoch, without a time zone. */
        TIMESTAMP,
        /** Microseconds since the epoch, in UTC. */
        TIMESTAMPTZ,
        STRING,
        BINARY
    }

    /**
     * A fixed-point decimal.
     *
     * @param precision the total number of digits, 1 to {@value #MAX_PRECISION}
     * @param scale the number of digits after the decimal point, at most {@code precision}
     */
    record Decimal(int precision, int scale) implements ColumnType {}

    /** A struct of nested columns. It has at least one, because Parquet does not allow empty groups. */
    record Struct(List<Column> columns) implements ColumnType {
        public Struct {
            columns = List.copyOf(columns);
        }
    }

    /**
     * A list of values.
     *
     * @param element named {@code element}
     */
    record ListOf(Column element) implements ColumnType {}

    /**
     * A map from keys to values.
     *
     * @param key named {@code key}, required
     * @param value named {@code value}
     */
    record MapOf(Column key, Column value) implements ColumnType {}
}
