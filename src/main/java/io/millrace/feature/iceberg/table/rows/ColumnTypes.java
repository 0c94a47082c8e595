package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.table.ColumnType;
import io.millrace.feature.iceberg.table.ColumnType.Decimal;
import io.millrace.feature.iceberg.table.ColumnType.Plain;
import io.millrace.feature.schemas.type.Shape;
import java.util.Optional;

/** Maps primitive shapes to column types and applies Iceberg's type promotion rules. Stateless. */
final class ColumnTypes {
    private ColumnTypes() {}

    /** Returns the column type for a primitive or decimal shape. */
    static ColumnType of(Shape shape) {
        if (shape instanceof Shape.Decimal decimal) {
            return new Decimal(decimal.precision(), decimal.scale());
        }
        return switch ((Shape.Primitive) shape) {
            case BOOLEAN -> Plain.BOOLEAN;
            case INT -> Plain.INT;
            case LONG -> Plain.LONG;
            case FLOAT -> Plain.FLOAT;
            case DOUBLE -> Plain.DOUBLE;
            case TEXT -> Plain.STRING;
            case BYTES -> Plain.BINARY;
            case DATE -> Plain.DATE;
            case INSTANT -> Plain.TIMESTAMPTZ;
            case LOCAL_TIME -> Plain.TIMESTAMP;
        };
    }

    /** Returns the type that holds both the column's existing values and the new ones, if there is one. */
    static Optional<ColumnType> commonType(ColumnType column, ColumnType value) {
        if (column.equals(value) || isPromotion(value, column)) {
            return Optional.of(column);
        }
        return isPromotion(column, value) ? Optional.of(value) : Optional.empty();
    }

    private static boolean isPromotion(ColumnType from, ColumnType to) {
        return (from == Plain.INT && to == Plain.LONG)
                || (from == Plain.FLOAT && to == Plain.DOUBLE)
                || (from instanceof Decimal narrow
                        && to instanceof Decimal wide
                        && narrow.scale() == wide.scale()
                        && narrow.precision() <= wide.precision());
    }
}
