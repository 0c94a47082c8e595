package io.millrace.cli.records.produce;

import com.google.common.util.concurrent.Uninterruptibles;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.client.ProducerOptions;
import io.millrace.cli.client.TopicLimits;
import io.millrace.cli.client.Topics;
import io.millrace.cli.csv.CsvOptions;
import io.millrace.cli.csv.CsvRecords;
import io.millrace.cli.records.ApiRecordFormat;
import io.millrace.cli.records.InputPlace;
import io.millrace.cli.records.LineFormat;
import io.millrace.cli.records.RecordSerdes;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.InstantText;
import io.millrace.common.Clock;
import io.millrace.common.logging.ProducerErrorCapture;
import io.millrace.common.text.UnreadableTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Writes records: values given as arguments, or the lines of a file or of standard input. */
@Command(
        name = "produce",
        description = {
            "Produce records to a topic from arguments, a file or standard input.",
            "Each input line, or with --csv each row, is one record. A byte order mark (BOM) and Windows line endings are"
                    + " stripped, and UTF-16 is converted to UTF-8. Use --raw to keep every byte between two line"
                    + " feeds unchanged."
        })
public final class ProduceCommand implements Callable<Integer> {
    /** The largest record that this command sends. The broker enforces its own limit. */
    private static final int MAX_RECORD_BYTES = 32 << 20;

    /** Long enough to fill a batch from a file. The end of the input does not wait for it. */
    private static final int LINGER_MS = 10;

    private static final int DEFAULT_BATCH_LIMIT_BYTES = 1 << 20;

