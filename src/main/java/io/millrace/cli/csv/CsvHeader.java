package io.millrace.cli.csv;

import io.millrace.cli.csv.CsvRows.Row;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.text.NameSuggestions;
import io.millrace.common.text.Whitespace;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The column names of an input. A column may have no name if it has no values, as after a trailing delimiter. Immutable.
 *
 * @param origin where the names come from, for messages
 */
record CsvHeader(List<String> names, String origin, CsvDialect dialect) {
    /** A number, date or time. */
    private static final Pattern VALUE = Pattern.compile("[-+]?\\d[-+\\d.,/: TZ]*");

    private static final String TITLE_HINT = " If there are lines above the header, use --skip-lines.";
    private static final String RENAME_HINT = "name the columns with --columns and skip this row with --skip-lines.";

    /** Reads the header row, unless the options name the columns. */
    static CsvHeader read(CsvRows rows, CsvOptions options) throws IOException {
        if (!options.columns.isEmpty()) {
            return checked(new CsvHeader(stripped(options.columns), "--columns", rows.dialect()));
        }
        Row row = rows.next().orElseThrow(() -> CommandFailure.failed("The input has no header row."));
        List<String> names = stripped(row.cells());
        names.stream().filter(VALUE.asMatchPredicate()).findFirst().ifPresent(name -> {
            throw CsvError.at(
                    row.line(),
                    CsvError.quote(name) + " looks like a value, not a column name. If the input has no header row,"
                            + " use --columns. If this is the header, " + RENAME_HINT);
        });
        return checked(new CsvHeader(names, "the header on line " + row.line(), rows.dialect()));
    }

    private static List<String> stripped(List<String> cells) {
        return cells.stream().map(Whitespace::strip).toList();
    }

    private static CsvHeader checked(CsvHeader header) {
        Set<String> seen = new HashSet<>();
        for (String name : header.names()) {
            if (!name.isEmpty() && !seen.add(name)) {
                throw CommandFailure.failed("Column " + CsvError.quote(name) + " appears twice in " + header.origin()
                        + ". Rename one, or " + RENAME_HINT);
            }
        }
        return header;
    }

    /** Returns the position of the column that an option names. */
    int indexOf(String name, String option) {
        int index = name.isEmpty() ? -1 : names.indexOf(name);
        if (index < 0) {
            throw CommandFailure.failed("Column '" + name + "' for " + option + " is not in " + origin + ", which has: "
                    + DisplayFormat.names(names) + "." + NameSuggestions.hint(name, names) + TITLE_HINT);
        }
        return index;
    }

    /** Fails the command unless the row has one cell for each named column, and nothing else. */
    void check(Row row) {
        List<String> cells = row.cells();
        boolean lacksNamedColumn =
                cells.size() < names.size() && names.stream().skip(cells.size()).anyMatch(name -> !name.isEmpty());
        if (cells.size() > names.size() || lacksNamedColumn) {
            throw CsvError.at(
                    row.line(),
                    "The row has " + DisplayFormat.count(cells.size(), "cell") + ", but " + origin + " has "
                            + names.size() + ". The delimiter is " + CsvDialect.describe(dialect.delimiter())
                            + ", and a cell that contains it must be quoted." + TITLE_HINT);
        }
        for (int index = 0; index < cells.size(); index++) {
            if (names.get(index).isEmpty()
                    && !Whitespace.strip(cells.get(index)).isEmpty()) {
                throw CsvError.at(
                        row.line(),
                        "Column " + (index + 1) + " has the value " + CsvError.quote(cells.get(index))
                                + ", but no name in " + origin + ". Give it a name." + TITLE_HINT);
            }
        }
        if (dialect.assumed() && cells.get(0).chars().anyMatch(next -> ";\t|".indexOf(next) >= 0)) {
            throw CsvError.at(
                    row.line(),
                    "The row seems to have several cells, but " + origin + " has one." + TITLE_HINT
                            + " If there is only one column, use --delimiter ','.");
        }
        if (names.size() > 1 && isRepeatedBy(cells)) {
            throw CsvError.at(row.line(), "The row repeats " + origin + ". Remove it, or skip it with --skip-lines.");
        }
    }

    private boolean isRepeatedBy(List<String> cells) {
        return Whitespace.strip(cells.get(0)).equals(names.get(0))
                && stripped(cells).equals(names);
    }
}
