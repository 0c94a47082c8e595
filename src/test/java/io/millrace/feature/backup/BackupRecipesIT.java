package io.millrace.feature.backup;

import static io.millrace.feature.backup.Backups.backUp;
import static io.millrace.feature.backup.Backups.numberedValues;
import static io.millrace.feature.backup.Backups.produce;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.SmallInternalTopics;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's recipes for a cluster: two large machines and a cordoned third broker, and their backup while one is down. */
@Tag("slow")
@Tag("fault")
class BackupRecipesIT {
    private static final String CORDON = "cordoned.log.dirs";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @Test
    void twoLargeMachinesSurviveTheLossOfOneAndTheirBackupTheLossOfAll(@TempDir Path home) throws Exception {
        Path target = home.resolve("backup");
        Map<String, String> configs = configsInTheManual();
        String cordon = String.valueOf(configs.remove(CORDON));
        try (FatJarCluster cluster = new FatJarCluster(home, 3, SmallInternalTopics.and(configs))) {
            cluster.node(3).set(CORDON, cordon);
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic("orders", Optional.of(3), Optional.empty()));
            writeAndCommit(cluster.bootstrap(), 0, 10);
            for (String topic : List.of("orders", "__consumer_offsets", "__transaction_state")) {
                cluster.awaitInSync(topic);
            }

            cluster.node(1).kill();

            String survivors =
                    cluster.node(2).bootstrap() + "," + cluster.node(3).bootstrap();
            writeAndCommit(survivors, 10, 20);
            assertThat(cluster.node(3).logDir().toFile().listFiles(File::isDirectory))
                    .noneMatch(log -> log.getName().matches(".*-\\d+"));

            backUp(cluster.node(3).http(), target);
        }
        try (HttpNode restored = HttpNode.start(target)) {
            produce(restored.bootstrap(), "orders", numberedValues(20, 30, 10));

            assertThat(CommittedReader.read(restored.bootstrap(), "orders", 3)).isEqualTo(numberedValues(0, 30, 10));
            assertThat(committed(restored.bootstrap())).isEqualTo(20);
        }
    }

    private static Map<String, String> configsInTheManual() throws IOException {
        String section = Files.readString(Path.of("docs/guides/cluster.md")).split("## Two large machines", 2)[1];
        Properties properties = new Properties();
        properties.load(new StringReader(section.split("```(properties)?", 3)[1]));
        Map<String, String> configs = new HashMap<>();
        properties.forEach((key, value) -> configs.put(key.toString(), value.toString()));
        return configs;
    }

    private static void writeAndCommit(String bootstrap, int from, int toExclusive) throws Exception {
        try (var producer = Clients.producer(bootstrap, Map.of("transactional.id", "writer"));
                Admin admin = Clients.admin(bootstrap)) {
            producer.initTransactions();
            producer.beginTransaction();
            for (String value : numberedValues(from, toExclusive, 10)) {
                producer.send(new ProducerRecord<>("orders", 0, "key", value)).get();
            }
            producer.commitTransaction();
            admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(toExclusive)))
                    .all()
                    .get();
        }
    }

    private static long committed(String bootstrap) throws Exception {
        try (Admin admin = Clients.admin(bootstrap)) {
            OffsetAndMetadata offset = admin.listConsumerGroupOffsets("billing")
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(ORDERS);
            return offset == null ? -1 : offset.offset();
        }
    }
}
