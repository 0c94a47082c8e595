package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonObject;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queues of the application API. Successive requests go to different brokers. */
@Tag("slow")
class HttpQueueTest {
    private static ThreeHttpNodes nodes;
    private int requests;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        nodes = new ThreeHttpNodes(
                dir,
                "group.alert.check.interval.ms",
                "500",
                "group.alert.stalled.ms",
                "1000",
                "errors.deadletterqueue.auto.create.topics.enable",
                "true",
                "share.coordinator.state.topic.num.partitions",
                "3",
                "group.share.min.session.timeout.ms",
                "1000",
                "group.share.min.heartbeat.interval.ms",
                "100");
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    private HttpProbe http() {
        return nodes.http(requests++);
    }

    private static String path(String queue) {
        return "/api/v1/topics/" + queue + "/queues/" + queue + "/";
    }

    private void create(String topic, int partitions, int records) {
        nodes.createTopic(topic, partitions, 1);
        http().produceNumbers(topic, 0, records);
    }

    private void configure(String group, Map<String, String> configs) {
        Answer answer = http().send(
                        "PATCH",
                        "/admin/groups/" + group + "/configs",
                        "application/json",
                        JsonObject.of("configs", configs).encode());
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        Await.until(
                "all brokers have the configs",
                () -> nodes.http.stream()
                        .allMatch(node -> node.get("/admin/groups/" + group + "/configs")
                                .body()
                                .contains("DYNAMIC_GROUP")));
    }

    private List<JsonObject> receiveOnce(String queue, int maxRecords, int waitMs) {
        Answer answer = http().post(path(queue) + "receive?max_records=" + maxRecords + "&wait_ms=" + waitMs, "");
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        List<JsonObject> records = answer.json().getJsonArray("records").stream()
                .map(JsonObject.class::cast)
                .toList();
        assertThat(records).hasSizeLessThanOrEqualTo(maxRecords);
        return records;
    }

    private List<JsonObject> receive(String queue, int count) {
        List<JsonObject> records = new ArrayList<>();
        Await.until(count + " records arrive", () -> {
            records.addAll(receiveOnce(queue, count - records.size(), 1_000));
            return records.size() == count;
        });
        return records;
    }

    private static JsonObject receipts(List<JsonObject> records) {
        return JsonObject.of(
                "receipts",
                records.stream().map(record -> record.getString("receipt")).toList());
    }

    private Answer send(String queue, String action, List<JsonObject> records) {
        return http().post(path(queue) + action, receipts(records).encode());
    }

    @Test
    void deliversEachRecordOnceThroughAnyBroker() {
        create("jobs", 6, 30);
        List<JsonObject> all = new ArrayList<>();

        for (int count : List.of(1, 2, 7, 20)) {
            all.addAll(receive("jobs", count));
        }

        assertThat(all).extracting(record -> record.getString("value")).doesNotHaveDuplicates();
        assertThat(all)
                .extracting(record -> record.getInteger("delivery_count"))
                .containsOnly(1);
        assertThat(send("jobs", "extend", all).json().getInteger("lock_ms")).isEqualTo(30_000);
        assertThat(send("jobs", "accept", all).json().getInteger("acknowledged"))
                .isEqualTo(30);
        assertThat(receiveOnce("jobs", 10, 0)).isEmpty();
        assertThat(http().get("/admin/groups/jobs/lag").json().getLong("lag")).isZero();
    }

    @Test
    void countsEachJobOnce() {
        create("counted", 3, 15);
        String counts = "/api/v1/topics/counted/queues/counted";
        JsonObject unused = Await.until(
                "the jobs are counted",
                Await.PATIENCE,
                () -> http().get(counts).json(),
                body -> body.getLong("waiting", 0L) == 15);
        List<JsonObject> jobs = receive("counted", 10);

        send("counted", "accept", jobs.subList(0, 4));
        send("counted", "reject", jobs.subList(4, 5));
        http().post(
                        path("counted") + "release",
                        receipts(jobs.subList(5, 7)).put("delay_ms", 3_600_000).encode());

        assertThat(unused.getBoolean("started")).isFalse();
        JsonObject used = http().get(counts).json();
        assertThat(used.getMap())
                .containsAllEntriesOf(
                        Map.of("started", true, "waiting", 5, "locked", 3, "delayed", 2, "done", 4, "failed", 1));
        assertThat(used.getLong("oldest_job_age_ms"))
                .isPositive()
                .isGreaterThanOrEqualTo(used.getLong("oldest_waiting_age_ms"));
    }

