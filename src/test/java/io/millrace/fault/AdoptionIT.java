package io.millrace.fault;

import static io.millrace.testkit.ClientSession.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.ReferenceKafka;
import io.millrace.testkit.RegistryProbe;
import io.millrace.testkit.TestBroker;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A data directory that Apache Kafka wrote becomes ours, and Kafka can have it back. */
@Tag("fault")
@Tag("long")
class AdoptionIT {
    private static final int COUNT = 400;
    private static final String TOPIC = "adopted";

    @Test
    void servesTheTopicsOfAKafkaThatWasKilledAndLeavesThemInOrder(@TempDir Path home) throws Exception {
        try (ReferenceKafka kafka = KafkaPast.quicklyRestarting(home, Map.of())) {
            kafka.start();
            fill(kafka);
            kafka.kill();
            try (FatJarNode node = new FatJarNode(home, Map.of())) {
                node.start();

                takeOver(node);
                if (InstalledFeatures.contains("schemas")) {
                    takeSchemasOver(new RegistryProbe(new HttpProbe(node.http())));
                }

                assertThat(node.terminate(ClientSession.PATIENCE)).isZero();
            }

            kafka.start();

            try (ClientSession session = new ClientSession(kafka)) {
                assertThat(session.read(TOPIC, 0, COUNT + 1))
                        .extracting(ConsumerRecord::offset)
                        .endsWith((long) COUNT);
                List<Integer> ids = InstalledFeatures.contains("schemas") ? List.of(17, 18) : List.of(17);
                assertThat(session.read("_schemas", 0, ids.size()))
                        .extracting(record -> new JsonObject(record.value()).getInteger("id"))
                        .containsExactlyElementsOf(ids);
            }
        }
    }

    private static void fill(TestBroker kafka) throws Exception {
        try (ClientSession session = new ClientSession(kafka)) {
            session.create(TOPIC, 2, Map.of("segment.bytes", "1048576", "retention.ms", "-1"));
            String value = "x".repeat(10_000);
            send(
                    session.producer(Map.of()),
                    IntStream.range(0, COUNT).mapToObj(i -> new ProducerRecord<>(TOPIC, 0, "k" + i, value)));
            writeSchema(session);
        }
    }

    /** What a registry has written that worked with the Kafka. */
    private static void writeSchema(ClientSession session) throws Exception {
        session.create("_schemas", 1, Map.of("cleanup.policy", "compact"));
        JsonObject schema = new JsonObject()
                .put("subject", "old-value")
                .put("version", 1)
                .put("id", 17)
                .put("schema", "\"string\"")
                .put("deleted", false);
        String key = "{\"keytype\":\"SCHEMA\",\"subject\":\"old-value\",\"version\":1,\"magic\":1}";
        send(session.producer(Map.of()), Stream.of(new ProducerRecord<>("_schemas", 0, key, schema.encode())));
    }

    private static void takeSchemasOver(RegistryProbe registry) {
        assertThat(registry.get("/schemas/ids/17").json().getString("schema")).isEqualTo("\"string\"");
        assertThat(registry.register("new-value", "\"int\"")).isEqualTo(18);
    }

    private static void takeOver(TestBroker node) throws Exception {
        try (ClientSession session = new ClientSession(node)) {
            var resource = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
            assertThat(session.admin()
                            .describeConfigs(List.of(resource))
                            .all()
                            .get()
                            .get(resource)
                            .get("retention.ms")
                            .value())
                    .isEqualTo("-1");
            assertThat(session.read(TOPIC, 0, COUNT))
                    .extracting(ConsumerRecord::key)
                    .startsWith("k0")
                    .endsWith("k" + (COUNT - 1));
            assertThat(session.consumer(Map.of()).endOffsets(List.of(new TopicPartition(TOPIC, 1))))
                    .containsValue(0L);
            session.fill(TOPIC, 1);
            assertThat(session.read(TOPIC, COUNT, 1)).hasSize(1);
        }
    }
}
