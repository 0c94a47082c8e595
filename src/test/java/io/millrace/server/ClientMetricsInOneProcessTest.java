package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** A slow client is found from here: it sends its own figures once somebody subscribes to them. */
@TestInstance(Lifecycle.PER_CLASS)
class ClientMetricsInOneProcessTest {
    private static final ConfigResource SLOW = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "slow");

    private final HttpNode broker;
    private final Admin admin;

    ClientMetricsInOneProcessTest(@TempDir Path home) throws Exception {
        broker = HttpNode.start(home);
        admin = Clients.admin(broker.bootstrap());
        admin.createTopics(List.of(new NewTopic("sold", 1, (short) 1))).all().get();
    }

    @AfterAll
    void stop() {
        admin.close();
        broker.close();
    }

    private void set(Map<String, String> configs) throws Exception {
        List<AlterConfigOp> operations = configs.entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(SLOW, operations)).all().get();
    }

    @Test
    void aSubscriptionThatIsNotSetShowsItsDefaults() throws Exception {
        ConfigResource later = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "later");

        Config described = admin.describeConfigs(List.of(later))
                .all()
                .get()
                .values()
                .iterator()
                .next();

        assertThat(described.get("interval.ms").value()).isEqualTo("300000");
        assertThat(described.get("metrics").value()).isEmpty();
        assertThat(described.get("metrics").synonyms()).isEmpty();
    }

    @Test
    void clientsSendTheFiguresThatAreWanted() throws Exception {
        set(Map.of("interval.ms", "100", "metrics", "org.apache.kafka.producer.", "match", "client_id=till.*"));

        assertThat(admin.listConfigResources(
                                Set.of(ConfigResource.Type.CLIENT_METRICS), new ListConfigResourcesOptions())
                        .all()
                        .get())
                .containsExactly(SLOW);
        assertThat(admin.describeConfigs(List.of(SLOW))
                        .all()
                        .get()
                        .values()
                        .iterator()
                        .next()
                        .get("match")
                        .value())
                .isEqualTo("client_id=till.*");
        try (KafkaProducer<String, String> till = Clients.producer(
                        broker.bootstrap(), Map.of("client.id", "till-7", "enable.metrics.push", true));
                KafkaProducer<String, String> other = Clients.producer(
                        broker.bootstrap(), Map.of("client.id", "other", "enable.metrics.push", true))) {
            till.send(new ProducerRecord<>("sold", "tea")).get();
            other.send(new ProducerRecord<>("sold", "tea")).get();

            Await.until(
                    "the figures are there",
                    () -> broker.http()
                            .get("/metrics")
                            .body()
                            .lines()
                            .anyMatch(line -> line.startsWith("kafka_client_producer_") && line.contains("till-7")));
            assertThat(broker.http().get("/metrics").body()).doesNotContain("client_id=\"other\"");
        }
    }

    @Test
    void senselessSubscriptionsAreRefused() {
        assertThatThrownBy(() -> set(Map.of("match", "name=x")))
                .hasCauseInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("client_id");
        assertThatThrownBy(() -> set(Map.of("interval.ms", "1"))).hasMessageContaining("between 100 and 3600000");
        assertThatThrownBy(() -> set(Map.of("match", "client_id=("))).hasMessageContaining("client_id");
    }
}
