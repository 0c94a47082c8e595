package io.millrace.cli.records.consume;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.client.StartPosition;
import io.millrace.cli.client.TopicWatch;
import io.millrace.cli.client.Topics;
import io.millrace.cli.records.ApiRecordFormat;
import io.millrace.cli.records.ConsumeFilter;
import io.millrace.cli.records.ConsumedRecord;
import io.millrace.cli.records.RecordSerdes;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import io.millrace.common.text.Durations;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.network.Selectable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/**
 * Consumes and prints the records of topics. Without a group, it leaves no state on the broker. With a group, it joins
 * as a member and commits what it has printed.
 */
@Command(
        name = "consume",
        description = {
            "Print the records of topics, up to the current end offset or continuously with --follow.",
            "No consumer group is used unless you specify --group."
        })
public final class ConsumeCommand implements Callable<Integer> {
    private static final long IDLE_MS = 50;
    private static final int MAX_POLL_RECORDS = 5_000;
    private static final int ADDED_PARTITIONS_CHECK_MS = 15_000;

    /** At 100 KB/s, a response arrives within the client's request timeout. A larger batch still arrives whole. */
    private static final int MAX_FETCH_BYTES = 2 << 20;

    private static final int SLOW_FETCH_TIMEOUT_MS = 600_000;

    private final Console console;
    private final RecordBuffer out;
    private final Clock clock;
    private final Supplier<RecordSerdes> serdes;
    private final ConsumeFilter.Factory filters;
    private final ApiRecordFormat apiFormat;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(arity = "1..*", split = ",", paramLabel = "topic", description = "Names of the topics.")
    private Set<String> topics = new LinkedHashSet<>();

