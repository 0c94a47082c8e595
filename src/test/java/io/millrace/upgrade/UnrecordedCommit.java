package io.millrace.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A transaction that is open when 1.0.0-rc1 deletes its topic, and that this version commits without recording the outcome. */
record UnrecordedCommit(FatJarNode node, KafkaProducer<String, String> producer) implements AutoCloseable {
    private static final String TOPIC = "unrecorded";

    UnrecordedCommit(FatJarNode node) {
        this(
                node,
                Clients.producer(
                        node.bootstrap(), Map.of("transactional.id", TOPIC, "transaction.timeout.ms", "900000")));
    }

    void beginAndDeleteTopic() throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1), new NewTopic(TOPIC + "-next", 1, (short) 1)))
                    .all()
                    .get();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, "committed")).get();
            admin.deleteTopics(List.of(TOPIC)).all().get();
        }
    }

    /** The second transaction replaces the first in the state of the coordinator. */
    void commit() throws Exception {
        producer.commitTransaction();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(TOPIC + "-next", "aborted")).get();
        producer.abortTransaction();
    }

    void checkRestoreIsRejected() {
        Await.untilAsserted("the restore needs consent", () -> {
            HttpProbe.Answer response =
                    HttpProbe.unvalidated(node.http()).post("/admin/deleted-topics/" + TOPIC + "/restore", "{}");
            assertThat(response.body()).contains("even if they were committed", "--allow-missing");
            assertThat(response.status()).isEqualTo(409);
        });
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
