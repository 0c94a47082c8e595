package io.millrace.differential;

import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.ReferenceKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.utils.Utils;

/** One Kafka broker and one Millrace broker with the same configs, which all sequences share. */
final class Brokers implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(3);

    /** Background tasks run often, and nothing times out during a sequence. */
    private static final Map<String, String> SETTINGS = Map.ofEntries(
            Map.entry("node.id", "1"),
            Map.entry("auto.create.topics.enable", "false"),
            Map.entry("offsets.topic.num.partitions", "1"),
            Map.entry("transaction.state.log.num.partitions", "1"),
            Map.entry("share.coordinator.state.topic.num.partitions", "1"),
            Map.entry("log.retention.check.interval.ms", "100"),
            // With a chosen size, Millrace deletes only whole segments, as Kafka does.
            Map.entry("log.segment.bytes", "1073741824"),
            Map.entry("log.cleaner.backoff.ms", "100"),
            Map.entry("offsets.retention.check.interval.ms", "86400000"),
            Map.entry("producer.id.expiration.ms", "2000000000"),
            Map.entry("group.initial.rebalance.delay.ms", "0"),
            Map.entry("group.consumer.min.heartbeat.interval.ms", "5000"),
            Map.entry("group.consumer.session.timeout.ms", "1800000"),
            Map.entry("group.consumer.max.session.timeout.ms", "1800000"),
            Map.entry("group.consumer.assignment.interval.ms", "0"));

    private static final Map<String, String> KAFKA_SETTINGS = Map.of(
            "controller.quorum.append.linger.ms", "0",
            "group.coordinator.append.linger.ms", "0",
            "group.consumer.assignor.offload.enable", "false",
            "share.coordinator.state.topic.replication.factor", "1",
            "share.coordinator.state.topic.min.isr", "1",
            "broker.session.timeout.ms", "120000",
            "broker.heartbeat.interval.ms", "500",
            "log.cleaner.dedupe.buffer.size", "2097152");

    private final Path home;
    private final Map<String, String> settings = new HashMap<>(SETTINGS);
    private ReferenceKafka kafka;
    private FatJarNode millrace;
    private final AtomicInteger names = new AtomicInteger();
    private int restarts;

    Brokers(Path home) throws IOException {
        this(home, Map.of());
    }

    Brokers(Path home, Map<String, String> overrides) throws IOException {
        this.home = home;
        settings.putAll(overrides);
        kafka = newKafka();
        millrace = newMillrace();
    }

    private ReferenceKafka newKafka() throws IOException {
        Map<String, String> kafkaSettings = new HashMap<>(settings);
        kafkaSettings.putAll(KAFKA_SETTINGS);
        return new ReferenceKafka(Files.createTempDirectory(home, "kafka"), kafkaSettings);
    }

    private FatJarNode newMillrace() throws IOException {
        Map<String, String> ownSettings = new HashMap<>(settings);
        ownSettings.put("log.retention.reader.grace.ms", "0"); // Kafka's retention waits for no reader.
        return new FatJarNode(Files.createTempDirectory(home, "millrace"), ownSettings);
    }

    /** Continues with empty brokers, because the groups and transactional IDs of finished sequences accumulate. */
    void replace() throws IOException, InterruptedException {
        close();
        Utils.delete(kafka.logDir().toFile());
        Utils.delete(millrace.logDir().toFile());
        kafka = newKafka();
        millrace = newMillrace();
        start();
    }

    void start() throws IOException, InterruptedException {
        millrace.launch();
        kafka.start();
        millrace.awaitReady(STOP_TIMEOUT);
        for (Session session : newSessions()) {
            try (session) {
                for (byte type = 0; type < 2; type++) {
                    session.call(
                            new FindCoordinatorRequestData().setKeyType(type).setKey("any"), 3);
                }
                // Uses up producer ID 0, which is also the default in responses without a producer.
                session.call(new InitProducerIdRequestData().setTransactionalId(null), 4);
                ConfigOperations.awaitMetadata(session);
            }
        }
    }

    /**
     * Restarts both brokers. Kafka always shuts down cleanly, because a crash can undo its DeleteRecords. Millrace must
     * have the same state even if it is killed.
     */
    void restart(boolean kill) throws IOException, InterruptedException {
        restarts++;
        if (kill) {
            millrace.kill();
        } else {
            millrace.terminate(STOP_TIMEOUT);
        }
        kafka.terminate(STOP_TIMEOUT);
        start();
    }

    /** Prints the output of a broker that has exited, which explains why a run could not continue. */
    void printExited() {
        Stream.of(kafka.process(), millrace.process())
                .filter(process -> !process.isAlive())
                .forEach(process -> System.out.println(process.story()));
    }

    int restarts() {
        return restarts;
    }

    /** A session on Kafka and one on Millrace, with names that were not used before. */
    List<Session> newSessions() {
        String prefix = String.format(Locale.ROOT, "s%06d-", names.incrementAndGet());
        long startMs = System.currentTimeMillis();
        return List.of(
                new Session(true, kafka.port(), prefix, startMs), new Session(false, millrace.port(), prefix, startMs));
    }

    @Override
    public void close() {
        millrace.close();
        kafka.close();
    }
}
