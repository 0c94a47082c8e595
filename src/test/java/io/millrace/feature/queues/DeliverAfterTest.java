package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs that carry their delay in a header. */
@Tag("slow")
class DeliverAfterTest {
    private static Path home;
    private static HttpNode node;
    private static HttpProbe http;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        home = directory;
        node = HttpNode.start(home);
        http = node.http();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aJobOverHttpWaitsForItsDelayAndHoldsBackNoOther() {
        http.createTopic("http", 1);
        long sentMs = System.currentTimeMillis();
        post("http", "?header=deliver-after=1h", "never");
        post("http", "?header=deliver-after=2s", "later");
        post("http", "?header=deliver-at=" + (sentMs - 1_000), "now");

        List<JsonObject> jobs = work("http", 2);

        assertThat(System.currentTimeMillis() - sentMs).isGreaterThanOrEqualTo(2_000);
        assertThat(jobs).extracting(job -> job.getInteger("offset")).containsExactlyInAnyOrder(1, 2);
        assertThat(jobs).extracting(job -> job.getInteger("delivery_count")).containsOnly(1);
        assertThat(counts("http"))
                .containsEntry("delayed", 1)
                .containsEntry("waiting", 0)
                .containsEntry("done", 2);
    }

    @Test
    void theCountsShowADelayBeforeAWorkerReachesIt() {
        http.createTopic("counts", 1);
        post("counts", "", "first");
        work("counts", 1);

        post("counts", "", "waiting");
        post("counts", "?header=deliver-after=1h", "delayed");

        assertThat(counts("counts")).containsEntry("delayed", 1).containsEntry("waiting", 1);
    }

    @ParameterizedTest
    @CsvSource({"none,batch_optimized", "none,record_limit", "key,batch_optimized"})
    void aJavaConsumerGetsOnlyTheDueJobsOfLargeBatches(String ordering, String mode) {
        String queue = ordering + "-" + mode;
        int count = 9_000;
        http.createTopic(queue, 1);
        configure(queue, JsonObject.of("share.auto.offset.reset", "earliest", "share.ordering", ordering));
        try (KafkaProducer<String, String> producer = Clients.producer(
                node.bootstrap(), Map.of("compression.type", "zstd", "batch.size", 1 << 20, "linger.ms", 60_000))) {
            for (int index = 0; index < count; index++) {
                ProducerRecord<String, String> record = new ProducerRecord<>(queue, "k" + index, "" + index);
                send(producer, index % 3 == 0 ? record : withHeader(record, "deliver-after", 3_600_000 + index + ""));
            }
        }

        List<Integer> received = new ArrayList<>();
        try (KafkaShareConsumer<String, String> consumer =
                Clients.shareConsumer(node.bootstrap(), Map.of("group.id", queue, "share.acquire.mode", mode))) {
            consumer.subscribe(List.of(queue));
            Await.until("the due jobs arrive", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(job -> received.add(Integer.valueOf(job.value())));
                return received.size() >= count / 3;
            });
            consumer.commitSync();
        }

