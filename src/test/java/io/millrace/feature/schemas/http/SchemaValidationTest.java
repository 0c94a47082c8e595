package io.millrace.feature.schemas.http;

import static io.millrace.testkit.RegistryProbe.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.RegistryProbe;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Topics that take only records with registered schemas, as a Kafka client meets them. */
@TestInstance(Lifecycle.PER_CLASS)
class SchemaValidationTest {
    private HttpNode node;
    private RegistryProbe registry;

    @BeforeAll
    void start(@TempDir Path dir) throws IOException {
        node = HttpNode.start(dir);
        registry = new RegistryProbe(node.http());
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private void create(String topic, Map<String, String> configs) throws InterruptedException, ExecutionException {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
                    .all()
                    .get();
        }
    }

    private static byte[] framed(int id) {
        return ByteBuffer.allocate(6).put((byte) 0).putInt(id).put((byte) 2).array();
    }

    private static Throwable refusal(KafkaProducer<byte[], byte[]> producer, String topic, byte[] value)
            throws InterruptedException {
        try {
            producer.send(new ProducerRecord<>(topic, value)).get();
            return new AssertionError("the record was taken");
        } catch (ExecutionException refused) {
            return Objects.requireNonNull(refused.getCause());
        }
    }

    private KafkaProducer<byte[], byte[]> producer(String compression) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", node.bootstrap(), "compression.type", compression),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    @Test
    void takesWhatIsRegisteredForTheTopic() throws Exception {
        create("checked", Map.of("confluent.value.schema.validation", "true"));
        int id = registry.register("checked-value", record("id", "\"long\""));
        int elsewhere = registry.register("other-value", record("name", "\"string\""));
        for (String compression : List.of("none", "lz4")) {
            try (var producer = producer(compression)) {
                producer.send(new ProducerRecord<>("checked", framed(id))).get();
                producer.send(new ProducerRecord<>("checked", new byte[] {1}, null))
                        .get();
                assertThat(refusal(producer, "checked", framed(elsewhere)))
                        .isInstanceOf(InvalidRecordException.class)
                        .hasMessageContaining("id " + elsewhere)
                        .hasMessageContaining("checked-value");
                assertThat(refusal(producer, "checked", framed(4711))).hasMessageContaining("id 4711");
                assertThat(refusal(producer, "checked", new byte[] {'{', '}'}))
                        .hasMessageContaining("without a schema ID");
            }
        }
    }

    @Test
    void findsTheSubjectByTheNameOfTheRecord() throws Exception {
        create(
                "named",
                Map.of(
                        "confluent.value.schema.validation",
                        "true",
                        "confluent.value.subject.name.strategy",
                        "io.confluent.kafka.serializers.subject.RecordNameStrategy"));
        int id = registry.register("Order", record("id", "\"int\""));
        int elsewhere = registry.register("named-value", record("id", "\"float\""));
        try (var producer = producer("none")) {
            producer.send(new ProducerRecord<>("named", framed(id))).get();
            assertThat(refusal(producer, "named", framed(elsewhere))).hasMessageContaining("under subject Order");
        }
    }
}
