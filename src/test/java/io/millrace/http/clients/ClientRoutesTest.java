package io.millrace.http.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.http.json.ApiJson;
import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClientRoutesTest {
    private static final int VALUE_BYTES = 1_000;

    private final ThreeHttpNodes cluster;
    private final KafkaProducer<String, String> producer;

    ClientRoutesTest(@TempDir Path home) throws Exception {
        cluster = new ThreeHttpNodes(
                home,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found",
                "true",
                "message.max.bytes",
                "20000");
        for (String topic : List.of("orders", "secret", "idle")) {
            cluster.createTopic(topic, 3, 1);
        }
        producer = Clients.producer(cluster.bootstrap(), Map.of("client.id", "shop"));
        for (int partition = 0; partition < 3; partition++) {
            producer.send(new ProducerRecord<>("orders", partition, "k", "v".repeat(VALUE_BYTES)))
                    .get();
            producer.send(new ProducerRecord<>("secret", partition, "k", "v")).get();
        }
        try (var consumer = Clients.consumer(
                cluster.bootstrap(),
                Map.of("client.id", "billing", "group.id", "invoices", "auto.offset.reset", "earliest"))) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            Await.until(
                    "a record is read",
                    () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            consumer.commitSync();
        }
    }

    @AfterAll
    void stop() throws Exception {
        producer.close(Duration.ZERO);
        cluster.close();
    }

    private <T> T get(String path, Class<T> type) {
        return ApiJson.convert(cluster.http(0).get(path).json(), type);
    }

    private List<ClientList.Client> clients(String query) {
        return get("/admin/clients?" + query, ClientList.class).clients();
    }

    @Test
    void sumsTheTrafficOfAClientOverAllBrokers() {
        List<ClientList.Client> clients = get("/admin/topics/orders/clients?sort=produced", ClientList.class)
                .clients();

        assertThat(clients).extracting(ClientList.Client::clientId).containsExactly("shop", "billing");
        assertThat(clients.get(0).softwareName()).isEqualTo("apache-kafka-java");
        assertThat(clients.get(0).connections()).isGreaterThanOrEqualTo(3);
        assertThat(clients.get(1).consumedBytes()).isGreaterThan(VALUE_BYTES);
        assertThat(clients.get(0).producedBytes()).isEqualTo(3 * clients.get(1).consumedBytes());
    }

    @Test
    void findsADisconnectedClientByItsGroup() {
        Await.until(
                "the consumer is disconnected",
                () -> clients("search=invoices&connected=true").isEmpty());

        assertThat(clients("search=invoices"))
                .singleElement()
                .satisfies(client -> assertThat(client.consumedBytes()).isPositive());
    }

    @Test
    void countsErrors() {
        assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "v".repeat(30_000)))
                        .get())
                .hasCauseInstanceOf(RecordTooLargeException.class);

        assertThat(clients("search=shop").get(0).errors())
                .extracting(error -> error.api() + " " + error.error() + " " + error.count())
                .contains("Produce MESSAGE_TOO_LARGE 1");
    }

    @Test
    void hidesATopicFromACallerWhoMayNotDescribeIt() throws Exception {
        assertThat(clients("search=secret")).hasSize(1);

        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "secret", PatternType.LITERAL),
                            new AccessControlEntry("User:ann", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                    .all()
                    .get();
        }

        Await.until(
                "every broker hides the topic", () -> clients("search=secret").isEmpty());
        assertThat(cluster.http(0).get("/admin/clients").body())
                .contains("orders")
                .doesNotContain("secret");
        assertThat(cluster.http(0).get("/admin/topic-activity").body())
                .contains("orders")
                .doesNotContain("secret");
    }

    @Test
    void reportsTheLastWriteAndRead() {
        Await.until(
                "the read is sampled",
                () -> get("/admin/topics/orders/activity", TopicActivityList.LastUse.class)
                                .lastReadMs()
                        != null);

        assertThat(get("/admin/topic-activity?unused_ms=0", TopicActivityList.class)
                        .topics())
                .extracting(use -> use.topic() + " " + (use.lastWriteMs() != null))
                .contains("orders true", "idle false");
        assertThat(get("/admin/topic-activity?unused_ms=86400000", TopicActivityList.class)
                        .topics())
                .isEmpty();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void callsNoTopicUnusedWhileOneOfItsBrokersIsDown() throws Exception {
        cluster.stop(3);

        Await.until(
                "the broker is reported",
                () -> get("/admin/clients", ClientList.class)
                        .unresponsiveBrokers()
                        .equals(List.of(3)));
        assertThat(get("/admin/topic-activity?unused_ms=0", TopicActivityList.class)
                        .topics())
                .isEmpty();
    }
}
