package io.millrace.fault;

import static io.millrace.testkit.ClientSession.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.LogFixture;
import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.ReferenceKafka;
import io.millrace.testkit.TestBroker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A clean stop leaves in the directory of a Kafka, file for file, what that Kafka would have left: it believes what it finds there. */
@Tag("fault")
class CleanStopFilesIT {
    private static final int SHOWN_BYTES = 200;
    private static final String SEGMENTED = "segmented";
    private static final String TRIMMED = "trimmed";
    private static final String EMPTY = "empty";
    private static final String EXPIRED = "expired";

    /** Not compared, because Kafka deletes it when it opens the log. */
    private static final String MANIFEST = "millrace.segments.deleted";

    /** Not compared for the same reason. */
    private static final String SKIPPED_OFFSETS = "millrace.skipped.deleted";

    /** What is not compared, and why. */
    private static final Map<String, String> DIFFERENT = Map.ofEntries(
            Map.entry(
                    ".lock",
                    "Kafka removes it; who removes a lock can take it away from the next one who waits for it"),
            Map.entry(".kafka_cleanshutdown", "names the broker's epoch, which only a cluster of Kafkas asks for"),
            Map.entry(
                    "log-start-offset-checkpoint",
                    "names logs that begin with their first segment, too: so a first segment that got lost is noticed"),
            Map.entry("__cluster_metadata-0", "Kafka's own, which it goes on with at each start"),
            Map.entry("millrace.origin", "shows whether the directory was copied; Kafka ignores it"),
            Map.entry("millrace-metadata.journal", "ours, and Kafka passes it over"),
            Map.entry("millrace-metadata.lock", "ours, and Kafka passes it over"),
            Map.entry("millrace-spare.0", "room for a full disk; Kafka passes it over"),
            Map.entry("millrace-spare.1", "as the first"),
            Map.entry("millrace-spare.2", "as the first"),
            Map.entry("millrace-spare.3", "as the first"),
            Map.entry("millrace-corruption-scan", "when the scan last completed; Kafka ignores it"),
            Map.entry("millrace.history", "the processes that have used the directory; Kafka ignores it"),
            Map.entry("millrace.alerts", "the alerts that are firing; Kafka ignores it"),
            Map.entry("millrace.topics", "the logs that exist; Kafka ignores it"),
            Map.entry("millrace.activity", "the last use of each topic; Kafka ignores it"));

    private final Path home;
    private final Path past;

    CleanStopFilesIT(@TempDir Path home, @TempDir Path past) {
        this.home = home;
        this.past = past;
    }

    @Test
    void aCleanStopLeavesWhatKafkaWouldLeaveAndItsRetentionKeepsTheRecords() throws Exception {
        Map<String, String> quick = Map.of("log.retention.check.interval.ms", "300");
        try (ReferenceKafka kafka = KafkaPast.quicklyRestarting(home, quick);
                FatJarNode node = new FatJarNode(home, quick)) {
            kafka.start();
            fill(kafka);
            kafka.terminate(ClientSession.PATIENCE);
            kafka.start();
            kafka.kill();
            LogFixture.copyTree(kafka.logDir(), past.resolve("data"));

            Map<String, String> left = stopCleanly(kafka);
            Files.move(kafka.logDir(), past.resolve("data-of-kafka"));
            LogFixture.copyTree(past.resolve("data"), kafka.logDir());
            Map<String, String> leftHere = stopCleanly(node);

            assertThat(leftHere).isEqualTo(left);
            Path manifest = kafka.logDir().resolve(SEGMENTED + "-0").resolve(MANIFEST);
            assertThat(manifest).exists();
            kafka.start();
            assertThat(manifest).doesNotExist();
            expectAllAfterRetention(kafka);
        }
    }

