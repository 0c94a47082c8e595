package io.millrace.feature.iceberg.parquet;

import io.millrace.feature.iceberg.table.ColumnType;
import io.millrace.feature.iceberg.table.ColumnType.Decimal;
import io.millrace.feature.iceberg.table.ColumnType.Plain;
import java.math.BigInteger;

/**
 * The Parquet physical type of a column type, as specified by Iceberg.
 *
 * @param width the size of each value in bytes; 0 if values are length-prefixed
 */
record PhysicalType(Kind kind, int width) {
    /** Parquet's physical types. */
    enum Kind {
        BOOLEAN(0),
        INT32(1),
        INT64(2),
        FLOAT(4),
        DOUBLE(5),
        BYTES(6),
        FIXED(7);

        /** The type's code in file metadata. */
        final int code;

        Kind(int code) {
            this.code = code;
        }
    }

    private static final int MAX_INT_DIGITS = 9;
    private static final int MAX_LONG_DIGITS = 18;

    static PhysicalType of(ColumnType type) {
        if (type instanceof Decimal decimal) {
            return ofDecimal(decimal.precision());
        }
        return switch ((Plain) type) {
            case BOOLEAN -> new PhysicalType(Kind.BOOLEAN, 1);
            case INT, DATE -> new PhysicalType(Kind.INT32, Integer.BYTES);
            case LONG, TIMESTAMP, TIMESTAMPTZ -> new PhysicalType(Kind.INT64, Long.BYTES);
            case FLOAT -> new PhysicalType(Kind.FLOAT, Float.BYTES);
            case DOUBLE -> new PhysicalType(Kind.DOUBLE, Double.BYTES);
            case STRING, BINARY -> new PhysicalType(Kind.BYTES, 0);
        };
    }

    private static PhysicalType ofDecimal(int precision) {
        if (precision <= MAX_INT_DIGITS) {
            return new PhysicalType(Kind.INT32, Integer.BYTES);
        }
        return precision <= MAX_LONG_DIGITS
                ? new PhysicalType(Kind.INT64, Long.BYTES)
                : new PhysicalType(Kind.FIXED, BigInteger.TEN.pow(precision).bitLength() / Byte.SIZE + 1);
    }
}
