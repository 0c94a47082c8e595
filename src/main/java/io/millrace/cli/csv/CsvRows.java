package io.millrace.cli.csv;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.text.Whitespace;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Splits UTF-8 input into rows of cells, holding one row at a time. It skips blank rows. Not thread-safe. */
final class CsvRows {
    static final int MAX_ROW_CHARS = 4 << 20;
    private static final int MAX_CELLS = 16_384;

    /** Stands for bytes that are not UTF-8, so that the error can name their line. Like the next, it is no character. */
    private static final String MALFORMED = "\uFFFF";

    /** A last line that is added to the input. The parser accepts an unclosed quote, which then swallows this line. */
    private static final String END = "\uFFFE";

    /** A row and the line on which it starts. */
    record Row(long line, List<String> cells) {}

    private final CsvDialect dialect;
    private final Collector collector = new Collector();
    private final Iterator<Row> parsed;
    private long blankRows;
    private long pendingBlankRows;

    CsvRows(InputStream utf8, CsvOptions options) throws IOException {
        InputStream end = new ByteArrayInputStream(("\n" + END).getBytes(StandardCharsets.UTF_8));
        BufferedReader text = new BufferedReader(new InputStreamReader(
                new SequenceInputStream(utf8, end),
                StandardCharsets.UTF_8
                        .newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .replaceWith(MALFORMED)));
        this.dialect = CsvDialect.read(text, options);
        this.parsed = CsvReader.builder()
                .fieldSeparator(dialect.delimiter())
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .maxBufferSize(MAX_ROW_CHARS)
                .build(collector, text)
                .iterator();
    }

    CsvDialect dialect() {
        return dialect;
    }

    /** Returns the number of blank rows so far. Those at the end do not count. */
    long blankRows() {
        return blankRows;
    }

    /** Returns the next row that has content. Fails the command if it is malformed. */
    Optional<Row> next() throws IOException {
        try {
            while (parsed.hasNext()) {
                Row row = parsed.next();
                if (row.cells().size() == 1 && row.cells().get(0).equals(END)) {
                    break;
                }
                if (!isBlank(row)) {
                    for (String cell : row.cells()) {
                        checkText(row.line(), cell);
                    }
                    blankRows += pendingBlankRows;
                    pendingBlankRows = 0;
                    return Optional.of(row);
                }
                pendingBlankRows++;
            }
            return Optional.empty();
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        } catch (CsvParseException malformed) {
            throw explain(malformed);
        }
    }

    private static boolean isBlank(Row row) {
        for (String cell : row.cells()) {
            if (!Whitespace.strip(cell).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private CommandFailure explain(CsvParseException malformed) {
        Throwable cause = malformed.getCause() == null ? malformed : malformed.getCause();
        if (cause instanceof CommandFailure failure) {
            return failure;
        }
        return String.valueOf(cause.getMessage()).contains("closing quote")
                ? CsvError.at(
                        collector.line(),
                        "A quoted cell is followed by more text, or a closing quotation mark is missing. Write a"
                                + " quotation mark inside a quoted cell as two.")
                : collector.tooLarge();
    }

    private static void checkText(long line, String cell) {
        if (cell.indexOf('\0') >= 0) {
            throw CsvError.at(line, "The input is not text. If it is a workbook or an archive, save it as CSV first.");
        }
        if (cell.contains(MALFORMED)) {
            throw CsvError.at(
                    line,
                    CsvError.quote(cell.replace(MALFORMED, "?")) + " is not valid UTF-8. Specify the encoding of the"
                            + " input, such as --encoding windows-1252.");
        }
        if (cell.endsWith(END)) {
            throw CsvError.at(line, "A quoted cell has no closing quotation mark. The input may be truncated.");
        }
    }

    /** Collects the cells of one row, within the limits. */
    private final class Collector extends AbstractBaseCsvCallbackHandler<Row> {
        private List<String> cells = new ArrayList<>();
        private long rowChars;

        long line() {
            return dialect.linesConsumed() + getStartingLineNumber();
        }

        CommandFailure tooLarge() {
            return CsvError.at(
                    line(),
                    "The row has more than " + MAX_ROW_CHARS + " characters or " + MAX_CELLS
                            + " cells. Check for a missing closing quotation mark.");
        }

        @Override
        protected void handleBegin(long startingLineNumber) {
            cells = new ArrayList<>();
            rowChars = 0;
        }

        @Override
        protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
            rowChars += length;
            if (index >= MAX_CELLS || rowChars > MAX_ROW_CHARS) {
                throw tooLarge();
            }
            String cell = new String(buffer, offset, length);
            if (!quoted && cell.stripLeading().startsWith("\"")) {
                throw CsvError.at(
                        line(),
                        "Cell " + (index + 1) + " has a space before its opening quotation mark. Remove the space.");
            }
            cells.add(cell);
        }

        @Override
        protected Row buildRecord() {
            return new Row(line(), cells);
        }
    }
}
