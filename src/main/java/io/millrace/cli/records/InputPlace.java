package io.millrace.cli.records;

/**
 * Where a record is in the input of {@code produce}. Its text starts an error message. Immutable.
 *
 * @param unit {@code Line} or {@code Value}
 * @param number starts at 1
 */
public record InputPlace(String unit, long number) {
    public static InputPlace line(long number) {
        return new InputPlace("Line", number);
    }

    @Override
    public String toString() {
        return unit + " " + number;
    }
}