    @Test
    void namesTheBoundThatHoldsBackJobs() {
        create("bounded", 1, 100);
        configure("bounded", Map.of("share.partition.max.record.locks", "100"));
        receive("bounded", 100);
        assertThat(receiveOnce("bounded", 1, 0)).isEmpty();
        http().produceNumbers("bounded", 100, 101);

        Answer answer = http().post(path("bounded") + "receive?wait_ms=100", "");

        assertThat(answer.status()).isEqualTo(429);
        assertThat(answer.body()).contains("share.partition.max.record.locks");
        for (String route : List.of("/api/v1/topics/bounded/queues/bounded", "/admin/groups/bounded/watch")) {
            Await.untilAsserted(
                    route + " names the bound",
                    () -> assertThat(http().get(route).body()).contains("share.partition.max.record.locks"));
        }
    }

    @Test
    void aReceiptIsValidForOneDelivery() {
        create("stale", 1, 2);
        List<JsonObject> first = receive("stale", 2);
        assertThat(send("stale", "release", first.subList(0, 1)).status()).isEqualTo(200);
        List<JsonObject> again = receive("stale", 1);

        Answer late = send("stale", "accept", first);

        assertThat(late.status()).isEqualTo(409);
        assertThat(late.json().getJsonArray("expired_receipts"))
                .containsExactly(first.get(0).getString("receipt"));
        assertThat(again.get(0).getInteger("delivery_count")).isEqualTo(2);
        assertThat(send("stale", "release", first.subList(1, 2)).status()).isEqualTo(409);
        assertThat(send("stale", "accept", first.subList(1, 2)).status())
                .as("a retry")
                .isEqualTo(200);
        assertThat(send("stale", "accept", again).status()).isEqualTo(200);
        assertThat(send("stale", "extend", again).status()).isEqualTo(409);
    }

    @Test
    void rejectsMalformedRequestsWithoutEffect() {
        create("strict", 1, 1);
        List<JsonObject> held = receive("strict", 1);

        assertThat(send("strict", "accept", List.of(held.get(0), JsonObject.of("receipt", "x")))
                        .body())
                .contains("42200", "receipts[1]");
        assertThat(http().post(
                                "/api/v1/topics/strict/queues/other/accept",
                                receipts(held).encode())
                        .status())
                .isEqualTo(422);
        assertThat(send("strict", "accept", List.of()).status()).isEqualTo(422);
        assertThat(http().post(path("strict") + "receive", "{\"max_records\":5}")
                        .status())
                .isEqualTo(400);
        assertThat(http().post(path("strict") + "receive?max_records=501", "").status())
                .isEqualTo(400);
        assertThat(http().post(path("absent") + "receive", "").status()).isEqualTo(404);
        assertThat(send("strict", "extend", held).status()).isEqualTo(200);
    }

    @Test
    void aReceiveAcceptsEarlierRecordsAndNamesExpiredReceipts() {
        create("chained", 1, 3);
        List<JsonObject> first = receive("chained", 2);
        http().post(
                        path("chained") + "release",
                        receipts(first.subList(1, 2)).put("delay_ms", 3_600_000).encode());
        String body =
                JsonObject.of("accept", receipts(first).getValue("receipts")).encode();

        JsonObject next = http().post(path("chained") + "receive", body).json();

        assertThat(next.getJsonArray("records").getJsonObject(0).getLong("offset"))
                .isEqualTo(2);
        assertThat(next.getJsonArray("expired_receipts"))
                .containsExactly(first.get(1).getString("receipt"));
        assertThat(http().get("/admin/groups/chained/lag").json().getLong("lag"))
                .isEqualTo(2);
        assertThat(http().post(path("chained") + "receive", "{\"accept\":[\"x\"]}")
                        .body())
                .contains("42200", "accept[0]");
    }

