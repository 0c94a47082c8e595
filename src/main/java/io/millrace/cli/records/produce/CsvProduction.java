package io.millrace.cli.records.produce;

import io.millrace.cli.client.ClientErrors;
import io.millrace.cli.csv.CsvOptions;
import io.millrace.cli.csv.CsvRecords;
import io.millrace.cli.csv.CsvRecords.CsvRecord;
import io.millrace.cli.records.InputPlace;
import io.millrace.cli.records.LineFormat.KeyValue;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.Clock;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.UnreadableTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Checks CSV input or produces its rows. Confined to its command. */
final class CsvProduction {
    private static final int PREVIEW_ROWS = 5;
    private static final long PROGRESS_INTERVAL_MS = 5_000;

    private final Console console;
    private final Clock clock;
    private final CsvOptions options;
    private final CsvRecords.Target target;
    private final RecordTemplate template;
    private final LongPredicate isSelected;
    private final RetentionCheck retention;
    private long rows;
    private long blankRows;

    CsvProduction(
            Console console,
            Clock clock,
            CsvOptions options,
            CsvRecords.Target target,
            RecordTemplate template,
            LongPredicate isSelected,
            RetentionCheck retention) {
        this.isSelected = isSelected;
        this.retention = retention;
        this.console = console;
        this.clock = clock;
        this.options = options;
        this.target = target;
        this.template = template;
    }

    /**
     * Converts every row without producing it. A dry run also prints the first records and the result.
     *
     * @param encodes whether the values must fit a schema
     */
    void check(InputStream utf8, boolean dryRun, boolean encodes) {
        long[] reportedMs = {clock.monotonicMs()};
        try {
            forEachRow(utf8, dryRun || encodes, (row, record) -> {
                if (dryRun && rows < PREVIEW_ROWS) {
                    console.println(row.key().map(key -> key + " ").orElse("") + row.json());
                }
                if (clock.monotonicMs() - reportedMs[0] >= PROGRESS_INTERVAL_MS) {
                    reportedMs[0] = clock.monotonicMs();
                    console.printErr(
                            "Checked " + DisplayFormat.count(rows + 1, "row") + ", up to line " + row.line() + ".");
                }
            });
        } catch (CommandFailure invalid) {
            throw CommandFailure.failed(invalid.message() + " Nothing was produced.", invalid);
        }
        if (dryRun) {
            console.println("Checked " + DisplayFormat.count(rows, "row") + "." + skipped() + " Nothing was produced.");
        }
    }

    void produce(InputStream utf8, SendTracker tracker) {
        forEachRow(utf8, true, (row, record) -> tracker.send(record, row.line()));
    }

    /** Returns the sentence about blank rows, if there were any. */
    String skipped() {
        return blankRows == 0 ? "" : " Skipped " + DisplayFormat.count(blankRows, "blank row") + ".";
    }

    private void forEachRow(
            InputStream utf8, boolean needsStrings, BiConsumer<CsvRecord, ProducerRecord<byte[], byte[]>> action) {
        rows = 0;
        try {
            CsvRecords records = new CsvRecords(utf8, options, target);
            if (!needsStrings) {
                records.omitStrings();
            }
            for (var row = records.next(isSelected); row.isPresent(); row = records.next(isSelected)) {
                ProducerRecord<byte[], byte[]> record = record(row.get());
                retention.check(record, InputPlace.line(row.get().line()));
                action.accept(row.get(), record);
                rows++;
            }
            blankRows = records.blankRows();
        } catch (UnreadableTextException e) {
            throw CommandFailure.failed(
                    "Cannot read the input as text after " + DisplayFormat.count(rows, "row") + ": " + e.getMessage()
                            + ". Specify its --encoding.",
                    e);
        } catch (IOException e) {
            throw CommandFailure.failed(
                    "Cannot read the input: " + EmbeddedMessage.asSentence(ClientErrors.reason(e)), e);
        }
    }

    private ProducerRecord<byte[], byte[]> record(CsvRecord row) {
        KeyValue text = new KeyValue(bytes(row.key().or(template::key)), bytes(Optional.of(row.json())));
        KeyValue encoded = template.encoder().encode(text, InputPlace.line(row.line()));
        List<Header> headers = new ArrayList<>(template.headers());
        row.headers().forEach((name, value) -> headers.add(new RecordHeader(name, bytes(value))));
        return new ProducerRecord<>(
                template.topic(),
                row.partition().or(template::partition).orElse(null),
                row.timestampMs().or(template::timestampMs).orElse(null),
                encoded.key(),
                encoded.value(),
                headers);
    }

    private static byte @Nullable [] bytes(Optional<String> text) {
        return text.map(given -> given.getBytes(StandardCharsets.UTF_8)).orElse(null);
    }
}