    private static void fill(ReferenceKafka kafka) throws Exception {
        try (ClientSession session = new ClientSession(kafka)) {
            session.create(KafkaPast.PLAIN, 3, Map.of("retention.ms", "-1"));
            session.create(KafkaPast.COMPACTED, 1, Map.of("cleanup.policy", "compact"));
            session.create(KafkaPast.TRANSACTIONAL, 1, Map.of());
            KafkaPast.live(session);
            session.create(SEGMENTED, 1, Map.of("segment.bytes", "1048576"));
            session.create(TRIMMED, 1, Map.of("segment.bytes", "1048576"));
            session.create(EMPTY, 1, Map.of());
            session.create(EXPIRED, 1, Map.of("retention.ms", "1"));
            expire(session, EXPIRED);
            KafkaProducer<String, String> producer = session.producer(Map.of("batch.size", 1));
            for (String topic : List.of(SEGMENTED, TRIMMED)) {
                send(producer, records(topic, 30, "x".repeat(100_000)));
                send(producer, records(topic, 300, "y"));
            }
            session.admin()
                    .deleteRecords(Map.of(new TopicPartition(TRIMMED, 0), RecordsToDelete.beforeOffset(25)))
                    .all()
                    .get();
            KafkaPast.leaveOpen(session);
        }
    }

    /** Retention goes over all logs in turn: when it has deleted twice from one that it is to delete from, it has been everywhere. */
    private static void expectAllAfterRetention(ReferenceKafka kafka) throws Exception {
        try (ClientSession session = new ClientSession(kafka)) {
            String fleeting = session.topic(1, Map.of("retention.ms", "1"));
            expire(session, fleeting);
            expire(session, fleeting);
            KafkaConsumer<String, String> consumer = session.consumer(Map.of());
            assertThat(consumer.beginningOffsets(List.of(
                                    new TopicPartition(SEGMENTED, 0),
                                    new TopicPartition(TRIMMED, 0),
                                    new TopicPartition(KafkaPast.PLAIN, 0),
                                    new TopicPartition(KafkaPast.TRANSACTIONAL, 0)))
                            .values())
                    .containsExactlyInAnyOrder(0L, 25L, 0L, 0L);
            assertThat(session.read(SEGMENTED, 0, 330)).hasSize(330);
        }
    }

    /** Writes to a topic and waits until retention has taken everything. */
    private static void expire(ClientSession session, String topic) throws Exception {
        session.fill(topic, 1);
        List<TopicPartition> partition = List.of(new TopicPartition(topic, 0));
        KafkaConsumer<String, String> consumer = session.consumer(Map.of());
        Await.until(
                "retention has run", () -> consumer.beginningOffsets(partition).equals(consumer.endOffsets(partition)));
    }

    private static Stream<ProducerRecord<String, String>> records(String topic, int count, String value) {
        return IntStream.range(0, count).mapToObj(i -> new ProducerRecord<>(topic, 0, "k" + i, value));
    }

    private static Map<String, String> stopCleanly(TestBroker broker) throws Exception {
        broker.start();
        broker.terminate(ClientSession.PATIENCE);
        assertThat(broker.logDir().resolve(".kafka_cleanshutdown")).exists();
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(broker.logDir())) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Path name = broker.logDir().relativize(file);
                if (!DIFFERENT.containsKey(name.getName(0).toString())
                        && !file.endsWith(MANIFEST)
                        && !file.endsWith(SKIPPED_OFFSETS)) {
                    files.put(name.toString(), content(file));
                }
            }
        }
        return files;
    }

    /**
     * Length, beginning and hash. Of the leader epochs without the number of the last, which each start raises; of checkpoints the lines
     * in order, since each side writes its logs as its tables have them.
     */
    private static String content(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        if (file.endsWith("leader-epoch-checkpoint")) {
            return new String(bytes, StandardCharsets.UTF_8).replaceFirst("\\d+ (\\d+\\s*)$", "last $1");
        }
        if (file.toString().endsWith("-checkpoint")) {
            return new String(bytes, StandardCharsets.UTF_8).lines().sorted().collect(Collectors.joining(" / "));
        }
        return bytes.length + " bytes: " + HexFormat.of().formatHex(bytes, 0, Math.min(SHOWN_BYTES, bytes.length)) + " "
                + Arrays.hashCode(bytes);
    }
}
