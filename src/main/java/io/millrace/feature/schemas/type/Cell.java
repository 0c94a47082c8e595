package io.millrace.feature.schemas.type;

/**
 * The sink for a value of a {@link Shape}. Each cell that a record reaches is written once, in any order among its
 * siblings. The fields of a {@linkplain #putNull null} value are not written.
 *
 * <p>{@code level} is Parquet's repetition level. It is 0 for a record. The first element of a list inherits the list's
 * level, and later elements use {@link #elementLevel}.
 */
public interface Cell {
    /** Writes a null. */
    void putNull(int level);

    void put(int level, boolean value);

    /** Writes an integer, or a date or timestamp in the unit that {@link Shape.Primitive} specifies. */
    void put(int level, long value);

    void put(int level, double value);

    /** Writes a string, a binary value, or a decimal in big-endian two's complement. The array is not retained. */
    void put(int level, byte[] value);

    /** Starts a non-null struct, whose fields follow. */
    void beginStruct(int level);

    /** Returns the cell of a field, by its index in {@link Shape.Fields}. */
    Cell field(int index);

    /** Writes an empty list or map. */
    void putEmpty(int level);

    /** Returns the cell for a list's elements or a map's values. */
    Cell element();

    /** Returns the cell for a map's keys. */
    Cell key();

    /** Returns the repetition level of all elements but the first. */
    int elementLevel();
}
