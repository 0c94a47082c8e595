package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where consumers over HTTP are after commits, seeks, hand-overs, and losses, as Kafka clients see it. */
@TestInstance(Lifecycle.PER_CLASS)
class HttpPositionsTest {
    private static final String BY_HAND = ",\"enable.auto.commit\":false";
    private static final String LATEST = ",\"auto.offset.reset\":\"latest\"";
    private static final String EARLIEST = ",\"auto.offset.reset\":\"earliest\"";

    private final Path dir;
    private HttpNode node;
    private HttpProbe http = new HttpProbe("");

    HttpPositionsTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @BeforeAll
    void start() throws Exception {
        node = HttpNode.start(dir, "group.consumer.heartbeat.interval.ms", "500", "offsets.topic.num.partitions", "1");
        http = node.http();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private String consumer(String topic, String name, String settings) {
        Answer created = http.postKafka(
                "/consumers/g-" + topic, "", "{\"name\":\"" + name + "\",\"format\":\"json\"" + settings + "}");
        assertThat(created.status()).as(created.body()).isEqualTo(200);
        return "/consumers/g-" + topic + "/instances/" + name;
    }

    private String subscribed(String topic, String name, String settings) {
        String instance = consumer(topic, name, settings);
        ok(http.post(instance + "/subscription", "{\"topics\":[\"" + topic + "\"]}"));
        return instance;
    }

    private static void ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(204);
    }

    /** Waits until the consumer has its partition. */
    private void awaitAssignment(String instance) {
        Await.until(
                "the partition is assigned",
                () -> !http.get(instance + "/assignments")
                        .json()
                        .getJsonArray("partitions")
                        .isEmpty());
    }

    /** Polls until so many values have come. */
    private List<Integer> poll(String instance, int count) {
        List<Integer> values = new ArrayList<>();
        Await.until(count + " values from " + instance, () -> {
            Answer answer = http.get(instance + "/records?timeout=1000");
            assertThat(answer.status()).as(answer.body()).isEqualTo(200);
            answer.array().forEach(record -> values.add(((JsonObject) record).getInteger("value")));
            return values.size() >= count;
        });
        return values;
    }