    private final Console console;
    private final Clock clock;
    private final Supplier<RecordSerdes> serdes;
    private final ApiRecordFormat apiFormat;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private ProducerOptions producing = new ProducerOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Parameters(index = "0", paramLabel = "topic", description = "Name of the topic.")
    private String topic = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "value",
            description = "Record values. If omitted, lines are read from --file or standard input.")
    private List<String> values = List.of();

    @Option(names = "--file", paramLabel = "file", description = "Read records from this file, one per line.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--lines",
            paramLabel = "ranges",
            converter = LineRanges.Converter.class,
            description =
                    "Produce only the records that start on these lines, such as 10-20,35-. After a failure, the error"
                            + " gives the value with which to continue.")
    private Optional<LineRanges> selectedLines = Optional.empty();

    @Mixin
    private InputText inputText = new InputText();

    @Mixin
    private CsvOptions csv = new CsvOptions();

    @Option(
            names = "--records",
            description = "Read each line as a JSON record with key, value, headers, timestamp and partition, as"
                    + " 'consume --records' prints it.")
    private boolean records;

    @Option(names = "--repartition", description = "With --records, ignore the partitions in the input.")
    private boolean repartition;

    @Option(names = "--key", paramLabel = "key", description = "Key to use for every record.")
    private Optional<String> key = Optional.empty();

    @Option(
            names = "--key-separator",
            paramLabel = "text",
            description = "Split each line into key and value at this separator.")
    private Optional<String> keySeparator = Optional.empty();

    @Option(
            names = "--null-marker",
            paramLabel = "text",
            description = "Produce null for a key, value or CSV cell that equals this text.")
    private Optional<String> nullMarker = Optional.empty();

    @Option(
            names = "--encode",
            description = "Serialize JSON values with the topic's latest schema. Keys are also serialized if the topic"
                    + " has a key schema.")
    private boolean encode;

    @Option(
            names = "--http",
            paramLabel = "host:port",
            description = "Schema registry for --encode: the HTTP address of any broker, or of an external registry."
                    + " Default: that of the profile, or " + NodeOptions.DEFAULT_ADDRESS + ".")
    private Optional<String> http = Optional.empty();

    @Option(
            names = {"-H", "--header"},
            paramLabel = "name=value",
            description = "Header to add to every record. Repeatable.")
    private List<String> headers = List.of();

    @Option(
            names = "--partition",
            paramLabel = "n",
            description = "Partition to produce to. Default: chosen by the partitioner from the key.")
    private Optional<Integer> partition = Optional.empty();

    @Option(
            names = "--timestamp",
            paramLabel = "time",
            description = "Timestamp for every record: epoch milliseconds, " + InstantText.FORMS
                    + ". Default: the current time.")
    private Optional<String> timestamp = Optional.empty();

    private Optional<Long> timestampMs = Optional.empty();

    /** Creates the command. It asks for {@code serdes} only if {@code --encode} is given. */
    public ProduceCommand(Console console, Clock clock, Supplier<RecordSerdes> serdes, ApiRecordFormat apiFormat) {
        this.apiFormat = apiFormat;
        this.clock = clock;
        this.console = console;
        this.serdes = serdes;
    }

    @Override
    public Integer call() throws IOException {
        timestampMs = timestamp.map(this::parseTimestamp);
        requireOneSource();
        List<Header> recordHeaders =
                headers.stream().map(ProduceCommand::header).toList();
        client.requireReachable();
        if (change.dryRun()) {
            check(recordHeaders);
            return ExitCode.OK;
        }
        try (ProducerErrorCapture refusals = ProducerErrorCapture.listen();
                InputStream input = input()) {
            send(input, recordHeaders, refusals);
        }
        return ExitCode.OK;
    }

    /** Converts the whole input. It uses no producer, whose lookup could create the topic. */
    private void check(List<Header> recordHeaders) throws IOException {
        int partitionCount = requirePartition(client.outages()
                .partitionCount(topic)
                .orElseThrow(() -> Topics.unknownTopicError(topic, client.bootstrap())));
        RecordTemplate template = template(recordHeaders);
        RetentionCheck retention = retentionCheck(Optional.empty());
        try (InputStream input = input()) {
            if (csv.isEnabled()) {
                csvProduction(template, partitionCount, retention).check(inputText.text(input), true, encode);
            } else {
                long count = forEachRecord(input, parser(template, partitionCount), retention, (record, line) -> {});
                console.println("Checked " + DisplayFormat.count(count, "record") + " for " + topic
                        + ". Nothing was produced.");
            }
        }
    }

    private CsvProduction csvProduction(RecordTemplate template, int partitionCount, RetentionCheck retention) {
        CsvRecords.Target target =
                new CsvRecords.Target(partitionCount, template.encoder().columns(), nullMarker);
        return new CsvProduction(console, clock, csv, target, template, this::isSelected, retention);
    }

    private boolean isSelected(long line) {
        return selectedLines.isEmpty() || selectedLines.get().contains(line);
    }

    /** @param limits empty if they were not read, or if the topic did not exist yet */
    private RetentionCheck retentionCheck(Optional<TopicLimits> limits) {
        boolean hasTimestamps = records || csv.isEnabled() || timestampMs.isPresent();
        Optional<TopicLimits> current =
                hasTimestamps ? limits.or(() -> client.outages().limits(topic)) : limits;
        return new RetentionCheck(console, clock, topic, current.map(TopicLimits::retention), change.yes());
    }

    private RecordTemplate template(List<Header> recordHeaders) {
        RecordSerdes.Encoder encoder = encode ? serdes.get().encoder(client.http(http), topic) : (line, where) -> line;
        return new RecordTemplate(topic, key, partition, timestampMs, recordHeaders, encoder);
    }

    private LineParser parser(RecordTemplate template, int partitionCount) {
        if (records) {
            return new ApiRecordParser(apiFormat, template, partitionCount, encode, repartition);
        }
        LineFormat format = new LineFormat(keySeparator, nullMarker, key);
        List<Header> fixedHeaders = template.headers().isEmpty() ? null : template.headers();
        return (line, place) -> {
            LineFormat.KeyValue parsed = template.encoder().encode(format.parse(line, place), place);
            return new ProducerRecord<>(
                    topic,
                    partition.orElse(null),
                    timestampMs.orElse(null),
                    parsed.key(),
                    parsed.value(),
                    fixedHeaders);
        };
    }

    private void send(InputStream input, List<Header> recordHeaders, ProducerErrorCapture refusals) throws IOException {
        Optional<TopicLimits> limits =
                values.size() == 1 ? Optional.empty() : client.outages().limits(topic);
        Optional<Integer> batchLimit = limits.map(TopicLimits::maxMessageBytes);
        Map<String, Object> properties = properties(batchLimit);
        SendWatch watch = new SendWatch(
                ProducerOptions.takeDeliveryTimeoutMs(properties),
                refusals::last,
                client.outages()::warn,
                console::printErr);
        var producer = new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
        SendTracker tracker = new SendTracker(
                producer,
                batchLimit.orElse(DEFAULT_BATCH_LIMIT_BYTES),
                new SendWindow(clock),
                watch,
                new SendResults(selectedLines));
        try {
            int partitionCount = requirePartition(producer);
            RecordTemplate template = template(recordHeaders);
            RetentionCheck retention = retentionCheck(limits);
            if (csv.isEnabled()) {
                CsvProduction production = csvProduction(template, partitionCount, retention);
                checkRegularFile(production);
                long count = sendAll(tracker, () -> production.produce(inputText.text(input), tracker));
                console.printlnAndFlush(produced(count) + production.skipped());
            } else {
                LineParser parser = parser(template, partitionCount);
                console.printlnAndFlush(
                        produced(sendAll(tracker, () -> forEachRecord(input, parser, retention, tracker::send))));
            }
        } finally {
            // With acks=0, records may still be in the socket. After a failure, the producer would retry without end.
            producer.close(tracker.hasFailed() ? Duration.ZERO : Duration.ofMillis(client.timeoutMs()));
        }
    }

    /** A regular file is read twice, so that nothing is produced from one with an invalid row. */
    private void checkRegularFile(CsvProduction production) throws IOException {
        if (file.filter(Files::isRegularFile).isPresent()) {
            try (InputStream firstPass = input()) {
                production.check(inputText.text(firstPass), false, encode);
            }
        }
    }

    /** Also states where to continue after Ctrl-C or SIGTERM. */
    private long sendAll(SendTracker tracker, SendTracker.Input input) {
        Thread onSignal = new Thread(() -> {
            console.printErr("millrace: Interrupted. Waiting for the acknowledgments of the records that were sent.");
            console.printErr("millrace: " + tracker.interrupt());
        });
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            return tracker.sendAll(input);
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(onSignal);
            } catch (IllegalStateException alreadyExiting) {
                Uninterruptibles.joinUninterruptibly(onSignal);
            }
        }
    }

    private String produced(long count) {
        return "Produced " + DisplayFormat.count(count, "record") + " to " + topic + ".";
    }

    /** Returns the number of records. */
    private long forEachRecord(
            InputStream input,
            LineParser parser,
            RetentionCheck retention,
            ObjLongConsumer<ProducerRecord<byte[], byte[]>> action)
            throws IOException {
        try {
            long count = 0;
            for (int number = 1; number <= values.size(); number++) {
                if (isSelected(number)) {
                    byte[] value = values.get(number - 1).getBytes(StandardCharsets.UTF_8);
                    action.accept(parse(parser, retention, value, new InputPlace("Value", number)), number);
                    count++;
                }
            }
            ByteLines lines = inputText.lines(input, MAX_RECORD_BYTES);
            long emptyLine = 0; // First empty line since the last record; files often end in some.
            for (var line = lines.next(); line.isPresent(); line = lines.next()) {
                if (!isSelected(lines.lineNumber())) {
                    continue;
                }
                if (line.get().length == 0 && !mayBeEmpty()) {
                    emptyLine = emptyLine == 0 ? lines.lineNumber() : emptyLine;
                    continue;
                }
                requireNoneEmpty(emptyLine);
                if (!records && !encode) { // Those parse the line, and reject what is not text.
                    inputText.warnIfNotText(line.get(), lines, console);
                }
                action.accept(
                        parse(parser, retention, line.get(), InputPlace.line(lines.lineNumber())), lines.lineNumber());
                count++;
            }
            return count;
        } catch (UnreadableTextException unreadable) {
            throw CommandFailure.failed("Cannot read the input as text: " + unreadable.getMessage()
                    + ". Specify its --encoding, or use --raw for binary input.");
        }
    }

    private ProducerRecord<byte[], byte[]> parse(
            LineParser parser, RetentionCheck retention, byte[] line, InputPlace place) {
        try {
            ProducerRecord<byte[], byte[]> record = parser.parse(line, place);
            retention.check(record, place);
            return record;
        } catch (CommandFailure invalid) {
            throw CommandFailure.failed(invalid.message() + notProduced("record"), invalid);
        }
    }

    private String notProduced(String unit) {
        return change.dryRun()
                ? " Nothing was produced."
                : " This " + unit + " and the following " + unit + "s were not produced.";
    }

    /** Whether an empty line can be a record. */
    private boolean mayBeEmpty() {
        return !records && keySeparator.isEmpty() && (!encode || nullMarker.equals(Optional.of("")));
    }

    private void requireNoneEmpty(long emptyLine) {
        if (emptyLine > 0) {
            throw CommandFailure.failed(
                    "Line " + emptyLine + " is empty but is followed by more records." + notProduced("line"));
        }
    }

    private long parseTimestamp(String text) {
        try {
            return text.matches("[-+]?\\d{1,18}")
                    ? Long.parseLong(text)
                    : InstantText.past(text, clock.nowMs()).toEpochMilli();
        } catch (TypeConversionException invalid) {
            throw CommandFailure.usage("Invalid value for option '--timestamp': " + invalid.getMessage(), invalid);
        }
    }

    private void requireOneSource() {
        csv.check(key.isPresent(), partition.isPresent(), timestampMs.isPresent());
        if (csv.isEnabled() && (!values.isEmpty() || keySeparator.isPresent() || inputText.isRaw())) {
            throw CommandFailure.usage("--csv reads text from --file or standard input. It cannot be used with value"
                    + " arguments, --key-separator or --raw.");
        }
        if (records
                && (csv.isEnabled()
                        || Stream.of(key, keySeparator, nullMarker, timestampMs).anyMatch(Optional::isPresent))) {
            throw CommandFailure.usage("--records reads keys, values and timestamps from its input. It cannot be used"
                    + " with --csv, --key, --key-separator, --null-marker or --timestamp.");
        }
        if (repartition && !records) {
            throw CommandFailure.usage("--repartition needs --records.");
        }
        if (file.isPresent() && !values.isEmpty()) {
            throw CommandFailure.usage("Value arguments and --file cannot be used together.");
        }
        if (key.isPresent() && keySeparator.isPresent()) {
            throw CommandFailure.usage("--key and --key-separator cannot be used together.");
        }
        if (timestampMs.orElse(0L) < 0) {
            throw CommandFailure.usage("--timestamp is in epoch milliseconds and must not be negative.");
        }
    }

    private Map<String, Object> properties(Optional<Integer> batchLimit) {
        Map<String, Object> defaults = producing.properties(client.timeoutMs());
        defaults.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, MAX_RECORD_BYTES);
        defaults.put(ProducerConfig.SEND_BUFFER_CONFIG, Selectable.USE_DEFAULT_BUFFER_SIZE);
        defaults.put(ProducerConfig.LINGER_MS_CONFIG, LINGER_MS);
        Map<String, Object> properties = client.properties(defaults);
        ProducerOptions.requireNotTransactional(properties);
        boolean mayBeLarge = "none".equals(properties.get(ProducerConfig.COMPRESSION_TYPE_CONFIG))
                && !properties.containsKey(ProducerConfig.BUFFER_MEMORY_CONFIG);
        // The producer splits a rejected batch and retries, which is so slow that records time out.
        batchLimit
                .flatMap(limit -> client.outages()
                        .partitionCount(topic)
                        .map(count -> Math.min(limit, batchBytes(count, mayBeLarge))))
                .ifPresent(bytes -> properties.putIfAbsent(ProducerConfig.BATCH_SIZE_CONFIG, bytes));
        return properties;
    }

    /**
     * Each partition's open batch takes its full size from the producer's 32 MB. These may use a quarter of that. The size of a
     * compressed batch is only an estimate, so it stays far below the default limit. Still larger batches would slow down
     * a queue, which scans a job's batch to find the job.
     */
    private static int batchBytes(int partitionCount, boolean mayBeLarge) {
        return Math.clamp((8 << 20) / partitionCount, 16 << 10, mayBeLarge ? 500_000 : 256 << 10);
    }

    private InputStream input() throws IOException {
        if (file.isPresent()) {
            return Files.newInputStream(file.get());
        }
        return values.isEmpty() ? console.in() : InputStream.nullInputStream();
    }

    /** Returns the number of partitions. */
    private int requirePartition(Producer<byte[], byte[]> producer) {
        try {
            return requirePartition(producer.partitionsFor(topic).size());
        } catch (TimeoutException e) {
            // The client waits for missing topics to appear, and reports the last error when it times out.
            throw e.getCause() instanceof UnknownTopicOrPartitionException
                    ? Topics.unknownTopicError(topic, client.bootstrap())
                    : e;
        }
    }

    private int requirePartition(int count) {
        if (partition.isPresent() && (partition.get() < 0 || partition.get() >= count)) {
            throw Topics.unknownPartitionError(topic, partition.get(), count);
        }
        return count;
    }

    private static Header header(String text) {
        int equals = text.indexOf('=');
        if (equals < 0) {
            throw CommandFailure.usage("Invalid --header '" + text + "'. Expected name=value.");
        }
        return new RecordHeader(
                text.substring(0, equals), text.substring(equals + 1).getBytes(StandardCharsets.UTF_8));
    }
}