    @Test
    void extendSetsTheDurationOfTheLock() {
        create("timed", 1, 1);
        JsonObject body = receipts(receive("timed", 1));

        Answer longer = http().post(
                        path("timed") + "extend", body.put("lock_ms", 3_600_000).encode());

        assertThat(longer.json().getInteger("lock_ms")).isEqualTo(3_600_000);
        assertThat(http().get("/admin/groups/timed/shares")
                        .json()
                        .getJsonArray("partitions")
                        .getJsonObject(0)
                        .getLong("oldest_lock_left_ms"))
                .isGreaterThan(3_000_000);
        assertThat(http().post(path("timed") + "extend", body.put("lock_ms", 0).encode())
                        .status())
                .isEqualTo(422);
        http().post(path("timed") + "extend", body.put("lock_ms", 1).encode());
        assertThat(receiveOnce("timed", 1, 20_000))
                .extracting(record -> record.getInteger("delivery_count"))
                .containsExactly(2);
    }

    @Test
    void eachNewRecordReachesOneWaitingWorker() throws Exception {
        create("crowd", 6, 1);
        send("crowd", "accept", receive("crowd", 1));
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<Answer>> workers = new ArrayList<>();
        for (int worker = 0; worker < 12; worker++) {
            HttpProbe broker = http();
            workers.add(threads.submit(() -> broker.post(path("crowd") + "receive?wait_ms=60000", "")));
        }
        threads.shutdown();
        assertThat(receiveOnce("crowd", 1, 300)).isEmpty();

        http().produceNumbers("crowd", 1, 13);

        List<JsonObject> records = new ArrayList<>();
        for (Future<Answer> worker : workers) {
            records.add(worker.get().json().getJsonArray("records").getJsonObject(0));
        }
        assertThat(records).extracting(record -> record.getString("value")).doesNotHaveDuplicates();
        assertThat(records)
                .extracting(record -> record.getInteger("delivery_count"))
                .containsOnly(1);
    }

    @Test
    void deliversNoDeletedRecordFromAnEarlierRead() throws Exception {
        create("trimmed", 1, 500);
        for (int offset = 0; offset < 20; offset++) {
            assertThat(receive("trimmed", 1).get(0).getLong("offset")).isEqualTo(offset);
        }

        try (Admin admin = Clients.admin(nodes.bootstrap())) {
            admin.deleteRecords(Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(400)))
                    .all()
                    .get();
        }

