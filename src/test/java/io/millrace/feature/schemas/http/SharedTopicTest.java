package io.millrace.feature.schemas.http;

import static io.millrace.testkit.RegistryProbe.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RegistryProbe;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The topic of the registry is one that another registry understands, and may have written. */
class SharedTopicTest {
    private static final String TOPIC = "_schemas";
    private static final String OF_OTHERS = "{\"keytype\":\"ASSOC\",\"tenant\":\"default\",\"magic\":0}";

    private static void write(String bootstrap, String key, String value) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(TOPIC, 0, key, value)).get();
        }
    }

    private static Map<String, String> read(String bootstrap) {
        Map<String, String> records = new LinkedHashMap<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap), new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(TOPIC, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(found -> records.put(found.key(), found.value()));
            }
        }
        return records;
    }

    @Test
    void goesOnWhereAnotherRegistryHasStopped(@TempDir Path dir) throws Exception {
        try (HttpNode node = HttpNode.start(dir)) {
            RegistryProbe registry = new RegistryProbe(node.http());
            int own = registry.register("own-value", record("a", "\"int\""));
            String text = record("b", "\"int\"");

            write(
                    node.bootstrap(),
                    "{\"keytype\":\"SCHEMA\",\"subject\":\"other-value\",\"version\":1,\"magic\":1}",
                    new JsonObject()
                            .put("subject", "other-value")
                            .put("version", 1)
                            .put("id", 40)
                            .put("schema", text)
                            .put("deleted", false)
                            .encode());
            write(node.bootstrap(), OF_OTHERS, "{\"guid\":\"7\"}");

            assertThat(registry.get("/schemas/ids/40").json().getString("schema"))
                    .isEqualTo(text);
            assertThat(registry.register("own-value", record("a", "\"int\"", "b", "\"int\",\"default\":1")))
                    .isEqualTo(41);
            assertThat(registry.register("third-value", text))
                    .as("the id of the other registry")
                    .isEqualTo(40);

            Map<String, String> records = read(node.bootstrap());
            assertThat(records).containsEntry(OF_OTHERS, "{\"guid\":\"7\"}");
            JsonObject written = new JsonObject(
                    records.get("{\"keytype\":\"SCHEMA\",\"subject\":\"own-value\",\"version\":1,\"magic\":1}"));
            assertThat(written.getInteger("id")).isEqualTo(own);
            assertThat(written.fieldNames()).containsExactly("subject", "version", "id", "md5", "schema", "deleted");
        }
    }

    private static void writeReferring(String bootstrap, int id, String subject, String type, String to)
            throws Exception {
        JsonObject reference =
                new JsonObject().put("name", to).put("subject", to).put("version", 1);
        write(
                bootstrap,
                "{\"keytype\":\"SCHEMA\",\"subject\":\"" + subject + "\",\"version\":1,\"magic\":1}",
                new JsonObject()
                        .put("subject", subject)
                        .put("version", 1)
                        .put("id", id)
                        .put("references", new JsonArray().add(reference))
                        .put("schema", record("next", "\"" + to + "\"").replace("Order", type))
                        .encode());
    }

    @Test
    void livesWithReferencesThatGoInACircle(@TempDir Path dir) throws Exception {
        try (HttpNode node = HttpNode.start(dir)) {
            RegistryProbe registry = new RegistryProbe(node.http());
            registry.register("own-value", record("a", "\"int\""));
            writeReferring(node.bootstrap(), 11, "One", "One", "Two");
            writeReferring(node.bootstrap(), 12, "Two", "Two", "One");

            assertThat(registry.get("/schemas/ids/11").json().getString("schema"))
                    .contains("Two");
            Answer refused = registry.send(
                    "POST",
                    "/subjects/third/versions",
                    new JsonObject()
                            .put("schema", record("next", "\"One\""))
                            .put(
                                    "references",
                                    new JsonArray()
                                            .add(new JsonObject()
                                                    .put("name", "One")
                                                    .put("subject", "One")
                                                    .put("version", 1)))
                            .encode());
            assertThat(RegistryProbe.code(refused)).isEqualTo(42201);
            assertThat(refused.body()).contains("circular reference");
        }
    }
}
