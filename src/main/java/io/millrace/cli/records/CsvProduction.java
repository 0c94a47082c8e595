package io.millrace.cli.records;

import io.millrace.cli.client.ClientErrors;
import io.millrace.cli.csv.CsvOptions;
import io.millrace.cli.csv.CsvRecords;
import io.millrace.cli.csv.CsvRecords.CsvRecord;
import io.millrace.cli.records.LineFormat.KeyValue;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.Clock;
import io.millrace.common.logging.ProducerErrorCapture;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.UnreadableTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Checks CSV input or produces its rows. Every failure states which rows were produced. Confined to its command. */
final class CsvProduction {
    private static final int PREVIEW_ROWS = 5;
    private static final long PROGRESS_INTERVAL_MS = 5_000;

    private final Console console;
    private final Clock clock;
    private final CsvOptions options;
    private final CsvRecords.Target target;
    private final RecordTemplate template;
    private long rows;
    private long blankRows;

    CsvProduction(Console console, Clock clock, CsvOptions options, CsvRecords.Target target, RecordTemplate template) {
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
        try {
            forEachRow(utf8, "Checked", dryRun || encodes, (row, record) -> {
                if (dryRun && rows < PREVIEW_ROWS) {
                    console.println(row.key().map(key -> key + " ").orElse("") + row.json());
                }
                return true;
            });
        } catch (CommandFailure invalid) {
            throw CommandFailure.failed(invalid.message() + " Nothing was produced.", invalid);
        }
        if (dryRun) {
            console.println("Checked " + DisplayFormat.count(rows, "row") + "." + skipped() + " Nothing was produced.");
        }
    }

    /** Produces the rows until one is invalid or fails, and prints the result. */
    @SuppressWarnings("FutureReturnValueIgnored") // The callback reports the result.
    void produce(InputStream utf8, Producer<byte[], byte[]> producer, ProducerErrorCapture producerErrors) {
        RowTracker tracker = new RowTracker();
        Optional<CommandFailure> stop = Optional.empty();
        try {
            forEachRow(utf8, "Sent", true, (row, record) -> {
                producer.send(record, tracker.callback(row.line()));
                tracker.sent(row.line());
                return tracker.firstFailure().isEmpty();
            });
        } catch (CommandFailure | KafkaException failure) {
            stop = Optional.of(ClientErrors.explain(failure));
        }
        producer.flush();
        Optional<CommandFailure> failure = tracker.firstFailure()
                .map(first -> CommandFailure.failed(
                        "Failed to produce the row on line " + first.line() + ". "
                                + ClientErrors.explainSendFailure(first.cause(), producerErrors.last())
                                        .message(),
                        first.cause()));
        if (failure.isPresent() || stop.isPresent()) {
            CommandFailure cause = failure.isPresent() ? failure.get() : stop.orElseThrow();
            throw CommandFailure.failed(cause.message() + " " + tracker.summary(), cause);
        }
        console.printlnAndFlush("Produced " + DisplayFormat.count(tracker.written(), "record") + " to "
                + template.topic() + "." + skipped());
    }

    private String skipped() {
        return blankRows == 0 ? "" : " Skipped " + DisplayFormat.count(blankRows, "blank row") + ".";
    }

    /** Passes each row to the action until it returns false. */
    private void forEachRow(
            InputStream utf8,
            String verb,
            boolean needsStrings,
            BiPredicate<CsvRecord, ProducerRecord<byte[], byte[]>> action) {
        rows = 0;
        long reportedMs = clock.monotonicMs();
        try {
            CsvRecords records = new CsvRecords(utf8, options, target);
            if (!needsStrings) {
                records.omitStrings();
            }
            for (var row = records.next(); row.isPresent(); row = records.next()) {
                if (!action.test(row.get(), record(row.get()))) {
                    break;
                }
                rows++;
                if (clock.monotonicMs() - reportedMs >= PROGRESS_INTERVAL_MS) {
                    reportedMs = clock.monotonicMs();
                    console.printErr(verb + " " + DisplayFormat.count(rows, "row") + ", up to line "
                            + row.get().line() + ".");
                }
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
