package io.millrace.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Damages the log directory of one stopped broker of three in one way at a time, and starts it. Once it leads, it must serve every record. Only a broker that cannot open the log may
 * need an operator, who replaces its disk. The brokers share their metadata in memory, so the metadata log is not among the files.
 */
@Tag("slow")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class DamagedReplicaTest {
    private static final int DAMAGED = 3;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Path home;
    private final Path disk;
    private final Path older;
    private final ThreeHttpNodes nodes;
    private final Admin admin;
    private final List<String> acknowledged = new ArrayList<>();

    DamagedReplicaTest(@TempDir Path directory) throws Exception {
        home = directory.resolve("home");
        disk = home.resolve(Integer.toString(DAMAGED));
        older = directory.resolve("older");
        nodes = ThreeHttpNodes.onePort(
                home,
                "log.segment.bytes",
                "300",
                "log.index.size.max.bytes",
                "4096",
                "log.wal.bytes",
                "1048576",
                "transaction.state.log.num.partitions",
                "1",
                "num.network.threads",
                "1",
                "partition.instances",
                "1");
        admin = Clients.admin(nodes.bootstrap());
    }

    @AfterEach
    void stop() {
        admin.close();
        nodes.close();
    }

    @Test
    void servesEveryRecordAgain() throws Exception {
        admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, List.of(DAMAGED, 1, 2)))))
                .all()
                .get();
        produce();
        nodes.stop(DAMAGED);
        SmallInstallation.copy(disk, older);
        nodes.start(DAMAGED);
        awaitLeader("no damage");
        produce();
        nodes.stop(DAMAGED);
        Path intact = older.resolveSibling("intact");
        SmallInstallation.copy(disk, intact);

        for (Damage damage : Damage.sample(Damage.allOf(intact, older), 10)) {
            restoreLog(intact);
            damage.applyTo(disk, older);
            start();

            awaitLeader(damage.toString());
            assertThat(read(damage)).as("%s", damage).isEqualTo(acknowledged);
            nodes.stop(DAMAGED);
        }
    }

    @ParameterizedTest
    @CsvSource({"REMOVED, .txnindex", "SEGMENT_REMOVED, .log"})
    void hidesAbortedRecordsAfterTheLossOfTheirMarker(Damage.Kind kind, String suffix) throws Exception {
        admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, List.of(DAMAGED, 1, 2)))))
                .all()
                .get();
        try (KafkaProducer<String, String> producer =
                Clients.producer(nodes.bootstrap(), Map.of("transactional.id", "billing"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(ORDERS.topic(), "<aborted>")).get();
            produce();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(ORDERS.topic(), "<committed>")).get();
            producer.commitTransaction();
            acknowledged.add("<committed>");
        }
        produce();
        nodes.stop(DAMAGED);
        Damage damage =
                new Damage(kind, Path.of(transactionIndex().toString().replace(".txnindex", suffix)), Optional.empty());
        damage.applyTo(disk, older);

        nodes.start(DAMAGED);

        awaitLeader(damage.toString());
        assertThat(read(damage)).isEqualTo(acknowledged);
    }

    private Path transactionIndex() throws IOException {
        try (Stream<Path> files = Files.list(disk.resolve(ORDERS.toString()))) {
            return files.filter(file -> file.toString().endsWith(".txnindex"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** A repair can change the segment boundaries. The other files stay, or the directory would count as an older copy. */
    private void restoreLog(Path intact) throws IOException {
        SmallInstallation.delete(disk.resolve(ORDERS.toString()));
        SmallInstallation.copy(intact.resolve(ORDERS.toString()), disk.resolve(ORDERS.toString()));
    }

    private void start() throws Exception {
        try {
            nodes.start(DAMAGED);
            if (hasOpenedLog()) {
                return;
            }
            nodes.stop(DAMAGED);
        } catch (IOException refused) {
            assertThat(refused).hasMessageContaining(disk.toString());
        }
        SmallInstallation.delete(disk);
        nodes.start(DAMAGED);
    }

    private boolean hasOpenedLog() throws Exception {
        return admin.describeLogDirs(List.of(DAMAGED)).allDescriptions().get().values().stream()
                .flatMap(directories -> directories.values().stream())
                .anyMatch(directory -> directory.replicaInfos().containsKey(ORDERS));
    }

    private void produce() throws Exception {
        try (KafkaProducer<String, String> producer = Clients.producer(nodes.bootstrap(), Map.of())) {
            for (int record = 0; record < 4; record++) {
                String value = String.format(Locale.ROOT, "<record %02d>", acknowledged.size());
                producer.send(new ProducerRecord<>(ORDERS.topic(), value)).get();
                acknowledged.add(value);
            }
        }
    }

    private void awaitLeader(String damage) {
        Await.until(
                "the broker leads after " + damage,
                () -> admin.electLeaders(ElectionType.PREFERRED, Set.of(ORDERS)).partitions().get().values().stream()
                        .allMatch(error -> error.isEmpty() || error.get() instanceof ElectionNotNeededException));
    }

    private List<String> read(Damage damage) {
        try (KafkaConsumer<String, String> consumer = Clients.consumer(
                nodes.bootstrap(), Map.of("fetch.max.wait.ms", "10", "isolation.level", "read_committed"))) {
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, 0);
            List<String> values = new ArrayList<>();
            Await.until("all offsets are read after " + damage, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.contains(acknowledged.get(acknowledged.size() - 1));
            });
            return values;
        }
    }
}
