import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.api.common.state.CheckpointListener;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Copies numbers from one topic to another with Flink's Kafka source and exactly-once sink, on a MiniCluster. The job fails in
 * the middle of a transaction, and then between a checkpoint and its commit. After that, this program prints {@code kill the
 * broker}. A read_committed consumer must get every number exactly once.
 *
 * <p>The arguments are the bootstrap server and the sink's naming strategy: INCREMENTING, the default, or POOLING.
 */
public final class ExactlyOnceJob {
    private static final int PARTITIONS = 4;
    private static final int PARALLELISM = 2;
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(5);

    // The tasks run in this JVM.
    private static final AtomicBoolean FAIL_IN_TRANSACTION = new AtomicBoolean();
    private static final AtomicLong FAIL_AFTER_CHECKPOINT = new AtomicLong(-1);
    private static final AtomicBoolean BLOCKED = new AtomicBoolean();
    private static final AtomicInteger RESTARTS = new AtomicInteger();
    private static final AtomicLong CHECKPOINT = new AtomicLong();

    /** The output that a read_uncommitted consumer has seen before the first restart. */
    private static final Map<Integer, Integer> WRITTEN = new ConcurrentHashMap<>();

    private final String bootstrap;
    private final TransactionNamingStrategy naming;
    private final String input;
    private final String output;
    private final Map<Integer, Integer> committed = new HashMap<>();
    private int sent;

    private ExactlyOnceJob(String bootstrap, TransactionNamingStrategy naming) {
        this.bootstrap = bootstrap;
        this.naming = naming;
        this.input = "input-" + naming;
        this.output = "output-" + naming;
    }

    public static void main(String[] args) {
        try {
            new ExactlyOnceJob(args[0], TransactionNamingStrategy.valueOf(args[1])).run();
            System.exit(0);
        } catch (Exception | AssertionError failed) {
            failed.printStackTrace(System.out);
            System.exit(1);
        }
    }

