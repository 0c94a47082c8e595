package io.millrace.cli.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.csv.CsvRecords.CsvRecord;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CsvRecordsTest {
    private static List<CsvRecord> read(byte[] input, String arguments) throws IOException {
        CsvOptions options = new CsvOptions();
        new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(("--csv " + arguments).split(" "));
        CsvRecords records = new CsvRecords(
                new ByteArrayInputStream(input),
                options,
                new CsvRecords.Target(3, SchemaColumns.NONE, Optional.of("NULL")));
        List<CsvRecord> all = new ArrayList<>();
        for (var next = records.next(_ -> true); next.isPresent(); next = records.next(_ -> true)) {
            all.add(next.get());
        }
        return all;
    }

    /** In the tables below, a tilde is a line break. */
    private static List<CsvRecord> read(String input, String arguments) throws IOException {
        return read(input.replace("~", "\r\n").getBytes(UTF_8), arguments);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '§', quoteCharacter = '`', textBlock = """
            a,b~007,12345678901234567890123     # ``                             # {"a":"007","b":"12345678901234567890123"}
            a;b~1,5;01/02/2026~~;~              # ``                             # {"a":"1,5","b":"01/02/2026"}
            ~sep=;~a,x;b~1;2                    # ``                             # {"a,x":"1","b":"2"}
            "a;x", b ,~1, 2,                    # ``                             # {"a;x":"1","b":" 2"}
            size 5";b~"x~""y\""";NULL           # ``                             # {"size 5\\"":"x\\r\\n\\"y\\"","b":null}
            Title "~a|b~1|2                     # --skip-lines 1                 # {"a":"1","b":"2"}
            1,2                                 # --columns a,b --omit-column a  # {"b":"2"}
            a~+12345678901234567890123          # --column-type a=integer        # {"a":12345678901234567890123}
            a;b~-,50;                           # --column-type a=number --column-type b=number --decimal-separator comma # {"a":-0.50,"b":null}
            a,b~TRUE,"[1, {}]"                  # --column-type a=boolean --column-type b=json # {"a":true,"b":[1, {}]}
            """)
    void convertsRowsWithoutGuessing(String input, String arguments, String json) throws IOException {
        assertThat(read(input, arguments)).extracting(CsvRecord::json).containsExactly(json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '§', quoteCharacter = '`', textBlock = """
            a,b~"1~1",2~3            # ``                      # Line 4: The row has 1 cell
            sep=,~a,b~1,2,3          # ``                      # Line 3: The row has 3 cells
            a,b~1,"2~3,4~            # ``                      # Line 2: A quoted cell has no closing
            a,b~1,"2"x               # ``                      # Line 2: A quoted cell is followed
            a,b~1, "2"               # ``                      # Line 2: Cell 2 has a space
            a,b;c~1,2                # ``                      # Line 1: The delimiter could be
            a,a~1,2                  # ``                      # 'a' appears twice in the header on line 1
            a,,b~1,2,3               # ``                      # Line 2: Column 2 has the value '2'
            Report~a;b~1;2           # ``                      # Line 2: The row seems to have several cells
            1,ann~2,bob              # ``                      # Line 1: '1' looks like a value
            a,b~1,2~a,b              # ``                      # Line 3: The row repeats the header
            ~~                       # ``                      # no header row
            name,b~1,2               # --key-column Name       # Did you mean 'name'?
            a~007                    # --column-type a=integer # leading zeros
            a~1.23E+15               # --column-type a=integer # is not an integer
            a;b~1,5;x                # --column-type a=number  # is not a number with a decimal point
            a;b~1.234;x              # --column-type a=number  # thousands separator
            a;b~1.234;x              # --column-type a=number --decimal-separator comma # with a decimal comma
            a~.                      # --column-type a=number  # is not a number
            a~01/02/2026             # --column-type a=date    # not an ISO 8601 date
            a~1 2                    # --column-type a=json    # more than one JSON value
            a~3                      # --partition-column a    # Expected 0 to 2
            a~1769860800             # --timestamp-column a    # not in epoch milliseconds
            a~2026-01-31 12:00       # --timestamp-column a    # --time-zone
            a~2026-10-25 02:30       # --timestamp-column a --time-zone Europe/Berlin # occurs twice
            """)
    void rejectsWhatItCouldMisread(String input, String arguments, String error) {
        assertThatThrownBy(() -> read(input, arguments))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining(error);
    }

    @Test
    void namesTheLineThatIsNotUtf8() {
        byte[] input = "a\nx\nZo\u00eb\n".getBytes(Charset.forName("windows-1252"));

        assertThatThrownBy(() -> read(input, "")).hasMessageContainingAll("Line 3", "--encoding windows-1252");
    }

    @Test
    void stopsAtAnUnclosedQuoteBeforeItFillsTheHeap() {
        String input = "a,b~1,2~3,\"" + "x".repeat(CsvRows.MAX_ROW_CHARS + 1);

        assertThatThrownBy(() -> read(input, "")).hasMessageContainingAll("Line 3", "more than");
    }

    @SeededTest(rounds = 4, longRounds = 100)
    void readsBackAnyCellsThatWereQuoted(int repetition) throws IOException {
        Random random = Seeds.random("quoted cells", repetition);
        String delimiter = String.valueOf(CsvDialect.USUAL_DELIMITERS.charAt(random.nextInt(4)));
        String lineEnd = List.of("\n", "\r\n", "\r").get(random.nextInt(3));
        List<String> pieces = List.of(",", ";", "\t", "\"", "\n", "\r\n", " ", "\\", "0", "\u00e9", "\ud83d\ude00");
        StringBuilder input = new StringBuilder("n" + delimiter + "text");
        List<JsonObject> expected = new ArrayList<>();
        for (int row = 0; row < 2_000; row++) {
            String cell = random.ints(random.nextInt(12), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(joining());
            input.append(lineEnd + row + delimiter + '"' + cell.replace("\"", "\"\"") + '"');
            expected.add(new JsonObject().put("n", Integer.toString(row)).put("text", cell));
        }

        List<CsvRecord> records = read(input.toString().getBytes(UTF_8), "");

        assertThat(records).map(record -> new JsonObject(record.json())).isEqualTo(expected);
    }
}
