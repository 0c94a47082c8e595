package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.EventStream.Event;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.SocketStream;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The streams of the application API. Successive requests go to different brokers. */
@Tag("slow")
class AppStreamsTest {
    private static ThreeHttpNodes nodes;
    private int requests;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        nodes = new ThreeHttpNodes(dir);
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    private HttpProbe http() {
        return nodes.http(requests++);
    }

    private EventStream open(String topic, String query, String lastId) {
        return new EventStream(http().uri() + "/api/v1/topics/" + topic + "/stream?" + query, lastId);
    }

    private String startId(String topic, String query) {
        try (EventStream stream = open(topic, query, "")) {
            Event first = stream.next();
            assertThat(first.name()).as(first.toString()).isEqualTo("start");
            return first.id();
        }
    }

    private Answer commit(String topic, String group, String id) {
        return http().post(
                        "/api/v1/topics/" + topic + "/groups/" + group + "/commit",
                        JsonObject.of("id", id).encode());
    }

    private static List<Integer> values(List<Event> events) {
        return events.stream()
                .map(event -> Integer.valueOf(event.fields().getString("value")))
                .toList();
    }

    private static void assertReceives(EventStream stream, int from, int to) {
        assertThat(values(stream.take("message", to - from)))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(from, to).boxed().toList());
    }

    @Test
    void sendsAgainWhatWasNotCommitted() {
        nodes.createTopic("bills", 3, 1);
        http().produceNumbers("bills", 0, 20);
        List<Event> sent;
        try (EventStream stream = open("bills", "group=bills", "")) {
            sent = stream.take("message", 20);
        }

        Answer committed = commit("bills", "bills", sent.get(7).id());

        assertThat(committed.status()).as(committed.body()).isEqualTo(200);
        assertThat(commit("bills", "bills", sent.get(2).id()).body())
                .as("an earlier event")
                .isEqualTo(committed.body());
        try (EventStream stream = open("bills", "group=bills", sent.get(19).id())) {
            assertThat(values(stream.take("message", 12)))
                    .containsExactlyInAnyOrderElementsOf(values(sent.subList(8, 20)));
        }
        assertThat(http().get("/admin/groups/bills/lag").json().getLong("lag")).isEqualTo(12);
    }

    @Test
    void doesNotMoveTheGroupOfAKafkaConsumer() {
        nodes.createTopic("shared", 1, 1);
        http().produceNumbers("shared", 0, 5);
        TopicPartition partition = new TopicPartition("shared", 0);
        try (KafkaConsumer<String, String> consumer = Clients.consumer(
                nodes.bootstrap(),
                Map.of("group.id", "shared", "enable.auto.commit", false, "auto.offset.reset", "earliest"))) {
            consumer.subscribe(List.of("shared"));
            ClientSession.poll(consumer, 5);
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(1)));

            Answer committed = commit("shared", "shared", startId("shared", "from=latest"));

            assertThat(committed.status()).isBetween(400, 499);
            assertThat(committed.body()).contains("Kafka consumers");
            assertThat(consumer.committed(Set.of(partition))).containsEntry(partition, new OffsetAndMetadata(1));
            try (EventStream stream = open("shared", "group=shared", "")) {
                assertThat(stream.next().fields().encode()).contains("Kafka consumers");
            }
            assertThat(http().get("/admin/groups/shared").json().getJsonArray("members"))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer", "assigned"})
    void movesTheOffsetsOfAKafkaConsumerThatIsNoMemberOnlyAfterAStreamHasTakenThemOver(String kind) {
        String name = "nightly-" + kind;
        TopicPartition partition = new TopicPartition(name, 0);
        nodes.createTopic(name, 1, 1);
        http().produceNumbers(name, 0, 5);
        try (KafkaConsumer<String, String> consumer = Clients.consumer(
                nodes.bootstrap(),
                Map.of(
                        "group.id",
                        name,
                        "group.protocol",
                        kind.equals("consumer") ? kind : "classic",
                        "enable.auto.commit",
                        false,
                        "auto.offset.reset",
                        "earliest"))) {
            if (kind.equals("assigned")) {
                consumer.assign(List.of(partition));
            } else {
                consumer.subscribe(List.of(name));
            }
            ClientSession.poll(consumer, 5);
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(1)));
        }
        String end = startId(name, "from=latest");

        assertThat(commit(name, name, end).body()).contains("Kafka consumers");

        try (EventStream stream = open(name, "take_over=true&group=" + name, "")) {
            assertReceives(stream, 1, 5);
        }
        Await.until(
                "the stream has left",
                () -> http().get("/admin/groups/" + name)
                        .json()
                        .getJsonArray("members")
                        .isEmpty());
        assertThat(commit(name, name, end).status()).isEqualTo(200);
    }

    @Test
    void openingAStreamKeepsTheMetadataOfAnotherClient() {
        nodes.createTopic("stateful", 1, 1);
        http().produceNumbers("stateful", 0, 3);
        TopicPartition partition = new TopicPartition("stateful", 0);
        OffsetAndMetadata committed = new OffsetAndMetadata(1, "stream time");
        try (KafkaConsumer<String, String> consumer =
                Clients.consumer(nodes.bootstrap(), Map.of("group.id", "stateful", "enable.auto.commit", false))) {
            consumer.commitSync(Map.of(partition, committed));

            try (EventStream stream = open("stateful", "take_over=true&group=stateful", "")) {
                assertReceives(stream, 1, 3);
            }

            assertThat(consumer.committed(Set.of(partition))).containsEntry(partition, committed);
        }
    }

    @Test
    void doesNotMoveTheGroupOfARestProxyConsumer() {
        nodes.createTopic("polled", 1, 1);
        http().produceNumbers("polled", 0, 5);
        startId("polled", "group=polled");
        String consumer = "/consumers/polled/instances/"
                + http().postKafka("/consumers/polled", "", "{}").json().getString("instance_id");
        assertThat(http().postKafka(consumer + "/subscription", "", "{\"topics\":[\"polled\"]}")
                        .status())
                .isEqualTo(204);
        String id = startId("polled", "from=latest");

        assertThat(commit("polled", "polled", id).body()).contains("REST proxy consumers");

        http().delete(consumer);
        assertThat(commit("polled", "polled", id).status()).isEqualTo(200);
    }

    @Test
    void resumesAndCommitsManyPartitionsWithShortIds() {
        nodes.createTopic("wide", 120, 1);
        http().produceNumbers("wide", 0, 400);
        for (String query : List.of("from=earliest", "group=wide")) {
            List<Event> events = new ArrayList<>();
            String id = "";
            for (int count : List.of(1, 250, 149)) {
                try (EventStream stream = open("wide", query, id)) {
                    events.addAll(stream.take("message", count));
                    id = events.get(events.size() - 1).id();
                }
                if (query.startsWith("group")) {
                    assertThat(commit("wide", "wide", id).status()).isEqualTo(200);
                }
            }

            assertThat(values(events)).hasSize(400).doesNotHaveDuplicates();
            assertThat(events).allSatisfy(event -> assertThat(event.id()).hasSizeLessThan(400));
        }
    }

    @Test
    void rejectsACheckpointAtTheLogEndInsteadOfWaitingForIt() {
        nodes.createTopic("restored", 101, 1);
        String id = startId("restored", "");
        long offset = Long.parseLong(id.substring(id.indexOf('~') + 1, id.lastIndexOf('-')));

        try (EventStream stream = open("restored", "", id.replace("~" + offset, "~" + (offset + 1)))) {
            assertThat(stream.next().toString()).contains("error", "expired");
        }
    }

    @Test
    void takesOverTheUncommittedRecordsOfAnotherMember() {
        nodes.createTopic("pair", 2, 1);
        try (EventStream staying = open("pair", "group=pair", "")) {
            staying.take("start", 1);

            try (EventStream leaving = open("pair", "group=pair", "")) {
                assertThat(staying.next().fields().getString("message")).contains("1 partition");
                http().produceNumbers("pair", 0, 20);
                leaving.take("message", 1);
            }

            assertReceives(staying, 0, 20);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resumesInAGrownTopicBeforeItsFirstRecord(boolean inGroup) throws Exception {
        String topic = "grown-" + inGroup;
        String query = "from=latest" + (inGroup ? "&group=" + topic : "");
        nodes.createTopic(topic, 1, 1);
        http().produceNumbers(topic, 0, 5);
        String id = startId(topic, query);

        try (Admin admin = Clients.admin(nodes.bootstrap())) {
            admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(3)))
                    .all()
                    .get();
        }
        Await.until(
                "the topic has grown",
                () -> nodes.http.stream()
                        .allMatch(node -> node.get("/topics/" + topic + "/partitions/2/offsets")
                                        .status()
                                == 200));
        http().produceNumbers(topic, 5, 25);

        try (EventStream stream = open(topic, query, inGroup ? "" : id)) {
            assertReceives(stream, 5, 25);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resumesAtTheBeginningOfARecreatedTopic(boolean inGroup) {
        String topic = "reborn-" + inGroup;
        String query = "from=latest" + (inGroup ? "&group=" + topic : "");
        nodes.createTopic(topic, 1, 1);
        http().produceNumbers(topic, 0, 5);
        String id = startId(topic, query);

        http().delete("/admin/topics/" + topic);
        Await.until(
                "the topic is deleted",
                () -> nodes.http.stream()
                        .allMatch(node -> node.get("/topics/" + topic).status() == 404));
        nodes.createTopic(topic, 1, 1);
        http().produceNumbers(topic, 5, 15);

        try (EventStream stream = open(topic, query, id)) {
            assertThat(stream.next().name()).isEqualTo("gap");
            assertReceives(stream, 5, 15);
            assertThat(commit(topic, topic, id).body()).contains("40903", "recreated");
        }
    }

    @Test
    void declinesToCompressAWebSocket() throws Exception {
        nodes.createTopic("plain", 1, 1);
        try (Socket socket = new Socket(http().uri().getHost(), http().uri().getPort())) {
            String request = String.join(
                    "\r\n",
                    "GET /api/v1/topics/plain/stream HTTP/1.1",
                    "Host: " + http().uri().getAuthority(),
                    "Connection: Upgrade",
                    "Upgrade: websocket",
                    "Sec-WebSocket-Version: 13",
                    "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
                    "Sec-WebSocket-Extensions: permessage-deflate, deflate-frame",
                    "\r\n");
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));

            List<String> head = new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();

            assertThat(head).contains("HTTP/1.1 101 Switching Protocols").noneMatch(line -> line.contains("deflate"));
        }
    }

    @Test
    void reportsDeletedRecordsAndContinuesOverAWebSocket() {
        nodes.createTopic("trimmed", 1, 1);
        String id = startId("trimmed", "");
        http().produceNumbers("trimmed", 0, 5);

        http().post("/admin/topics/trimmed/empty", "");
        http().produceNumbers("trimmed", 5, 6);

        Vertx vertx = Vertx.vertx();
        try (SocketStream socket =
                new SocketStream(vertx, http().uri(), "/api/v1/topics/trimmed/stream?last_event_id=" + id)) {
            assertThat(socket.next().getString("id")).isEqualTo(id);
            assertThat(socket.next().encode()).contains("gap", "0 to 4");
            assertThat(socket.next().getJsonObject("record").getString("value")).isEqualTo("5");
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void rejectsIdsThatItDidNotSend() {
        nodes.createTopic("strict", 1, 1);
        String id = startId("strict", "group=strict");

        for (String malformed : List.of("0:1", "x", id + ",", id + ",0:0", id.replace(":", ":-"))) {
            assertThat(commit("strict", "strict", malformed).status())
                    .as(malformed)
                    .isEqualTo(400);
            assertThat(http().get("/api/v1/topics/strict/stream?last_event_id=" + malformed)
                            .status())
                    .isEqualTo(400);
        }
        assertThat(commit("strict", "strict", id + "9").body()).contains("40903", "beyond the end");
        assertThat(commit("strict", "misspelled", id).status()).isEqualTo(409);
        String expired = id.replace(".", ".~999999-0,");
        assertThat(commit("strict", "strict", expired).body()).contains("40921", "expired");
        try (EventStream stream = open("strict", "", expired)) {
            assertThat(stream.next().toString()).contains("error", "expired");
        }
        try (EventStream stream = new EventStream(http().uri() + "/topics/strict/stream", "~999999-0")) {
            assertThat(stream.next().toString()).contains("error", "expired");
        }
        try (EventStream stream = open("strict", "", id + "9")) {
            assertThat(stream.take("error", 1).get(0).fields().encode()).contains("out of range");
        }
    }
}