        assertThat(received.stream().sorted())
                .containsExactlyElementsOf(
                        IntStream.range(0, count / 3).map(n -> 3 * n).boxed().toList());
        assertThat(counts(queue)).containsEntry("delayed", 2 * count / 3).containsEntry("waiting", 0);
    }

    @Test
    void onlyTheDelayedJobOfACommittedTransactionRuns() {
        http.createTopic("transaction", 1);
        configure("transaction", JsonObject.of("share.isolation.level", "read_committed"));
        try (KafkaProducer<String, String> producer =
                Clients.producer(node.bootstrap(), Map.of("transactional.id", "delays"))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, withHeader(new ProducerRecord<>("transaction", "aborted"), "deliver-after", "500"));
            producer.flush();
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, withHeader(new ProducerRecord<>("transaction", "committed"), "deliver-after", "2s"));
            producer.commitTransaction();
        }

        assertThat(work("transaction", 1))
                .extracting(job -> job.getString("value"))
                .containsExactly("committed");
        assertThat(counts("transaction")).containsEntry("delayed", 0).containsEntry("done", 1);
    }

    @Test
    void delaysSurviveARestart() throws Exception {
        http.createTopic("restart", 1);
        post("restart", "?header=deliver-after=1h", "examined");
        post("restart", "", "first");
        work("restart", 1);
        post("restart", "?header=deliver-after=1h", "new");
        post("restart", "", "second");

        node.close();
        start(home);

        assertThat(work("restart", 1)).extracting(job -> job.getString("value")).containsExactly("second");
        assertThat(counts("restart")).containsEntry("delayed", 2);
    }

    @Test
    void aJobWithAnInvalidDelayFailsWithTheCauseAndRunsWhenRedriven() {
        http.createTopic("invalid", 1);
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            send(producer, withHeader(new ProducerRecord<>("invalid", "soon"), "deliver-after", "soon"));
            send(producer, new ProducerRecord<>("invalid", "next"));
        }

        assertThat(work("invalid", 1)).extracting(job -> job.getString("value")).containsExactly("next");
        assertThat(http.get(path("invalid") + "/failed").body()).contains("'soon' is not a duration");

        http.post(path("invalid") + "/redrive", "{\"all\":true}");
        assertThat(work("invalid", 1)).extracting(job -> job.getString("value")).containsExactly("soon");
    }

    @Test
    void theCopyOfARedrivenJobIsNotDelayedAgain() {
        http.createTopic("copy", 1);
        long sentMs = System.currentTimeMillis() - Duration.ofHours(2).toMillis();
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            ProducerRecord<String, String> job = new ProducerRecord<>("copy", 0, sentMs, "key", "due");
            send(producer, withHeader(withHeader(job, "deliver-after", "1h"), "deliver-to", "door"));
        }
        String receipt = receive("copy").getString("receipt");
        http.post(
                path("copy") + "/reject",
                JsonObject.of("receipts", List.of(receipt)).encode());
        Await.until(
                "the job is listed",
                () -> http.get(path("copy") + "/failed").body().contains("due"));

        http.post("/admin/dead-letters/dlq.queue.copy/redrive", "{\"all\":true,\"to\":\"source\"}");

        JsonObject copy = work("copy", 1).get(0);
        assertThat(copy.getMap()).containsEntry("offset", 1).containsEntry("value", "due");
        assertThat(copy.encode()).contains("deliver-to").doesNotContain("deliver-after");
    }

    @Test
    void httpRejectsADelayThatWouldNotWork() {
        http.createTopic("rejected", 1);
        String records = "/api/v1/topics/rejected/records";

        assertThat(http.post(records + "?header=deliver-at=1900000000", "1").body())
                .contains("multiply it by 1000");
        assertThat(http.post(records + "?header=deliver-every=1h", "1").body()).contains("only on a schedule topic");
        assertThat(http.send("POST", records, "application/json", "1", "Deliver-After", "1h")
                        .body())
                .contains("header of the record");
        assertThat(http.post(records + "?header=schedule-id=r1", "1").body()).contains("only on a schedule topic");
        for (String misspelled :
                List.of("deliver_after", "deliverAfter", "Deliver-After", "deliver-afer", "delivery-after")) {
            assertThat(http.post(records + "?header=" + misspelled + "=1h", "1").body())
                    .contains("Name it deliver-after");
        }
        assertThat(counts("rejected")).containsEntry("waiting", 0);
    }

    @Test
    void httpKeepsOtherHeadersThatStartLikeADelay() {
        http.createTopic("similar", 1);

        for (String name : List.of("deliver-to", "deliver-by", "delivered-at", "delivery-id", "schedule_id")) {
            post("similar", "?header=" + name + "=door", name);
        }

        assertThat(counts("similar")).containsEntry("waiting", 5);
    }

    @Test
    void aReleaseEndsDelaysOnlyIfItNamesThem() {
        http.createTopic("hung", 1);
        post("hung", "", "running");
        post("hung", "?header=deliver-after=3d", "reminder");
        receive("hung");
        String release = "/admin/groups/hung/shares/release";
        JsonObject partition = JsonObject.of("topic", "hung", "partition", 0);

        assertThat(http.post(release, partition.encode()).json().getLong("released"))
                .isEqualTo(1);
        assertThat(counts("hung")).containsEntry("waiting", 1).containsEntry("delayed", 1);

        String delayed = partition.put("delayed", true).encode();
        assertThat(http.post(release + "?dry_run=true", delayed).json().getLong("released"))
                .isEqualTo(1);
        assertThat(counts("hung")).containsEntry("delayed", 1);
        assertThat(http.post(release, delayed).json().getLong("released")).isEqualTo(1);
        assertThat(counts("hung")).containsEntry("waiting", 2).containsEntry("delayed", 0);
    }

    @Test
    void aRunningJobKeepsItsLockItsReceiptAndItsAttemptAcrossARestart() throws Exception {
        http.createTopic("running", 1);
        configure("running", JsonObject.of("share.ordering", "key"));
        post("running", "?key=a", "accepted");
        post("running", "?key=a", "next");
        post("running", "?key=b", "released");
        JsonObject accepted =
                JsonObject.of("receipts", List.of(receive("running").getString("receipt")));
        JsonObject released =
                JsonObject.of("receipts", List.of(receive("running").getString("receipt")));
        for (JsonObject job : List.of(accepted, released)) {
            assertThat(http.post(
                                    path("running") + "/extend",
                                    job.copy().put("lock_ms", 600_000).encode())
                            .status())
                    .isEqualTo(200);
        }

        node.close();
        start(home);

        Await.until(
                "the receipt is accepted",
                () -> http.post(path("running") + "/accept", accepted.encode()).status() == 200);
        assertThat(counts("running")).containsEntry("locked", 1).containsEntry("done", 1);
        assertThat(work("running", 1)).extracting(job -> job.getString("value")).containsExactly("next");
        assertThat(http.post(
                                path("running") + "/release",
                                released.put("delay_ms", 0).encode())
                        .status())
                .isEqualTo(200);
        assertThat(receive("running").getMap())
                .containsEntry("value", "released")
                .containsEntry("delivery_count", 2);
    }

    private static JsonObject receive(String queue) {
        return Await.until(
                        "a job arrives",
                        Await.PATIENCE,
                        () -> http.post(path(queue) + "/receive?wait_ms=500", "")
                                .json()
                                .getJsonArray("records", new JsonArray()),
                        records -> !records.isEmpty())
                .getJsonObject(0);
    }

    private static void configure(String queue, JsonObject configs) {
        String body = JsonObject.of("configs", configs).encode();
        assertThat(http.send("PATCH", "/admin/groups/" + queue + "/configs", "application/json", body)
                        .status())
                .isLessThan(300);
    }

    private static ProducerRecord<String, String> withHeader(
            ProducerRecord<String, String> record, String name, String value) {
        record.headers().add(name, value.getBytes(StandardCharsets.UTF_8));
        return record;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Each test checks the jobs that arrive.
    private static void send(KafkaProducer<String, String> producer, ProducerRecord<String, String> record) {
        producer.send(record);
    }

    private static void post(String queue, String query, String value) {
        assertThat(http.send("POST", "/api/v1/topics/" + queue + "/records" + query, "text/plain", value)
                        .status())
                .isEqualTo(200);
    }

    /** Receives and accepts at least this many jobs. */
    private static List<JsonObject> work(String queue, int count) {
        List<JsonObject> jobs = new ArrayList<>();
        Await.until("the jobs arrive", () -> {
            for (Object received : http.post(path(queue) + "/receive?wait_ms=500", "")
                    .json()
                    .getJsonArray("records", new JsonArray())) {
                JsonObject job = (JsonObject) received;
                jobs.add(job);
                http.post(
                        path(queue) + "/accept",
                        JsonObject.of("receipts", List.of(job.getString("receipt")))
                                .encode());
            }
            return jobs.size() >= count;
        });
        return jobs;
    }

    private static Map<String, Object> counts(String queue) {
        return http.get(path(queue)).json().getMap();
    }

    private static String path(String queue) {
        return "/api/v1/topics/" + queue + "/queues/" + queue;
    }
}