    private void run() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic(input, PARTITIONS, (short) 1), new NewTopic(output, PARTITIONS, (short) 1)))
                    .all()
                    .get();
        }
        JobClient job = startJob();
        try (KafkaProducer<String, String> producer = producer();
                KafkaConsumer<String, String> consumer = consumer("read_committed")) {
            Traffic traffic = new Traffic(job, producer, consumer);
            traffic.untilCommitted("checkpoints");

            try (KafkaConsumer<String, String> uncommitted = consumer("read_uncommitted")) {
                int before = RESTARTS.get();
                FAIL_IN_TRANSACTION.set(true);
                traffic.until("the first restart", true, () -> {
                    count(uncommitted.poll(Duration.ofMillis(10)), WRITTEN);
                    return !FAIL_IN_TRANSACTION.get() && RESTARTS.get() > before;
                });
            }
            traffic.untilCommitted("a job failure in a transaction");

            int restarts = RESTARTS.get();
            FAIL_AFTER_CHECKPOINT.set(CHECKPOINT.get() + 5);
            traffic.until("the second restart", true, () -> BLOCKED.get() && RESTARTS.get() > restarts);
            traffic.untilCommitted("a job failure between a checkpoint and its commit");

            System.out.println("kill the broker");
            traffic.until("the restart of the broker", true, () -> System.in.available() > 0 && System.in.read() >= 0);
            traffic.untilCommitted("a broker kill");

            traffic.until("the last records", false, () -> committed.size() == sent);
            long last = CHECKPOINT.get();
            traffic.until("further checkpoints", false, () -> CHECKPOINT.get() >= last + 3);
        }
        job.cancel().get();
        verify();
    }

    private JobClient startJob() throws Exception {
        StreamExecutionEnvironment flink = StreamExecutionEnvironment.createLocalEnvironment(
                PARALLELISM,
                Configuration.fromMap(Map.of(
                        "execution.checkpointing.interval", "500 ms",
                        "restart-strategy.type", "fixed-delay",
                        "restart-strategy.fixed-delay.attempts", "20",
                        "restart-strategy.fixed-delay.delay", "1 s",
                        "jobmanager.execution.failover-strategy", "full",
                        "pekko.ask.timeout", "2 min",
                        "heartbeat.timeout", "5 min",
                        "rest.bind-address", "127.0.0.1",
                        "jobmanager.bind-host", "127.0.0.1")));
        KafkaSource<String> source = KafkaSource.<String>builder()
                .setBootstrapServers(bootstrap)
                .setTopics(input)
                .setGroupId("flink-" + naming)
                .setStartingOffsets(OffsetsInitializer.earliest())
                .setValueOnlyDeserializer(new SimpleStringSchema(StandardCharsets.UTF_8))
                .build();
        KafkaSink<String> sink = KafkaSink.<String>builder()
                .setBootstrapServers(bootstrap)
                .setRecordSerializer(KafkaRecordSerializationSchema.builder()
                        .setTopic(output)
                        .setValueSerializationSchema(new SimpleStringSchema(StandardCharsets.UTF_8))
                        .build())
                .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                .setTransactionalIdPrefix("flink-" + naming)
                .setTransactionNamingStrategy(naming)
                // The sink's default of an hour exceeds the default of transaction.max.timeout.ms, as with Kafka.
                .setProperty("transaction.timeout.ms", "900000")
                .build();
        flink.fromSource(source, WatermarkStrategy.noWatermarks(), "source")
                .map(new Failures())
                .sinkTo(sink);
        return flink.executeAsync("exactly-once");
    }

    /**
     * Fails the job on request. To fail before a commit, subtask 0 blocks after its snapshot, so that its sink is not notified when
     * the checkpoint completes. Subtask 1 delays the checkpoint until then.
     */
    public static final class Failures extends RichMapFunction<String, String> implements CheckpointedFunction, CheckpointListener {
        private static final long serialVersionUID = 1L;
        private int sinceCheckpoint;
        private int previous;
        private long blockingCheckpoint;

        @Override
        public void open(OpenContext context) {
            RESTARTS.accumulateAndGet(getRuntimeContext().getTaskInfo().getAttemptNumber(), Math::max);
        }

        @Override
        public String map(String number) throws InterruptedException {
            if (++sinceCheckpoint > 3 && FAIL_IN_TRANSACTION.compareAndSet(true, false)) {
                // This task takes no snapshot while it waits, so the previous record will be aborted.
                while (!WRITTEN.containsKey(previous)) {
                    Thread.sleep(10);
                }
                throw new IllegalStateException("requested failure in a transaction");
            }
            if (blockingCheckpoint > 0) {
                BLOCKED.set(true);
                while (CHECKPOINT.get() < blockingCheckpoint) {
                    Thread.sleep(10);
                }
                throw new IllegalStateException("requested failure before the commit of checkpoint " + blockingCheckpoint);
            }
            previous = Integer.parseInt(number);
            return number;
        }

        @Override
        public void snapshotState(FunctionSnapshotContext context) throws InterruptedException {
            sinceCheckpoint = 0;
            if (context.getCheckpointId() != FAIL_AFTER_CHECKPOINT.get()) {
                return;
            }
            if (getRuntimeContext().getTaskInfo().getIndexOfThisSubtask() == 0) {
                blockingCheckpoint = context.getCheckpointId();
                return;
            }
            while (!BLOCKED.get()) {
                Thread.sleep(10);
            }
        }

        @Override
        public void initializeState(FunctionInitializationContext context) {}

        @Override
        public void notifyCheckpointComplete(long checkpointId) {
            CHECKPOINT.accumulateAndGet(checkpointId, Math::max);
        }
    }

    private interface Condition {
        boolean holds() throws Exception;
    }

    /** Produces the input and consumes the output while it waits. */
    private final class Traffic {
        private final AtomicReference<Exception> sendFailure = new AtomicReference<>();
        private final JobClient job;
        private final KafkaProducer<String, String> producer;
        private final KafkaConsumer<String, String> consumer;

        Traffic(JobClient job, KafkaProducer<String, String> producer, KafkaConsumer<String, String> consumer) {
            this.job = job;
            this.producer = producer;
            this.consumer = consumer;
        }

        /** Waits for ten checkpoints, and until a record that is sent from now on has been committed. */
        void untilCommitted(String step) throws Exception {
            int next = sent;
            long checkpoint = CHECKPOINT.get();
            until("commits after " + step, true, () -> committed.containsKey(next) && CHECKPOINT.get() >= checkpoint + 10);
            System.out.println("passed: " + step);
        }

        void until(String what, boolean produce, Condition condition) throws Exception {
            long deadlineNanos = System.nanoTime() + STEP_TIMEOUT.toNanos();
            while (!condition.holds()) {
                if (sendFailure.get() != null) {
                    throw sendFailure.get();
                }
                JobStatus status = job.getJobStatus().get();
                if (status.isGloballyTerminalState() || System.nanoTime() - deadlineNanos > 0) {
                    throw new AssertionError("Gave up waiting for %s. The job is %s, and %d of %d records are committed."
                            .formatted(what, status, committed.size(), sent));
                }
                for (int count = 0; produce && count < 5 * PARTITIONS; count++, sent++) {
                    producer.send(new ProducerRecord<>(input, sent % PARTITIONS, null, Integer.toString(sent)), (metadata, failed) -> sendFailure.compareAndSet(null, failed));
                }
                count(consumer.poll(Duration.ofMillis(50)), committed);
            }
        }
    }

    private void verify() throws Exception {
        Map<Integer, Integer> once = readAll("read_committed");
        for (int number = 0; number < sent; number++) {
            if (once.getOrDefault(number, 0) != 1 || committed.getOrDefault(number, 0) != 1) {
                throw new AssertionError("Record %d was read %s times during the job, and %s times after it."
                        .formatted(number, committed.get(number), once.get(number)));
            }
        }
        int aborted = readAll("read_uncommitted").values().stream().mapToInt(Integer::intValue).sum() - sent;
        if (aborted == 0 || RESTARTS.get() < 2) {
            throw new AssertionError("The failures had no effect: %d aborted records, %d restarts.".formatted(aborted, RESTARTS.get()));
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            long ids = admin.listTransactions().all().get().stream()
                    .filter(listing -> listing.transactionalId().startsWith("flink-" + naming))
                    .count();
            System.out.printf(
                    "passed: %d records exactly once with %s IDs; %d aborted records, %d restarts, %d checkpoints, %d transactional IDs%n",
                    sent, naming, aborted, RESTARTS.get(), CHECKPOINT.get(), ids);
        }
    }

    /** Returns how often each number is in the output. */
    private Map<Integer, Integer> readAll(String isolation) {
        Map<Integer, Integer> counts = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = consumer(isolation)) {
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                count(consumer.poll(Duration.ofMillis(100)), counts);
            }
        }
        return counts;
    }

    private static void count(Iterable<ConsumerRecord<String, String>> records, Map<Integer, Integer> counts) {
        records.forEach(record -> counts.merge(Integer.valueOf(record.value()), 1, Integer::sum));
    }

    private KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "delivery.timeout.ms", (int) STEP_TIMEOUT.toMillis(), "max.block.ms", STEP_TIMEOUT.toMillis()),
                new StringSerializer(),
                new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(String isolation) {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "isolation.level", isolation, "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(consumer.partitionsFor(output).stream()
                .map(partition -> new TopicPartition(output, partition.partition()))
                .toList());
        return consumer;
    }
}
