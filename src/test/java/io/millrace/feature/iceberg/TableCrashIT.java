package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.TableReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes are killed right after a table was committed, whichever of them wrote its newest files. */
@Tag("fault")
class TableCrashIT {
    private static final int NODES = 3;
    private static final int RECORDS = 50;

    private final List<String> acknowledged = new ArrayList<>();

    @Test
    void aTableIsWholeWhileAnyNodeIsDead(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home, NODES, Map.of())) {
            cluster.start(1, 2, NODES);
            cluster.createTopics(new NewTopic("orders", 2, (short) NODES)
                    .configs(Map.of("table.enable", "true", "table.load.timeout.ms", "60000")));
            try (TableReader reader = TableReader.start(cluster.node(3).http())) {
                readAcrossKill(cluster, reader, 1);
                readAcrossKill(cluster, reader, 2);
            }
            try (TableReader reader = TableReader.start(cluster.node(1).http())) {
                readAcrossKill(cluster, reader, 3);
            }
        }
    }

    private void readAcrossKill(FatJarCluster cluster, TableReader reader, int dead) throws Exception {
        produce(cluster);
        Await.untilAsserted(
                "the table is committed",
                () -> assertThat(reader.values("orders")).containsExactlyElementsOf(acknowledged));
        cluster.node(dead).process().kill();

        Await.untilAsserted(
                "the table is whole without node " + dead,
                () -> assertThat(reader.values("orders")).containsExactlyElementsOf(acknowledged));

        cluster.node(dead).start();
        cluster.awaitInSync("orders");
    }

    private void produce(FatJarCluster cluster) throws Exception {
        try (KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), Map.of())) {
            for (int number = 0; number < RECORDS; number++) {
                String value = String.format(Locale.ROOT, "%05d", acknowledged.size());
                producer.send(new ProducerRecord<>("orders", number % 2, null, value))
                        .get();
                acknowledged.add(value);
            }
        }
    }
}