        assertThat(receiveOnce("trimmed", 1, 0))
                .extracting(record -> record.getLong("offset"))
                .containsExactly(400L);
    }

    @Test
    void concurrentReceivesWithoutAWaitAllFindTheBacklog() throws Exception {
        nodes.createTopic("burst", 1, 1);
        // The leader keeps no read of this size, so each fetch has to read the log.
        JsonObject batch = JsonObject.of("records", Collections.nCopies(200, Map.of("value", "x".repeat(3_000))));
        for (int sent = 0; sent < 4; sent++) {
            assertThat(http().post("/api/v1/topics/burst/batch", batch.encode()).status())
                    .isEqualTo(200);
        }
        receive("burst", 1);
        List<Callable<Answer>> workers = new ArrayList<>();
        for (int worker = 0; worker < 12; worker++) {
            HttpProbe broker = http();
            workers.add(() -> broker.post(path("burst") + "receive?wait_ms=0&max_records=50", ""));
        }
        ExecutorService threads = Executors.newCachedThreadPool();

        List<Future<Answer>> answers = threads.invokeAll(workers);

        threads.shutdown();
        for (Future<Answer> answer : answers) {
            assertThat(answer.get().json().getJsonArray("records")).isNotEmpty();
        }
    }

    @Test
    void followsARecreatedTopic() {
        create("reborn", 1, 1);
        List<JsonObject> old = receive("reborn", 1);
        http().delete("/admin/topics/reborn");
        Await.until(
                "the topic is deleted",
                () -> nodes.http.stream()
                        .allMatch(node -> node.get("/topics/reborn").status() == 404));

        create("reborn", 3, 9);

        assertThat(send("reborn", "accept", old).status()).isEqualTo(409);
        assertThat(receive("reborn", 9))
                .extracting(record -> record.getString("value"))
                .doesNotHaveDuplicates();
    }

    @Test
    void takesNoPartitionsFromJavaConsumers() {
        create("mixed", 4, 5);
        configure("mixed", Map.of("share.auto.offset.reset", "latest"));
        assertThat(receiveOnce("mixed", 1, 0)).isEmpty();
        http().produceNumbers("mixed", 5, 45);
        List<String> values = new ArrayList<>();

        try (var consumer = Clients.shareConsumer(nodes.bootstrap(), Map.of("group.id", "mixed"))) {
            consumer.subscribe(List.of("mixed"));
            Await.until("the consumer gets all records", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return values.size() >= 40;
            });

            assertThat(values).hasSize(40);
            assertThat(http().get("/admin/groups/mixed/watch").body()).contains("http-queue:mixed");
        }
    }

    @Test
    void startsAgainAfterItsGroupIsDeleted() {
        create("again", 1, 2);
        configure("again", Map.of("share.session.timeout.ms", "1000", "share.heartbeat.interval.ms", "200"));
        assertThat(send("again", "accept", receive("again", 2)).status()).isEqualTo(200);

        Await.until(
                "the group is deleted",
                () -> http().delete("/admin/groups/again").status() < 300);

        assertThat(receive("again", 2))
                .extracting(record -> record.getLong("offset"))
                .containsExactly(0L, 1L);
    }

    @Test
    void namesTheRecordThatBlocksAKeyAndMovesItToTheDlq() {
        create("keyed", 1, 1);
        http().produceNumbers("keyed", 0, 1);
        http().produceNumbers("keyed", 0, 1);
        configure("keyed", Map.of("share.ordering", "key", "errors.deadletterqueue.topic.name", "dlq.keyed"));
        http().post(
                        path("keyed") + "release",
                        receipts(receive("keyed", 1)).put("delay_ms", 3_600_000).encode());
        String route = "/admin/groups/keyed/dead-letters";
        String first = "{\"topic\":\"keyed\",\"partition\":0,\"offsets\":[0],\"error\":\"stuck\",\"advance\":true}";
        assertThat(http().post(route + "?dry_run=true", first).status()).isEqualTo(200);
        Await.until(
                "the health names the record",
                Await.PATIENCE,
                () -> {
                    assertThat(receiveOnce("keyed", 1, 100)).isEmpty();
                    return http().get("/admin/groups/keyed/watch").body();
                },
                health -> health.contains("offset 0 of keyed-0 blocks 2 later records"));

        Answer moved = http().post(route, first);

        assertThat(moved.json().getInteger("records")).as(moved.body()).isOne();
        assertThat(http().post(route, first).body()).contains("not pending");
        http().post(
                        path("keyed") + "reject",
                        receipts(receive("keyed", 1))
                                .put("reason", "no account")
                                .encode());
        assertThat(receive("keyed", 1).get(0).getLong("offset")).isEqualTo(2);
        assertThat(http().get("/admin/dead-letters/dlq.keyed/records").body()).contains("stuck", "no account");
    }

    @Test
    void aDisconnectedReceiverKeepsNoRecord() throws Exception {
        create("gone", 1, 1);
        send("gone", "accept", receive("gone", 1));
        URI node = http().uri();

        try (Socket socket = new Socket(node.getHost(), node.getPort())) {
            socket.getOutputStream()
                    .write(("POST " + path("gone")
                                    + "receive?wait_ms=60000 HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            assertThat(receiveOnce("gone", 1, 300)).isEmpty();
            socket.shutdownOutput();
            assertThat(socket.getInputStream().read())
                    .as("the broker closes the connection")
                    .isEqualTo(-1);
        }
        http().produceNumbers("gone", 1, 2);

        assertThat(receiveOnce("gone", 1, 20_000)).hasSize(1);
    }
}