    /** What Kafka's own client finds committed; -1 for nothing. */
    private long committed(String topic) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            OffsetAndMetadata position = admin.listConsumerGroupOffsets("g-" + topic)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(new TopicPartition(topic, 0));
            return position == null ? -1 : position.offset();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "said-by-kafka, */*, 3",
        "said-by-bridge, application/vnd.kafka.json.v2+json, 3",
        "said-by-confluent, application/vnd.kafka.v2+json, 4"
    })
    void storesTheNextRecordWhateverADialectNames(String topic, String accept, long stored) throws Exception {
        http.createTopic(topic, 1);
        http.produceNumbers(topic, 0, 10);
        String instance = subscribed(topic, "c", BY_HAND);

        Answer answer = http.send(
                "POST",
                instance + "/offsets",
                "application/vnd.kafka.v2+json",
                "{\"offsets\":[{\"topic\":\"" + topic + "\",\"partition\":0,\"offset\":3}]}",
                "Accept",
                accept);

        assertThat(answer.status()).as(answer.body()).isIn(200, 204);
        assertThat(committed(topic)).isEqualTo(stored);
        ok(http.delete(instance));
    }

    @Test
    void latestIsTheEndWhenThePartitionWasGot() {
        http.createTopic("got", 1);
        http.produceNumbers("got", 0, 2);
        String instance = subscribed("got", "c", LATEST + BY_HAND);
        awaitAssignment(instance);
        http.get(instance + "/subscription");

        http.produceNumbers("got", 2, 5);

        assertThat(poll(instance, 3)).containsExactly(2, 3, 4);
        ok(http.delete(instance));
    }

    @Test
    void latestIsTheEndWhenThePartitionWasChosen() {
        http.createTopic("chosen", 1);
        http.produceNumbers("chosen", 0, 2);
        String instance = consumer("chosen", "c", LATEST + BY_HAND);
        ok(http.post(instance + "/assignments", "{\"partitions\":[{\"topic\":\"chosen\",\"partition\":0}]}"));

        http.produceNumbers("chosen", 2, 5);

        assertThat(poll(instance, 3)).containsExactly(2, 3, 4);
        ok(http.delete(instance));
    }

    @Test
    void whoeverHasThePartitionNextGoesOnWhereAConsumerBeganThatNeverRead() {
        http.createTopic("inherited", 1);
        http.produceNumbers("inherited", 0, 2);
        String first = subscribed("inherited", "first", LATEST);
        awaitAssignment(first);
        http.produceNumbers("inherited", 2, 4);

        ok(http.delete(first));
        String second = subscribed("inherited", "second", LATEST);

        assertThat(poll(second, 2)).containsExactly(2, 3);
        ok(http.delete(second));
    }

    @Test
    void aRebalanceCommitsNoResponseThatTheClientHasNotConfirmed() {
        http.createTopic("crashed", 2);
        for (int partition = 0; partition < 2; partition++) {
            assertThat(http.postKafka(
                                    "/topics/crashed/partitions/" + partition, "json", "{\"records\":[{\"value\":7}]}")
                            .status())
                    .isEqualTo(200);
        }
        String failed = subscribed("crashed", "failed", EARLIEST);
        assertThat(poll(failed, 1)).containsExactly(7, 7);

        String next = subscribed("crashed", "next", EARLIEST);

        assertThat(poll(next, 1)).containsExactly(7);
        ok(http.delete(failed));
        ok(http.delete(next));
    }

    @Test
    void aConsumerThatWasMovedLeavesItsGroupThere() throws Exception {
        http.createTopic("moved", 1);
        http.produceNumbers("moved", 0, 6);
        String instance = subscribed("moved", "c", EARLIEST);
        assertThat(poll(instance, 6)).hasSize(6);

        ok(http.post(instance + "/positions", "{\"offsets\":[{\"topic\":\"moved\",\"partition\":0,\"offset\":4}]}"));
        ok(http.delete(instance));

        assertThat(committed("moved")).isEqualTo(4);
    }

    @Test
    void aCommitOfOnePartitionLeavesTheOthersToBeCommitted() {
        http.createTopic("partly", 2);
        http.postKafka(
                "/topics/partly",
                "json",
                "{\"records\":[{\"partition\":0,\"value\":0},{\"partition\":1,\"value\":1}]}");
        String instance = subscribed("partly", "c", EARLIEST);
        assertThat(poll(instance, 2)).containsExactlyInAnyOrder(0, 1);

        ok(http.post(instance + "/offsets", "{\"offsets\":[{\"topic\":\"partly\",\"partition\":0,\"offset\":1}]}"));
        ok(http.delete(instance));

        JsonArray lag = http.get("/admin/groups/g-partly/lag").json().getJsonArray("partitions");
        assertThat(lag)
                .hasSize(2)
                .allSatisfy(partition ->
                        assertThat(((JsonObject) partition).getInteger("lag")).isZero());
    }

    @Test
    void goesOnByItsPolicyWhereTheCommittedPositionWasDeleted() throws Exception {
        http.createTopic("cut", 1);
        http.produceNumbers("cut", 0, 8);
        String first = subscribed("cut", "first", BY_HAND);
        ok(http.post(first + "/offsets", "{\"offsets\":[{\"topic\":\"cut\",\"partition\":0,\"offset\":2}]}"));
        ok(http.delete(first));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.deleteRecords(Map.of(new TopicPartition("cut", 0), RecordsToDelete.beforeOffset(5)))
                    .all()
                    .get();
        }

        String second = subscribed("cut", "second", EARLIEST);

        assertThat(poll(second, 3)).containsExactly(5, 6, 7);
        ok(http.delete(second));
    }

    @Test
    void showsATransactionBehindAnAbortedOneToWhoBeginsAtItsMarker() throws Exception {
        http.createTopic("aborted", 1);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node.bootstrap(), "transactional.id", "t"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("aborted", "1")).get();
            producer.abortTransaction(); // The marker is at offset 1.
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("aborted", "2")).get();
            producer.commitTransaction();
        }
        String instance = consumer("aborted", "c", BY_HAND + ",\"isolation.level\":\"read_committed\"");
        ok(http.post(instance + "/assignments", "{\"partitions\":[{\"topic\":\"aborted\",\"partition\":0}]}"));

        ok(http.post(instance + "/positions", "{\"offsets\":[{\"topic\":\"aborted\",\"partition\":0,\"offset\":1}]}"));

        assertThat(poll(instance, 1)).containsExactly(2);
        ok(http.delete(instance));
    }
}
