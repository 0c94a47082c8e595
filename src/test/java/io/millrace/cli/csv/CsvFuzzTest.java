package io.millrace.cli.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.millrace.cli.csv.CsvRecords.CsvRecord;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.fuzz.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import picocli.CommandLine;

/**
 * CSV input either fails the command with a message, or yields records whose values are JSON objects.
 *
 * <p>The first byte of an input selects the options of the command.
 */
class CsvFuzzTest extends FuzzTarget {
    private static final int PARTITIONS = 3;

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build();

    private record Example(CsvOptions options, String text) {
        Example(String arguments, String text) {
            this(new CsvOptions(), text);
            new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(arguments.split(" "));
        }
    }

    private final List<Example> examples = List.of(
            new Example("--csv", "a,b,\r\n\"x\"\"\ny\",NULL,\r\n\r\n1,2\r\n"),
            new Example("--csv --skip-lines 1", "Title\nsep=;\na;b\n1,5;\u00e9\n"),
            new Example(
                    "--csv --columns a,b,c --column-type a=integer --column-type b=number --column-type c=boolean",
                    "-12,+1.5e3,TRUE\n7,-.5,0\n"),
            new Example(
                    "--csv --columns a,b --delimiter ; --column-type a=number --decimal-separator comma"
                            + " --column-type b=date",
                    "1,5;2026-01-31 12:00:00Z\n;2026-01-31\n"),
            new Example("--csv --columns a --delimiter | --column-type a=json", "[1, {\"b\": null}]\n-1e5\n"),
            new Example(
                    "--csv --columns k,p,t,h --key-column k --partition-column p --timestamp-column t --header-column h"
                            + " --time-zone Europe/Berlin",
                    "k,2,1700000000000,h\n,0,2026-03-29T03:30,NULL\nk,1,2026-01-31T12:00:00+01:00,\nk,1,2026-01-31,\n"));

    @Override
    protected List<byte[]> seeds() {
        return IntStream.range(0, examples.size())
                .mapToObj(index -> ((char) index + examples.get(index).text()).getBytes(UTF_8))
                .toList();
    }

    @Override
    protected boolean check(byte[] input) throws Exception {
        Optional<List<CsvRecord>> records = input.length == 0
                ? Optional.empty()
                : allocatingAtMost((4 << 20) + 4_096L * input.length, () -> read(input));

        long line = 0;
        for (CsvRecord record : records.orElse(List.of())) {
            try (JsonParser json = JSON.createParser(record.json())) {
                assertThat(json.nextToken()).isEqualTo(JsonToken.START_OBJECT);
                assertThat(json.skipChildren().nextToken()).isNull();
            }
            assertThat(record.line()).isGreaterThan(line);
            assertThat(record.partition().orElse(0)).isBetween(0, PARTITIONS - 1);
            assertThat(record.timestampMs().orElse(0L)).isNotNegative();
            line = record.line();
        }
        return records.isPresent();
    }

    private Optional<List<CsvRecord>> read(byte[] input) throws IOException {
        try {
            CsvRecords records = new CsvRecords(
                    new ByteArrayInputStream(input, 1, input.length - 1),
                    examples.get(Math.floorMod(input[0], examples.size())).options(),
                    new CsvRecords.Target(PARTITIONS, SchemaColumns.NONE, Optional.of("NULL")));
            List<CsvRecord> all = new ArrayList<>();
            for (Optional<CsvRecord> next = records.next(_ -> true); next.isPresent(); next = records.next(_ -> true)) {
                all.add(next.get());
            }
            return Optional.of(all);
        } catch (CommandFailure rejected) {
            return Optional.empty();
        }
    }
}
