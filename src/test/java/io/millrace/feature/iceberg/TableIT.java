package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.TableReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics as tables on the fat jar, read by Apache Iceberg's own library. */
@Tag("slow")
@Tag("long")
class TableIT {
    private static final int PARTITIONS = 3;
    private static final int ROUNDS = 5;
    private static final int SMALL_FILES = 8;
    /** However slow the machine is, a reader gets what was acknowledged before. */
    private static final String PATIENT =
            "{\"configs\":{\"table.enable\":\"true\",\"table.load.timeout.ms\":\"60000\"}}";

    @Test
    void hasTheRowsThatAConsumerReads(@TempDir Path home) throws Exception {
        try (FatJarNode node = new FatJarNode(home, SmallInternalTopics.CONFIGS)) {
            node.start();
            HttpProbe http = new HttpProbe(node.http());
            http.createTopic("orders", PARTITIONS);
            transactions(node, "before");
            Answer enabled = http.send("PATCH", "/admin/topics/orders/configs", "application/json", PATIENT);
            assertThat(enabled.status()).as(enabled.body()).isEqualTo(200);

            try (TableReader reader = TableReader.start(node.http())) {
                assertThat(reader.values("orders")).as("what was there before").isEqualTo(consumed(node));

                transactions(node, "then");

                assertThat(reader.values("orders"))
                        .as("what was just acknowledged")
                        .isEqualTo(consumed(node));
                node.process().kill();
                node.start();
            }
            try (TableReader reader = TableReader.start(node.http())) {
                transactions(node, "after");

                assertThat(reader.values("orders")).as("after a crash").isEqualTo(consumed(node));
                makeSmallFiles(http);
                Await.until(
                        "small files are merged",
                        () -> http.get("/admin/tables/orders").body().contains("\"replace\""));

                assertThat(reader.values("orders")).as("after a merge").isEqualTo(consumed(node));
            }
        }
    }

    @Test
    void readsAllRowsOfALongTable(@TempDir Path home) throws Exception {
        try (FatJarNode node = new FatJarNode(home, SmallInternalTopics.CONFIGS)) {
            node.start();
            HttpProbe http = new HttpProbe(node.http());
            http.createTopic("orders", PARTITIONS);
            for (int first = 0; first < 6_000; first += 1_000) {
                http.produceNumbers("orders", first, first + 1_000);
            }
            Answer enabled = http.send("PATCH", "/admin/topics/orders/configs", "application/json", PATIENT);
            assertThat(enabled.status()).as(enabled.body()).isEqualTo(200);

            try (TableReader reader = TableReader.start(node.http())) {
                assertThat(reader.values("orders").size()).isEqualTo(6_000);
            }
        }
    }

    /** Who loads a table makes a file of each record that has come since. */
    private static void makeSmallFiles(HttpProbe http) {
        for (int number = 0; number < SMALL_FILES; number++) {
            http.produceNumbers("orders", number, number + 1);
            assertThat(http.get("/iceberg/v1/namespaces/topics/tables/orders").status())
                    .isEqualTo(200);
        }
    }

    /** Some commit, some do not; their records lie between one another. */
    private static void transactions(FatJarNode node, String when) throws Exception {
        try (KafkaProducer<String, String> producer =
                Clients.producer(node.bootstrap(), Map.of("transactional.id", "table"))) {
            producer.initTransactions();
            for (int round = 0; round < ROUNDS; round++) {
                producer.beginTransaction();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    producer.send(new ProducerRecord<>("orders", partition, null, when + round + "-" + partition))
                            .get();
                }
                if (round % 2 == 0) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
    }

    private static List<String> consumed(FatJarNode node) {
        return CommittedReader.read(node.bootstrap(), "orders", PARTITIONS).stream()
                .sorted()
                .toList();
    }
}
