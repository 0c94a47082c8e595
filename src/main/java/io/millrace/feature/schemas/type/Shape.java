package io.millrace.feature.schemas.type;

import java.util.List;

/** The structure of values as table columns, independent of the schema format. Every value is nullable. Immutable. */
public sealed interface Shape {
    /** The primitive types. {@link Cell} defines how each is written. */
    enum Primitive implements Shape {
        BOOLEAN,
        INT,
        LONG,
        FLOAT,
        DOUBLE,
        /** UTF-8 text. Also used for values without a column type of their own: enums, times of day, UUIDs and JSON. */
        TEXT,
        BYTES,
        /** Days since the epoch. */
        DATE,
        /** Microseconds since the epoch, in UTC. */
        INSTANT,
        /** Microseconds since the epoch, in an unspecified local time zone. */
        LOCAL_TIME
    }

    /**
     * A fixed-point decimal.
     *
     * @param precision the total number of digits
     * @param scale the number of digits after the decimal point
     */
    record Decimal(int precision, int scale) implements Shape {}

    /** A struct with at least one field. */
    record Fields(List<Field> fields) implements Shape {
        public Fields {
            fields = List.copyOf(fields);
        }
    }

    /** A list of values of one shape. */
    record Elements(Shape element) implements Shape {}

    /** A map, whose keys are never null. */
    record Entries(Shape key, Shape value) implements Shape {}

    /**
     * A field of a struct.
     *
     * @param number an identifier that survives renames, such as {@code 3 of shop.Order}; empty if fields are matched
     *     only by name
     * @param aliases its former names
     */
    record Field(String name, String number, List<String> aliases, Shape shape) {
        public Field {
            aliases = List.copyOf(aliases);
        }

        public static Field named(String name, Shape shape) {
            return new Field(name, "", List.of(), shape);
        }
    }
}
