package io.millrace.cli.bench;

import io.millrace.cli.client.ByteCount;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.ProducerOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.DurationText;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.Clock;
import io.millrace.common.config.source.Quantity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.errors.TopicExistsException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Benchmarks any Kafka-compatible broker. Prints a progress line every second, then a summary. */
@Command(
        name = "bench",
        description = {
            "Run a load test with producers, a consumer, or both.",
            "Latency is measured from a record's scheduled send time to its acknowledgment. In 'both'"
                    + " mode, end-to-end latency is also measured at the consumer."
        })
public final class BenchCommand implements Callable<Integer> {
    private static final double DEFAULT_SECONDS = 10;

    private static final double YEARS_SECONDS = 1e9;

    enum Mode {
        PRODUCE,
        CONSUME,
        BOTH
    }

    private final Console console;
    private final Clock clock;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private ProducerOptions producing = new ProducerOptions();

    @Parameters(index = "0", paramLabel = "mode", description = "Workload: produce, consume or both.")
    private Mode mode = Mode.PRODUCE;

    @Parameters(index = "1", paramLabel = "topic", description = "Name of the topic.")
    private String topic = "";

    @Option(
            names = {"-n", "--records"},
            paramLabel = "n",
            description = "Stop after this many records.")
    private Optional<Long> records = Optional.empty();

    @Option(
            names = {"-d", "--duration"},
            paramLabel = "seconds",
            converter = DurationText.FractionalSeconds.class,
            description = "Stop after this many seconds. Default: 10, or unlimited with --records.")
    private Optional<Double> duration = Optional.empty();

    @Option(
            names = "--size",
            paramLabel = "bytes",
            converter = ByteCount.AsInt.class,
            defaultValue = "100",
            description = "Record value size in bytes. Default: 100.")
    private int valueBytes = 100;

    @Option(
            names = "--rate",
            paramLabel = "n",
            description = "Target rate in records per second, across all producers. Default: unlimited.")
    private Optional<Double> recordsPerSecond = Optional.empty();

    @Option(
            names = "--producers",
            paramLabel = "n",
            defaultValue = "1",
            description = "Number of producers. Default: 1.")
    private int producerCount = 1;

    @Option(
            names = "--create",
            paramLabel = "partitions",
            description = "Create the topic with this many partitions if it does not exist.")
    private Optional<Integer> createPartitions = Optional.empty();

    @Option(
            names = {"-c", "--config"},
            paramLabel = "key=value",
            description = "Config for the topic created by --create. Repeatable.")
    private Map<String, String> configs = new LinkedHashMap<>();

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    public BenchCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        if (valueBytes < ProduceLoad.MIN_VALUE_BYTES || producerCount < 1) {
            throw CommandFailure.usage(
                    "--size must be at least " + ProduceLoad.MIN_VALUE_BYTES + ", and --producers must be at least 1.");
        }
        prepareTopic();
        try (BenchRun run = new BenchRun(console, clock)) {
            switch (mode) {
                case PRODUCE -> startProducers(run, new CountDownLatch(producerCount));
                case CONSUME -> startConsumer(run, false, limit());
                case BOTH -> produceAndConsume(run);
            }
            run.awaitClients();
            boolean succeeded = run.summarize(json);
            if (mode == Mode.BOTH && run.records("consumed") < run.records("produced")) {
                throw CommandFailure.failed(
                        "The consumer did not read all produced records in time. Lower --rate or raise --timeout.");
            }
            return succeeded ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private void prepareTopic() throws InterruptedException, ExecutionException {
        try (Topics topics = Topics.connect(client)) {
            boolean created = createPartitions.isPresent() && create(topics);
            if (created) {
                change.addToPlan(List.of("Create topic " + topic + " with "
                        + DisplayFormat.count(createPartitions.get(), "partition") + "."));
            }
            if (!created || !change.dryRun()) {
                topics.describe(List.of(topic));
            }
        }
        change.stopIfDryRun(
                mode == Mode.CONSUME
                        ? "Read topic " + topic + "."
                        : "Append test records of " + valueBytes + " bytes to topic " + topic + ". They stay there.");
    }

    /** Returns false if the topic exists. */
    private boolean create(Topics topics) throws InterruptedException, ExecutionException {
        NewTopic wanted = new NewTopic(topic, createPartitions, Optional.empty()).configs(Quantity.normalize(configs));
        try {
            topics.admin()
                    .createTopics(List.of(wanted), new CreateTopicsOptions().validateOnly(change.dryRun()))
                    .all()
                    .get();
            return true;
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
            return false;
        }
    }

    private LoadLimit limit() {
        return new LoadLimit(clock, records.orElse(Long.MAX_VALUE), durationSeconds());
    }

    private double durationSeconds() {
        return duration.orElse(records.isPresent() ? YEARS_SECONDS : DEFAULT_SECONDS);
    }

    private LoadMeter startProducers(BenchRun run, CountDownLatch running) {
        LoadMeter meter = new LoadMeter("produced");
        run.addMeter(meter);
        LoadLimit limit = limit();
        Map<String, Object> properties = client.properties(producing.properties(client.timeoutMs()));
        for (int producer = 0; producer < producerCount; producer++) {
            SendPacer sendPacer = new SendPacer(clock, recordsPerSecond.orElse(0.0) / producerCount);
            run.start(new ProduceLoad(properties, topic, valueBytes, limit, sendPacer, meter, running, clock));
        }
        return meter;
    }

    private void startConsumer(BenchRun run, boolean besideProducer, LoadLimit limit) throws InterruptedException {
        LoadMeter meter = new LoadMeter("consumed");
        run.addMeter(meter);
        CountDownLatch positioned = new CountDownLatch(1);
        Map<String, Object> properties = client.properties(Map.of(
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false,
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, client.timeoutMs()));
        run.start(new ConsumeLoad(properties, topic, besideProducer, limit, meter, positioned, clock));
        positioned.await();
    }

    /** The consumer continues until it has read everything produced, or clearly will not. */
    private void produceAndConsume(BenchRun run) throws InterruptedException {
        LoadLimit consumerLimit =
                new LoadLimit(clock, records.orElse(Long.MAX_VALUE), durationSeconds() + client.timeoutMs() / 1000.0);
        startConsumer(run, true, consumerLimit);
        CountDownLatch running = new CountDownLatch(producerCount);
        LoadMeter produced = startProducers(run, running);
        consumerLimit.limitTo(() -> running.getCount() == 0 ? produced.records() : Long.MAX_VALUE);
    }
}
