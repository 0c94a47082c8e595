package io.millrace.cli.csv;

import io.millrace.cli.terminal.CommandFailure;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code produce} for CSV input. Confined to its command. */
public final class CsvOptions {
    @Option(
            names = "--csv",
            description = "Read CSV with a header row, and produce each row as a JSON object. Cells are strings, unless"
                    + " --column-type or the schema for --encode gives their type.")
    private boolean enabled;

    @Option(
            names = "--delimiter",
            paramLabel = "char",
            description = "CSV delimiter: one character, or tab. Default: detected from a sep= line or the header.")
    Optional<String> delimiter = Optional.empty();

    @Option(names = "--skip-lines", paramLabel = "n", description = "Skip this many lines above the CSV header.")
    int skipLines;

    @Option(
            names = "--columns",
            paramLabel = "name",
            split = ",",
            description = "Column names for CSV without a header row.")
    List<String> columns = List.of();

    @Option(names = "--key-column", paramLabel = "name", description = "CSV column to use as the record key.")
    Optional<String> keyColumn = Optional.empty();

    @Option(names = "--partition-column", paramLabel = "name", description = "CSV column with the partition number.")
    Optional<String> partitionColumn = Optional.empty();

    @Option(
            names = "--timestamp-column",
            paramLabel = "name",
            description = "CSV column with the record timestamp, in ISO 8601 or epoch milliseconds.")
    Optional<String> timestampColumn = Optional.empty();

    @Option(
            names = "--header-column",
            paramLabel = "name",
            description = "CSV column to add as a record header. Repeatable.")
    List<String> headerColumns = List.of();

    @Option(
            names = "--omit-column",
            paramLabel = "name",
            description = "CSV column to leave out of the value. Repeatable.")
    List<String> omittedColumns = List.of();

    @Option(
            names = "--column-type",
            paramLabel = "name=type",
            description = "Type of a CSV column: string, integer, number, boolean, date or json. Repeatable.")
    Map<String, ColumnType> types = new LinkedHashMap<>();

    @Option(
            names = "--decimal-separator",
            paramLabel = "point|comma",
            description = "Decimal separator in CSV columns of type number. Default: point.")
    Optional<DecimalSeparator> decimalSeparator = Optional.empty();

    @Option(
            names = "--time-zone",
            paramLabel = "zone",
            description = "Time zone of --timestamp-column values without an offset, such as UTC or Europe/Berlin.")
    Optional<ZoneId> timeZone = Optional.empty();

    enum DecimalSeparator {
        POINT,
        COMMA
    }

    public boolean isEnabled() {
        return enabled;
    }

    /** Fails the command if these options contradict each other, or the given options that apply to every record. */
    public void check(boolean fixedKey, boolean fixedPartition, boolean fixedTimestamp) {
        boolean anyGiven = skipLines != 0
                || !types.isEmpty()
                || !List.of(columns, headerColumns, omittedColumns).stream().allMatch(List::isEmpty)
                || List.of(delimiter, keyColumn, partitionColumn, timestampColumn, decimalSeparator, timeZone).stream()
                        .anyMatch(Optional::isPresent);
        if (anyGiven && !enabled) {
            throw CommandFailure.usage("An option for CSV input is given without --csv. Add --csv.");
        }
        if (skipLines < 0) {
            throw CommandFailure.usage("--skip-lines must not be negative.");
        }
        requireNotBoth("--key", fixedKey, keyColumn);
        requireNotBoth("--partition", fixedPartition, partitionColumn);
        requireNotBoth("--timestamp", fixedTimestamp, timestampColumn);
        givenDelimiter().ifPresent(given -> {
            if (given == '"' || given == '\n' || given == '\r') {
                throw CommandFailure.usage("--delimiter must not be a quotation mark or a line break.");
            }
        });
    }

    private static void requireNotBoth(String option, boolean fixed, Optional<String> column) {
        if (fixed && column.isPresent()) {
            throw CommandFailure.usage(option + " and " + option + "-column cannot be used together.");
        }
    }

    Optional<Character> givenDelimiter() {
        return delimiter.map(text -> {
            if (text.equalsIgnoreCase("tab") || text.equals("\\t")) {
                return '\t';
            }
            if (text.length() != 1) {
                throw CommandFailure.usage("Invalid --delimiter '" + text + "'. Expected one character, or tab.");
            }
            return text.charAt(0);
        });
    }
}
