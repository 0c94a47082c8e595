package io.millrace.feature.backup;

import static io.millrace.feature.backup.Backups.backUp;
import static io.millrace.feature.backup.Backups.createTopic;
import static io.millrace.feature.backup.Backups.http;
import static io.millrace.feature.backup.Backups.numberedValues;
import static io.millrace.feature.backup.Backups.produce;
import static io.millrace.feature.backup.Backups.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.HttpNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a backup that has followed the deletion of topics. */
class RestoredDeletionsTest {
    private static final List<String> TOPICS = List.of("deleted", "old-name");
    private static final List<String> VALUES = numberedValues(0, 4, 400_000);

    @Test
    void aDeletedTopicCanBeRestoredAndARenamedOneKeepsItsId(@TempDir Path home) throws Exception {
        Path target = home.resolve("backup");
        Uuid renamedId;
        try (HttpNode node = HttpNode.start(home.resolve("data"), "transaction.state.log.num.partitions", "1")) {
            for (String topic : TOPICS) {
                fill(node, topic);
            }
            backUp(http(node), target);
            TOPICS.forEach(topic -> node.http().delete("/admin/topics/" + topic));
            run(0, "topic", "restore", "old-name", "--as", "renamed", "--http", http(node));
            assertThat(CommittedReader.read(node.bootstrap(), "renamed", 1)).isEqualTo(VALUES);
            renamedId = idOfRenamed(node);
            backUp(http(node), target);
        }

        Backups.restore(0, target, "--data", home.resolve("restored").toString(), "--set", "node.id=7");

        try (HttpNode node = HttpNode.start(home.resolve("restored"), "node.id", "7")) {
            run(0, "topic", "restore", "deleted", "--http", http(node));
            assertThat(CommittedReader.read(node.bootstrap(), "deleted", 1)).isEqualTo(VALUES);
            assertThat(CommittedReader.read(node.bootstrap(), "renamed", 1)).isEqualTo(VALUES);
            assertThat(idOfRenamed(node)).isEqualTo(renamedId);
        }
    }

    /** Leaves an aborted transaction in a sealed segment, whose indexes a backup lacks. */
    private static void fill(HttpNode node, String topic) throws Exception {
        createTopic(node.bootstrap(), topic, 1, Map.of("segment.bytes", "1048576"));
        try (var producer = Clients.producer(node.bootstrap(), Map.of("transactional.id", topic))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, 0, "key", "aborted")).get();
            producer.abortTransaction();
        }
        produce(node.bootstrap(), topic, VALUES);
    }

    private static Uuid idOfRenamed(HttpNode node) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            var topics =
                    admin.describeTopics(List.of("renamed")).allTopicNames().get();
            return Objects.requireNonNull(topics.get("renamed")).topicId();
        }
    }
}