    @Option(
            names = "--filter",
            paramLabel = "expression",
            description =
                    "Print only the records that match a CEL expression, such as 'value.total > 100'. With --decode, it applies to the decoded fields. With --group, the other records are committed too.")
    private Optional<String> expression = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "position",
            description = "Start position: beginning, end, an offset, a duration before now such as 10m, @<epoch"
                    + " milliseconds>, or an ISO-8601 timestamp. Default: beginning, or end with --follow.")
    private Optional<String> from = Optional.empty();

    @Option(
            names = "--until",
            paramLabel = "position",
            description = "Print only the records before this offset or time, in the forms of --from.")
    private Optional<String> until = Optional.empty();

    @Option(
            names = "--from-beginning",
            description = "Same as --from beginning. With --group, committed offsets take precedence, as in Kafka.")
    private boolean fromBeginning;

    @Option(names = "--tail", paramLabel = "n", description = "Start n offsets before the end of each partition.")
    private Optional<Long> tail = Optional.empty();

    @Option(
            names = {"-f", "--follow"},
            description = "Keep consuming new records until interrupted.")
    private boolean follow;

    @Option(
            names = {"-g", "--group"},
            paramLabel = "group",
            description = "Join this consumer group, start at its committed offsets, and commit the printed records.")
    private Optional<String> group = Optional.empty();

    @Option(
            names = "--partition",
            paramLabel = "n",
            split = ",",
            description = "Comma-separated partitions to consume. Default: all partitions.")
    private List<Integer> partitions = List.of();

    @Option(
            names = {"-n", "--max-messages"},
            paramLabel = "n",
            description = "Stop after this many records.")
    private Optional<Long> maxMessages = Optional.empty();

    @Option(
            names = "--print",
            paramLabel = "field",
            split = ",",
            description = "Comma-separated fields to print before the value: ${COMPLETION-CANDIDATES}.")
    private Set<TextRecordPrinter.Column> columns = EnumSet.noneOf(TextRecordPrinter.Column.class);

    @Option(
            names = "--separator",
            paramLabel = "text",
            defaultValue = "\t",
            description = "Field separator. Default: tab.")
    private String separator = "\t";

    @Option(
            names = "--json",
            description = "Print each record as one line of JSON, including its key, headers and metadata.")
    private boolean json;

    @Option(
            names = "--records",
            description = "Print each record as one line in the record format of /api/v1, which 'produce --records'"
                    + " reads back.")
    private boolean apiRecords;

    @Option(
            names = "--decode",
            description = "Deserialize Avro, Protobuf and JSON Schema keys and values with the schema registry, and"
                    + " print them as JSON.")
    private boolean decode;

    @Option(
            names = "--http",
            paramLabel = "host:port",
            description = "Schema registry for --decode: the HTTP address of any broker, or of an external registry."
                    + " Default: that of the profile, or " + NodeOptions.DEFAULT_ADDRESS + ".")
    private Optional<String> http = Optional.empty();

    @Option(
            names = "--read-committed",
            description = "Omit the records of open and aborted transactions. This is the default.")
    private boolean readCommitted;

    @Option(
            names = "--read-uncommitted",
            description = "Also print the records of aborted transactions, marked as aborted, and those from an open"
                    + " transaction on, marked as open.")
    private boolean readUncommitted;

    private long decodeFailures;
    private long remainingRecords;

    /** Creates the command. It asks for {@code serdes} only if {@code --decode} is given. */
    public ConsumeCommand(
            Console console,
            Clock clock,
            Supplier<RecordSerdes> serdes,
            ConsumeFilter.Factory filters,
            ApiRecordFormat apiFormat) {
        this.apiFormat = apiFormat;
        this.console = console;
        this.out = new RecordBuffer(console.records());
        this.clock = clock;
        this.serdes = serdes;
        this.filters = filters;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        ReadRange range = range();
        Stream.of(from, until)
                .flatMap(text -> text.flatMap(Durations::warning).stream())
                .forEach(warning -> console.printErr("millrace: " + warning));
        ConsumeFilter filter = filters.create(expression, group.isPresent());
        if (group.isPresent()) {
            client.expectChanges(); // It commits offsets.
        }
        client.requireReachable();
        SkippedPartitions skipped = new SkippedPartitions(client.outages(), clock, topics);
        TopicWatch watch = client.outages().watch(topics);
        try (out;
                Transactions transactions = new Transactions(client, console, clock, readUncommitted)) {
            if (group.isPresent()) {
                Map<String, Object> settings = properties(transactions);
                try (var consumer = new BoundedConsumer(settings);
                        var commits = new OffsetCommits(settings, consumer, watch, clock)) {
                    new GroupReader(client, skipped, out, topics, watch, group.get(), transactions)
                            .read(consumer, commits, output(filter), maxMessages.orElse(Long.MAX_VALUE), follow);
                }
            } else {
                try (var consumer =
                        new RangeConsumer(client, clock, watch, transactions, () -> properties(transactions), follow)) {
                    read(consumer, watch, range, skipped, filter);
                }
            }
        }
        watch.verifyIf(readUncommitted); // A second consumer has looked up the marks by topic name.
        filter.finish(console, decode);
        if (decodeFailures > 0) {
            throw CommandFailure.failed("Some keys or values could not be decoded: " + decodeFailures + ".");
        }
        return ExitCode.OK;
    }

    private ReadRange range() {
        if (apiRecords && (readUncommitted || !columns.isEmpty())) {
            throw CommandFailure.usage("--records cannot be used with --read-uncommitted or --print.");
        }
        if (until.isPresent() && (follow || group.isPresent() || tail.isPresent())) {
            throw CommandFailure.usage("--until cannot be used with --follow, --group or --tail.");
        }
        ReadRange range = new ReadRange(
                position(), until.map(text -> parse("--until", text)).orElse(new StartPosition.End()));
        if (range.isReversed()) {
            throw CommandFailure.usage("--until " + until.orElseThrow() + " is before the start position.");
        }
        return range;
    }

    StartPosition position() {
        if (readCommitted && readUncommitted) {
            throw CommandFailure.usage("--read-committed and --read-uncommitted cannot be used together.");
        }
        if (fromBeginning && (from.isPresent() || tail.isPresent())) {
            throw CommandFailure.usage("--from-beginning cannot be used with --from or --tail.");
        }
        if (from.isPresent() && tail.isPresent()) {
            throw CommandFailure.usage("--from and --tail cannot be used together.");
        }
        if (group.isPresent() && (from.isPresent() || tail.isPresent() || !partitions.isEmpty())) {
            throw CommandFailure.usage(
                    "--group cannot be used with --from, --tail or --partition. To change where a group starts,"
                            + " run 'millrace group reset-offsets'.");
        }
        if (tail.orElse(0L) < 0 || maxMessages.orElse(0L) < 0) {
            throw CommandFailure.usage("--tail and --max-messages must not be negative.");
        }
        if (tail.isPresent()) {
            return new StartPosition.Last(tail.get());
        }
        return from.map(text -> parse("--from", text))
                .orElse(follow && !fromBeginning ? new StartPosition.End() : new StartPosition.Beginning());
    }

    private StartPosition parse(String option, String text) {
        try {
            return StartPosition.parse(text, clock.nowMs());
        } catch (TypeConversionException invalid) {
            throw CommandFailure.usage("Invalid value for option '" + option + "': " + invalid.getMessage(), invalid);
        }
    }

    private Map<String, Object> properties(Transactions transactions) {
        Map<String, Object> defaults = new HashMap<>();
        defaults.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        defaults.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        defaults.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, group.isPresent() ? "earliest" : "none");
        defaults.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, transactions.isolationLevel());
        defaults.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, client.timeoutMs());
        defaults.put(ConsumerConfig.RECEIVE_BUFFER_CONFIG, Selectable.USE_DEFAULT_BUFFER_SIZE);
        defaults.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, MAX_FETCH_BYTES);
        if (!follow && group.isEmpty()) {
            // A timeout would restart a slow response. RangeConsumer ends a wait without progress.
            defaults.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, SLOW_FETCH_TIMEOUT_MS);
        }
        // A member keeps the default, because it must poll again in time however slowly its output is read.
        group.ifPresentOrElse(
                id -> defaults.put(ConsumerConfig.GROUP_ID_CONFIG, id),
                () -> defaults.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, MAX_POLL_RECORDS));
        if (follow) {
            defaults.put(ConsumerConfig.METADATA_MAX_AGE_CONFIG, ADDED_PARTITIONS_CHECK_MS);
        } else {
            // Closing the consumer waits for its last fetch, which waits at the end of the log.
            defaults.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 10);
        }
        return client.properties(defaults);
    }

    private List<TopicPartition> chosenPartitions(KafkaConsumer<?, ?> consumer, String topic) {
        List<Integer> all = partitionsOf(consumer, topic);
        for (Integer wanted : partitions) {
            if (!all.contains(wanted)) {
                throw Topics.unknownPartitionError(topic, wanted, all.size());
            }
        }
        return (partitions.isEmpty() ? all : partitions)
                .stream().map(partition -> new TopicPartition(topic, partition)).toList();
    }

    private List<Integer> partitionsOf(KafkaConsumer<?, ?> consumer, String topic) {
        List<PartitionInfo> found;
        try {
            found = consumer.partitionsFor(topic);
        } catch (UnknownTopicOrPartitionException e) {
            throw Topics.unknownTopicError(topic, client.bootstrap());
        }
        if (found == null || found.isEmpty()) {
            throw Topics.unknownTopicError(topic, client.bootstrap());
        }
        return found.stream().map(PartitionInfo::partition).sorted().toList();
    }

    private RecordPrinter printer() throws IOException {
        if (apiRecords) {
            return new ApiRecordPrinter(apiFormat, out);
        }
        return json ? new JsonRecordPrinter(out) : new TextRecordPrinter(out, columns, separator);
    }

    private RecordOutput output(ConsumeFilter filter) throws IOException {
        RecordPrinter printer = printer();
        UnaryOperator<ConsumerRecord<byte[], byte[]>> decoder = decode
                ? serdes.get().decoder(client.http(http), console, () -> decodeFailures++)
                : UnaryOperator.identity();
        return (record, transactionState) -> {
            var decoded = decoder.apply(record);
            boolean matches = expression.isEmpty() || filter.matches(ConsumedRecord.of(decoded), console);
            if (matches) {
                printer.printDecoded(record, decoded, transactionState);
            }
            return matches;
        };
    }

    /**
     * The consumer's first metadata request goes to a bootstrap broker, which is known to respond. If it did not cover the
     * topics, a second one would go to a random broker, which may be frozen. This assignment is replaced before any poll.
     */
    private void requestMetadataAtBootstrap(KafkaConsumer<?, ?> consumer) {
        consumer.assign(topics.stream()
                .filter(topic -> !topic.isBlank())
                .map(topic -> new TopicPartition(topic, 0))
                .toList());
    }

    private void read(
            RangeConsumer consumer, TopicWatch watch, ReadRange range, SkippedPartitions skipped, ConsumeFilter filter)
            throws IOException, InterruptedException {
        RecordOutput output = output(filter);
        // A partition may receive records before this command notices that it is back.
        ReadRange afterRecovery = range.from() instanceof StartPosition.End
                ? new ReadRange(new StartPosition.Since(clock.nowMs()), range.until())
                : range;
        List<TopicPartition> chosen = consumer.ask(kafka -> {
            requestMetadataAtBootstrap(kafka);
            return topics.stream()
                    .flatMap(topic -> chosenPartitions(kafka, topic).stream())
                    .toList();
        });
        Set<TopicPartition> known = new HashSet<>(chosen);
        consumer.add(skipped.skipOffline(chosen), range);
        remainingRecords = maxMessages.orElse(Long.MAX_VALUE);
        if (!readUncommitted) {
            consumer.readInBulk(
                    expression.isEmpty() || decode ? Optional.empty() : Optional.of(filter::rejects),
                    this::wantsMore,
                    record -> offer(record, Optional.empty(), range, output));
        }
        while (wantsMore() && (follow || !consumer.isDone() || skipped.isAwaited())) {
            consumer.add(skipped.takeRecovered(), afterRecovery);
            if (follow && partitions.isEmpty()) {
                // Every record of an added partition is new.
                consumer.add(
                        watch.partitions().stream().filter(known::add).toList(),
                        new ReadRange(new StartPosition.Beginning(), range.until()));
            }
            if (consumer.isDone()) {
                Thread.sleep(IDLE_MS);
                continue;
            }
            RangeConsumer.Polled polled = consumer.poll();
            for (var record : polled.records()) {
                offer(record, polled.marks().apply(record), range, output);
            }
        }
        if (wantsMore()) {
            skipped.requireNone();
        }
    }

    private boolean wantsMore() {
        return out.tryFlush() && remainingRecords > 0;
    }

    /** Returns whether more records are wanted, as far as is known without a flush. */
    private boolean offer(
            ConsumerRecord<byte[], byte[]> record,
            Optional<String> transactionState,
            ReadRange range,
            RecordOutput output)
            throws IOException {
        if (remainingRecords > 0 && range.includesTime(record.timestamp()) && output.offer(record, transactionState)) {
            remainingRecords--;
        }
        return remainingRecords > 0 && !out.hasFailed();
    }
}
