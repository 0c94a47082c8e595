package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue of the application API keeps its failed records, on a broker with the default DLQ configs. */
@Tag("slow")
class FailedJobsTest {
    private static HttpNode node;
    private static HttpProbe http;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        node = HttpNode.start(dir, "share.coordinator.state.topic.num.partitions", "1");
        http = node.http();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String create(String topic, String group, int records) {
        http.createTopic(topic, 1);
        http.produceNumbers(topic, 0, records);
        return "/api/v1/topics/" + topic + "/queues/" + group + "/";
    }

    private static List<JsonObject> records(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json().getJsonArray("records").stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    /** Acknowledges that many deliveries. */
    private static void fail(String queue, String action, int deliveries, JsonObject body) {
        for (int left = deliveries; left > 0; ) {
            List<JsonObject> held = records(http.post(queue + "receive?max_records=" + Math.min(500, left), ""));
            body.put(
                    "receipts",
                    held.stream().map(record -> record.getString("receipt")).toList());
            assertThat(http.post(queue + action, body.encode()).status()).isEqualTo(200);
            left -= held.size();
        }
    }

    private static List<JsonObject> awaitFailed(String queue, int count) {
        return Await.until(
                count + " records have failed",
                Await.PATIENCE,
                () -> {
                    List<JsonObject> failed = new ArrayList<>();
                    for (String from = "0:0"; from != null; ) {
                        Answer page = http.get(queue + "failed?limit=500&from=" + from);
                        failed.addAll(records(page));
                        from = page.json().getString("next");
                    }
                    return failed;
                },
                failed -> failed.size() == count);
    }

    @Test
    void keepsRecordsAtTheDeliveryLimitUntilTheyAreRedriven() {
        String queue = create("outage", "mailers", 3);
        fail(queue, "release", 15, JsonObject.of("delay_ms", 0, "reason", "timeout"));
        List<JsonObject> failed = awaitFailed(queue, 3);
        Await.untilAsserted(
                "the alert is listed",
                () -> assertThat(http.get("/admin/alerts").body())
                        .contains("3 records of group mailers", "dlq.queue.mailers"));

        Answer redriven = http.post(queue + "redrive", "{\"all\":true}");

        assertThat(failed)
                .allSatisfy(job -> assertThat(job.getMap())
                        .containsEntry("topic", "outage")
                        .containsEntry("reason", "delivery-limit")
                        .containsEntry("error", "timeout")
                        .containsEntry("delivery_count", 5));
        assertThat(redriven.json().getMap()).containsEntry("redriven", 3).containsEntry("complete", true);
        assertThat(records(http.get(queue + "failed"))).isEmpty();
        assertThat(records(http.post(queue + "receive?max_records=3", "")))
                .extracting(job -> job.getValue("value"))
                .containsExactlyInAnyOrderElementsOf(
                        failed.stream().map(job -> job.getValue("value")).toList());
        assertThat(http.get("/metrics").body())
                .contains("millrace_share_delivery_limit_records_total{group=\"mailers\"} 3");
        Await.untilAsserted(
                "the alert ends",
                () -> assertThat(http.get("/admin/alerts").body()).doesNotContain("3 records of group mailers"));
        assertThat(http.get("/topics/dlq.queue.mailers").body()).contains("dlq.redrive");
        assertThat(http.get("/admin/topics/dlq.queue.mailers")
                        .json()
                        .getJsonObject("overrides")
                        .getMap())
                .containsEntry("retention.hold.max.bytes", "9223372036854775807");
    }

    @Test
    void writesScatteredFailuresInOneRequest() {
        String queue = create("interleaved", "scatterers", 400);
        List<JsonObject> held = records(http.post(queue + "receive?max_records=400", ""));

        for (int remainder = 0; remainder < 2; remainder++) {
            List<String> receipts = new ArrayList<>();
            for (int index = remainder; index < held.size(); index += 4) {
                receipts.add(held.get(index).getString("receipt"));
            }
            String body = JsonObject.of("receipts", receipts, "reason", "error " + remainder)
                    .encode();
            assertThat(http.post(queue + "reject", body).status()).isEqualTo(200);
        }

        assertThat(awaitFailed(queue, 200))
                .extracting(job -> job.getLong("offset"), job -> job.getString("error"))
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 400)
                        .filter(offset -> offset % 4 < 2)
                        .mapToObj(offset -> tuple((long) offset, "error " + offset % 4))
                        .toList());
        assertThat(http.get("/metrics").body())
                .contains("deadletterqueuetotalproducerequests_total{group=\"scatterers\"} 2.0");
    }

    @Test
    void splitsAWriteWhoseErrorsAreLarge() {
        String queue = create("traces", "tracers", 500);

        fail(queue, "reject", 500, JsonObject.of("reason", "x".repeat(4_000)));

        assertThat(awaitFailed(queue, 500))
                .allMatch(job -> job.getString("error").length() == 4_000);
        assertThat(http.get("/metrics").body())
                .contains("deadletterqueuetotalproducerequests_total{group=\"tracers\"} 2.0");
    }

    @Test
    void aFailedWriteDoesNotUseUpTheRateLimit() {
        String queue = create("limited", "limiters", 160);
        setConfig("limiters", "errors.deadletterqueue.topic.name", "dlq.limited");
        setConfig("limiters", "share.deadletter.max.per.minute", "100");
        http.createTopic("dlq.limited", 1);
        List<String> receipts = records(http.post(queue + "receive?max_records=160", "")).stream()
                .filter(job -> job.getLong("offset") % 2 == 0)
                .map(job -> job.getString("receipt"))
                .toList();
        assertThat(http.post(
                                queue + "reject",
                                JsonObject.of("receipts", receipts).encode())
                        .status())
                .isEqualTo(200);

        String enable = JsonObject.of("configs", JsonObject.of("errors.deadletterqueue.group.enable", "true"))
                .encode();
        assertThat(http.send("PATCH", "/admin/topics/dlq.limited/configs", "application/json", enable)
                        .status())
                .isEqualTo(200);

        assertThat(awaitFailed(queue, 80)).allMatch(job -> job.getInteger("delivery_count") == 1);
    }

    @Test
    void simultaneousRedrivesCopyEachJobOnce() throws Exception {
        String queue = create("twice", "twins", 500);
        fail(queue, "reject", 500, new JsonObject());
        awaitFailed(queue, 500);
        trim("twice", 500);
        Callable<Integer> redrive =
                () -> http.post(queue + "redrive", "{\"all\":true}").json().getInteger("redriven");
        int redriven = 0;

        try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
            for (Future<Integer> each : threads.invokeAll(Collections.nCopies(3, redrive))) {
                redriven += each.get();
            }
        }

        assertThat(redriven).isEqualTo(500);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            TopicPartition source = new TopicPartition("twice", 0);
            assertThat(admin.listOffsets(Map.of(source, OffsetSpec.latest()))
                            .partitionResult(source)
                            .get()
                            .offset())
                    .isEqualTo(1_000);
        }
    }

    @Test
    void reportsUnresolvedJobsUntilTheyAreDiscarded() {
        String queue = create("refused", "refusers", 200);
        String gauge = "millrace_dlq_unresolved_records{topic=\"dlq.queue.refusers\"} ";

        fail(queue, "reject", 200, new JsonObject());

        Await.untilAsserted("the jobs are reported", () -> {
            assertThat(http.get("/metrics").body()).contains(gauge + "200.0");
            assertThat(http.get("/admin/groups/refusers/lag").json().getString("health"))
                    .isEqualTo("failing");
            assertThat(http.get("/metrics").body()).contains("consumergroup=\"refusers\",health=\"failing\"");
            assertThat(http.get("/admin/alerts").body())
                    .contains("failed_jobs", "dlq.queue.refusers has 200 unresolved records");
        });
        http.post("/admin/dead-letters/dlq.queue.refusers/discard", "{\"all\":true}");
        Await.untilAsserted("the alert is resolved", () -> {
            assertThat(http.get("/metrics").body()).contains(gauge + "0.0");
            assertThat(http.get("/admin/alerts").body()).doesNotContain("dlq.queue.refusers");
        });
    }

    @Test
    void showsAndRedrivesOnlyTheRecordsOfItsTopic() {
        String group = "a%20group:%C3%A4";
        String mine = create("mine", group, 1);
        String other = create("other", group, 1);
        fail(mine, "reject", 1, JsonObject.of("reason", "no customer"));
        fail(other, "reject", 1, new JsonObject());
        JsonObject job = awaitFailed(mine, 1).get(0);
        String foreign = awaitFailed(other, 1).get(0).getString("id");

        JsonObject result = http.post(
                        mine + "redrive",
                        JsonObject.of("ids", List.of(job.getString("id"), foreign))
                                .encode())
                .json();

        assertThat(job.getString("error")).isEqualTo("no customer");
        assertThat(result.getInteger("redriven")).isOne();
        assertThat(result.getJsonArray("failures")).singleElement().asString().startsWith(foreign);
        assertThat(records(http.get(other + "failed"))).hasSize(1);
        assertThat(http.post(mine + "redrive", "{}").status()).isEqualTo(422);
        assertThat(http.post(mine + "redrive", "{\"ids\":[\"7\"]}").status()).isEqualTo(422);
    }

    @Test
    void doesNotRedeliverRejectedRecordsBeyondTheFloodLimit() {
        String queue = create("flood", "flood", 1_600);

        fail(queue, "reject", 1_600, new JsonObject());

        awaitFailed(queue, 1_600);
        assertThat(http.post(queue + "redrive", "{\"all\":true}").json().getInteger("redriven"))
                .isEqualTo(1_600);
    }

    @Test
    void aQueueThatOptedOutDropsRecordsWithAnAlert() {
        String queue = create("lossy", "lossy", 1);
        http.send(
                "PATCH",
                "/admin/groups/lossy/configs",
                "application/json",
                "{\"configs\":{\"errors.deadletterqueue.topic.name\":\"\"}}");

        fail(queue, "release", 5, JsonObject.of("delay_ms", 0));

        assertThat(http.get(queue + "failed").status()).isEqualTo(409);
        Await.untilAsserted(
                "the alert is listed",
                () -> assertThat(http.get("/admin/alerts").body()).contains("1 record of group lossy", "are dropped"));
    }

    @Test
    void queuesTakeTurnsWithALargeRecordAndCanFailIt() throws Exception {
        http.post(
                "/admin/topics",
                "{\"topic_name\":\"large\",\"partitions_count\":1,\"configs\":{\"max.message.bytes\":\"10000000\"}}");
        String value = "x".repeat(9_000_000);
        try (var producer = Clients.producer(node.bootstrap(), Map.of("max.request.size", 10_000_000))) {
            producer.send(new ProducerRecord<>("large", value)).get();
        }
        List<String> queues = Stream.of("a", "b", "c")
                .map(name -> "/api/v1/topics/large/queues/large-" + name + "/")
                .toList();

        List<JsonObject> jobs = queues.parallelStream()
                .map(queue ->
                        records(http.post(queue + "receive?wait_ms=60000", "")).get(0))
                .toList();

        for (int index = 0; index < jobs.size(); index++) {
            assertThat(jobs.get(index).getString("value").length()).isEqualTo(value.length());
            assertThat(jobs.get(index).getInteger("delivery_count")).isOne();
            http.post(
                    queues.get(index) + "reject",
                    JsonObject.of("receipts", List.of(jobs.get(index).getString("receipt")))
                            .encode());
        }
        queues.forEach(queue ->
                assertThat(awaitFailed(queue, 1).get(0).getString("error")).contains("too large"));
    }

    @Test
    void theDecompressedSizeDecidesWhetherAFailedRecordIsListedWithItsContent() throws Exception {
        http.createTopic("packed", 1);
        try (var producer = Clients.producer(
                node.bootstrap(), Map.of("max.request.size", 10_000_000, "compression.type", "gzip"))) {
            for (int size : List.of(10, 9_000_000, 5_000_000)) {
                producer.send(new ProducerRecord<>("packed", "x".repeat(size))).get();
            }
        }

        Stream.of("a", "b", "c").parallel().forEach(name -> {
            String queue = "/api/v1/topics/packed/queues/packed-" + name + "/";
            fail(queue, "reject", 3, new JsonObject());
            List<JsonObject> failed = new ArrayList<>(awaitFailed(queue, 3));
            failed.sort(Comparator.comparing(job -> job.getLong("offset")));

            assertThat(failed)
                    .extracting(job -> job.getValue("value") == null
                            ? -1
                            : job.getString("value").length())
                    .containsExactly(10, -1, 5_000_000);
            assertThat(failed)
                    .extracting(job -> job.getInteger("delivery_count"))
                    .containsOnly(1);
            assertThat(failed.get(1).getString("error")).contains("too large to list (9000000 bytes)");
            assertThat(http.post(queue + "redrive", "{\"all\":true}").json().getMap())
                    .containsEntry("redriven", 3)
                    .containsEntry("complete", true);
        });
    }

    @Test
    void aRedriveOfSeveralPagesDeliversEachJobOnce() {
        int jobs = 3_000;
        http.createTopic("paged", 1);
        String queue = "/api/v1/topics/paged/queues/paged/";
        try (var producer = Clients.producer(node.bootstrap(), Map.of())) {
            for (int index = 0; index < jobs; index++) {
                var _ = producer.send(new ProducerRecord<>("paged", "x".repeat(3_000)));
            }
        }
        fail(queue, "reject", jobs, new JsonObject());

        assertThat(http.post(queue + "redrive", "{\"all\":true}").json().getMap())
                .containsEntry("redriven", jobs)
                .containsEntry("complete", true);

        List<Integer> offsets = new ArrayList<>();
        while (offsets.size() < jobs) {
            List<JsonObject> held = records(http.post(queue + "receive?max_records=500&wait_ms=30000", ""));
            assertThat(held).isNotEmpty();
            held.forEach(job -> offsets.add(job.getInteger("offset")));
            List<String> receipts =
                    held.stream().map(job -> job.getString("receipt")).toList();
            http.post(queue + "accept", JsonObject.of("receipts", receipts).encode());
        }
        assertThat(offsets)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, jobs).boxed().toList());
        assertThat(records(http.get(queue + "failed"))).isEmpty();
    }

    /** Each of these jobs needs a range of its own in the ledger, which has room for 5,000. */
    @Test
    void aRedriveOfMoreScatteredJobsThanTheLedgerHoldsRedrivesTheFirstOnes() {
        int jobs = 5_100;
        String queue = create("scattered", "scattered", jobs);
        fail(queue, "reject", jobs, new JsonObject());
        try (var consumer = Clients.consumer(node.bootstrap(), Map.of("auto.offset.reset", "earliest"));
                var producer = Clients.producer(node.bootstrap(), Map.of())) {
            http.post(
                    "/admin/topics",
                    "{\"topic_name\":\"dlq.both\",\"partitions_count\":1,"
                            + "\"configs\":{\"errors.deadletterqueue.group.enable\":\"true\"}}");
            consumer.assign(List.of(new TopicPartition("dlq.queue.scattered", 0)));
            for (var record : ClientSession.poll(consumer, jobs)) {
                for (String group : List.of("scattered", "other")) {
                    var copy = new ProducerRecord<>("dlq.both", 0, record.key(), record.value(), record.headers());
                    copy.headers()
                            .remove("__dlq.errors.group")
                            .add("__dlq.errors.group", group.getBytes(StandardCharsets.UTF_8));
                    var _ = producer.send(copy);
                }
            }
        }
        setConfig("scattered", "errors.deadletterqueue.topic.name", "dlq.both");

        JsonObject result = http.post(queue + "redrive", "{\"all\":true}").json();

        assertThat(result.getInteger("redriven")).as(result.encode()).isBetween(1, jobs - 1);
        assertThat(result.getJsonArray("failures").encode()).contains("too many unresolved DLQ records");
    }

    @Test
    void theJobsOfACompressedBatchKeepTheirHeaders() {
        http.createTopic("headed", 1);
        String queue = "/api/v1/topics/headed/queues/headed/";
        try (var producer =
                Clients.producer(node.bootstrap(), Map.of("linger.ms", 60_000, "compression.type", "gzip"))) {
            for (int index = 0; index < 20; index++) {
                ProducerRecord<String, String> record = new ProducerRecord<>("headed", "x".repeat(500));
                record.headers().add("n", Integer.toString(index).getBytes(StandardCharsets.UTF_8));
                var _ = producer.send(record);
            }
        }

        fail(queue, "reject", 20, new JsonObject());

        assertThat(awaitFailed(queue, 20))
                .allSatisfy(job -> assertThat(job.getJsonObject("headers").getString("n"))
                        .isEqualTo(job.getLong("offset").toString()));
    }

    @Test
    void aConsumerThatRejectsAndLeavesFailsEachRecordOnce() {
        for (int round = 0; round < 3; round++) {
            String name = "leaving" + round;
            String queue = create(name, name, 1);
            http.send(
                    "PATCH",
                    "/admin/groups/" + name + "/configs",
                    "application/json",
                    "{\"configs\":{\"share.auto.offset.reset\":\"earliest\","
                            + "\"errors.deadletterqueue.topic.name\":\"dlq." + name + "\"}}");
            http.post(
                    "/admin/topics",
                    "{\"topic_name\":\"dlq." + name + "\",\"partitions_count\":1,"
                            + "\"configs\":{\"errors.deadletterqueue.group.enable\":\"true\"}}");
            try (var consumer = Clients.shareConsumer(
                    node.bootstrap(), Map.of("group.id", name, "share.acknowledgement.mode", "explicit"))) {
                consumer.subscribe(List.of(name));
                Await.until(
                                "the record is delivered",
                                Await.PATIENCE,
                                () -> consumer.poll(Duration.ofMillis(100)),
                                polled -> !polled.isEmpty())
                        .forEach(record -> consumer.acknowledge(record, AcknowledgeType.REJECT));
            }
            // Unlike the routes of the queue, this one does not keep the group loaded.
            Await.untilAsserted(
                    "the DLQ has the record",
                    () -> assertThat(records(http.get("/admin/dead-letters/dlq." + name + "/records")))
                            .isNotEmpty());

            assertThat(records(http.get(queue + "failed"))).hasSize(1);
        }
    }

    @Test
    void aRejectedRecordIsListedAndRedrivenAtOnce() {
        String listed = create("listed", "listed", 1);
        String redriven = create("redriven", "redriven", 1);

        fail(listed, "reject", 1, new JsonObject());
        assertThat(records(http.get(listed + "failed"))).hasSize(1);
        fail(redriven, "reject", 1, new JsonObject());
        assertThat(http.post(redriven + "redrive", "{\"all\":true}").json().getMap())
                .containsEntry("redriven", 1)
                .containsEntry("complete", true);
    }

    @Test
    void aRedriveIsIncompleteWhileRecordsWaitForTheDlq() {
        String queue = create("stuck", "stuck", 1);
        http.send(
                "PATCH",
                "/admin/groups/stuck/configs",
                "application/json",
                "{\"configs\":{\"errors.deadletterqueue.topic.name\":\"dlq.missing\"}}");
        fail(queue, "reject", 1, new JsonObject());

        JsonObject result = http.post(queue + "redrive", "{\"all\":true}").json();

        assertThat(result.getBoolean("complete")).isFalse();
        assertThat(result.getJsonArray("failures")).singleElement().asString().contains("stuck-0", "DLQ");
    }

    @Test
    void theCommandsReportJobsThatWaitForTheDlq() {
        String queue = create("waiting", "waiting", 1);
        setConfig("waiting", "errors.deadletterqueue.topic.name", "dlq.absent");
        fail(queue, "reject", 1, new JsonObject());
        CapturedConsole redrive = new CapturedConsole("");
        CapturedConsole failed = new CapturedConsole("");
        String address = http.uri().toString();

        int exitCode = redrive.runner().run("queue", "redrive", "waiting", "--all", "--yes", "--http", address);
        failed.runner().run("queue", "failed", "waiting", "--http", address);

        assertThat(exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(redrive.err()).contains("waiting-0", "DLQ", "Repeat");
        assertThat(failed.err()).contains("waiting-0", "DLQ");
        assertThat(failed.out()).isEmpty();
    }

    @Test
    void aPendingDlqWriteResumesAfterARestartWithoutARequestOfItsGroup(@TempDir Path dir) throws Exception {
        String queue = "/api/v1/topics/jobs/queues/workers/";
        try (HttpNode before = HttpNode.start(dir, "share.coordinator.state.topic.num.partitions", "1")) {
            HttpProbe probe = before.http();
            probe.createTopic("jobs", 1);
            probe.produceNumbers("jobs", 0, 1);
            probe.send(
                    "PATCH",
                    "/admin/groups/workers/configs",
                    "application/json",
                    "{\"configs\":{\"errors.deadletterqueue.topic.name\":\"dlq.late\"}}");
            String receipt = records(probe.post(queue + "receive", "")).get(0).getString("receipt");
            probe.post(
                    queue + "reject",
                    JsonObject.of("receipts", List.of(receipt)).encode());
        }

        try (HttpNode after = HttpNode.start(dir, "share.coordinator.state.topic.num.partitions", "1")) {
            after.http()
                    .post(
                            "/admin/topics",
                            "{\"topic_name\":\"dlq.late\",\"partitions_count\":1,"
                                    + "\"configs\":{\"errors.deadletterqueue.group.enable\":\"true\"}}");

            Await.untilAsserted(
                    "the DLQ has the record",
                    () -> assertThat(records(after.http().get("/admin/dead-letters/dlq.late/records")))
                            .hasSize(1));
        }
    }

    @Test
    void theGroupOfAKafkaClientGetsOnlyTheDlq() {
        String queue = create("earlier", "earlier", 1);
        try (var consumer = Clients.shareConsumer(node.bootstrap(), Map.of("group.id", "earlier"))) {
            consumer.subscribe(List.of("earlier"));
            Await.until(
                    "the group exists",
                    () -> consumer.poll(Duration.ofMillis(100)).isEmpty()
                            && http.get("/admin/groups/earlier/watch").status() == 200);
        }

        records(http.post(queue + "receive?wait_ms=0", ""));

        assertThat(configs("earlier"))
                .containsEntry("errors.deadletterqueue.topic.name", "dlq.queue.earlier")
                .containsEntry("share.isolation.level", "read_uncommitted")
                .containsEntry("share.retry.backoff.ms", "0");
    }

    @Test
    void aNewQueueGetsTheDefaultsThatAreNotSet() {
        String queue = create("preset", "preset", 1);
        setConfig("preset", "share.retry.backoff.ms", "7");

        records(http.post(queue + "receive?wait_ms=0", ""));

        assertThat(configs("preset"))
                .containsEntry("errors.deadletterqueue.topic.name", "dlq.queue.preset")
                .containsEntry("share.isolation.level", "read_committed")
                .containsEntry("share.retry.backoff.ms", "7");
    }

    @Test
    void leavesAnExistingGroupWithoutADlq() {
        String queue = create("existing", "existing", 1);
        records(http.post(queue + "receive?wait_ms=0", ""));
        setConfig("existing", "errors.deadletterqueue.topic.name", null);

        records(http.post(create("existing-too", "existing", 1) + "receive?wait_ms=0", ""));

        assertThat(http.get(queue + "failed").body()).contains("no DLQ");
    }

    @Test
    void showsTheLastReasonIfTheLastAttemptGivesNone() {
        String queue = create("reasons", "reasons", 1);
        fail(queue, "release", 3, JsonObject.of("delay_ms", 0, "reason", "first"));
        fail(queue, "release", 1, JsonObject.of("delay_ms", 0, "reason", "last"));
        fail(queue, "release", 1, new JsonObject());

        assertThat(awaitFailed(queue, 1).get(0).getString("error")).isEqualTo("last");
    }

    @Test
    void aRedrivenJobKeepsItsContentWhenItsOriginalIsDeleted() throws Exception {
        String queue = create("trimmed", "trimmed", 2);
        fail(queue, "reject", 1, new JsonObject());
        Object content = awaitFailed(queue, 1).get(0).getValue("value");
        assertThat(http.post(queue + "redrive", "{\"all\":true}").json().getInteger("redriven"))
                .isEqualTo(1);

        trim("trimmed", 2);

        assertThat(awaitFailed(queue, 2))
                .extracting(job -> job.getValue("reason"), job -> job.getValue("value"))
                .containsExactly(tuple("expired", content), tuple("expired", null));
        JsonObject plan = http.post("/admin/dead-letters/dlq.queue.trimmed/redrive?dry_run=true", "{\"all\":true}")
                .json();
        assertThat(plan.getJsonArray("in_place")).isEmpty();
        assertThat(plan.getJsonArray("copies").getJsonObject(0).getInteger("records"))
                .isEqualTo(1);
        assertThat(plan.getJsonArray("failures")).hasSize(1);
    }

    @Test
    void listsManyDeletedJobsAsOneRecord() throws Exception {
        String queue = create("backlog", "backlog", 1_500);
        fail(queue, "accept", 1, new JsonObject());

        trim("backlog", 1_500);

        assertThat(awaitFailed(queue, 1).get(0).getString("error")).contains("1499 of the jobs from offset 1 to 1499");
        assertThat(http.get(queue.substring(0, queue.length() - 1)).json().getInteger("failed"))
                .isEqualTo(1_499);
    }

    @Test
    void redriveAndDiscardLeaveTheJobsThatFailAfterTheirPlans() {
        String queue = create("bounded", "bounded", 7);
        String dlq = "/admin/dead-letters/dlq.queue.bounded/";
        fail(queue, "reject", 5, new JsonObject());
        awaitFailed(queue, 5);
        JsonObject redrive = http.post(dlq + "redrive?dry_run=true", "{\"all\":true,\"max\":2}")
                .json();
        JsonObject discard =
                http.post(dlq + "discard?dry_run=true", "{\"all\":true}").json();
        fail(queue, "reject", 2, new JsonObject());
        awaitFailed(queue, 7);

        confirm(dlq + "redrive", redrive);
        Await.until(
                "the redrive ends",
                () -> http.get(dlq + "redrive").json().getString("state").equals("done"));
        JsonObject discarded = confirm(dlq + "discard", discard);

        assertThat(redrive.getBoolean("counted_all")).isTrue();
        assertThat(http.get(dlq + "redrive").json().getInteger("redriven"))
                .isEqualTo(redrive.getInteger("records"))
                .isEqualTo(2);
        assertThat(discarded.getInteger("records")).isEqualTo(3);
        assertThat(awaitFailed(queue, 2))
                .extracting(job -> job.getLong("offset"))
                .containsExactly(5L, 6L);
    }

    @Test
    void aRedriveMakesNoMoreCopiesThanItsPlanShows() throws Exception {
        String queue = create("capped", "capped", 3);
        String redrive = "/admin/dead-letters/dlq.queue.capped/redrive";
        fail(queue, "reject", 3, new JsonObject());
        awaitFailed(queue, 3);
        trim("capped", 1);
        JsonObject plan = http.post(redrive + "?dry_run=true", "{\"all\":true}").json();
        trim("capped", 3);

        Answer answer = http.post(
                redrive + "?plan_id=" + plan.getString("plan_id"),
                JsonObject.of("all", true, "end_offsets", plan.getJsonArray("end_offsets"))
                        .encode());

        assertThat(plan.getJsonArray("copies").getJsonObject(0).getInteger("records"))
                .isOne();
        assertThat(answer.status()).as(answer.body()).isEqualTo(422);
        assertThat(awaitFailed(queue, 3)).hasSize(3);
    }

    @Test
    void aDeletionAsksAgainForTheJobsAfterItsPlan() {
        http.send("PUT", "/admin/queues/filling", "application/json", "{\"partitions\":1}");
        String[] command = ("queue delete filling --http " + http.uri()).split(" ");
        CapturedConsole once = CapturedConsole.confirmingAfter(() -> http.produceNumbers("filling", 0, 2));
        CapturedConsole busy = CapturedConsole.confirmingEachAfter(2, () -> http.produceNumbers("filling", 0, 2));

        assertThat(once.runner().run(command)).as(once.err()).isEqualTo(1);
        assertThat(busy.runner().run(command)).as(busy.err()).isZero();

        assertThat(once.err()).contains("This is the current plan", "2 unfinished jobs");
        assertThat(http.get("/admin/topics/filling").status()).isEqualTo(404);
    }

    @Test
    void aPlanDoesNotCoverAShareGroupThatIsCreatedAgain() throws Exception {
        String group = "/admin/groups/successor";
        http.createTopic("successor", 1);
        http.produceNumbers("successor", 0, 2);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            TopicPartition partition = new TopicPartition("successor", 0);
            admin.alterShareGroupOffsets("successor", Map.of(partition, 1L))
                    .all()
                    .get();
            String planId = http.delete(group + "?dry_run=true").json().getString("plan_id");
            assertThat(http.delete(group + "?plan_id=" + planId).status()).isEqualTo(200);
            admin.alterShareGroupOffsets("successor", Map.of(partition, 2L))
                    .all()
                    .get();

            assertThat(http.delete(group + "?plan_id=" + planId).status()).isEqualTo(422);
        }
    }

    private static JsonObject confirm(String path, JsonObject plan) {
        Answer answer = http.post(
                path + "?plan_id=" + plan.getString("plan_id"),
                JsonObject.of("all", true, "end_offsets", plan.getJsonArray("end_offsets"))
                        .encode());
        assertThat(answer.status()).as(answer.body()).isBetween(200, 202);
        return answer.json();
    }

    @Test
    void aJobIsCopiedOnlyIfItsPlanShowsThat() {
        String queue = create("copied", "copied", 1);
        fail(queue, "reject", 1, new JsonObject());
        awaitFailed(queue, 1);
        String command = "queue redrive copied --all --http " + http.uri();
        CapturedConsole inPlace = CapturedConsole.confirmingAfter(() -> http.post("/admin/topics/copied/empty", ""));
        CapturedConsole copying = new CapturedConsole("yes\n");

        assertThat(inPlace.runner().run(command.split(" "))).isEqualTo(1);
        Answer ofDlq = http.post(
                "/admin/dead-letters/dlq.queue.copied/redrive",
                "{\"records\":[{\"partition\":0,\"offset\":0}],\"in_place_only\":true}");
        assertThat(copying.runner().run(command.split(" "))).as(copying.err()).isZero();

        assertThat(inPlace.err()).contains("only be redriven as a copy").doesNotContain("every group");
        assertThat(ofDlq.body()).contains("only be redriven as a copy");
        assertThat(copying.err()).contains("every group");
        assertThat(records(http.post(queue + "receive", "")))
                .extracting(job -> job.getLong("offset"))
                .containsExactly(1L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "redrive --all"})
    void aConfirmedCommandSparesAQueueThatIsCreatedAgain(String command) {
        String name = "again-" + command.length();
        String queue = "/api/v1/topics/" + name + "/queues/" + name + "/";
        Runnable createWithFailedJob = () -> {
            assertThat(http.send("PUT", "/admin/queues/" + name, "application/json", "{\"partitions\":1}")
                            .status())
                    .isEqualTo(200);
            http.produceNumbers(name, 0, 1);
            fail(queue, "reject", 1, new JsonObject());
            awaitFailed(queue, 1);
        };
        createWithFailedJob.run();
        CapturedConsole console = CapturedConsole.confirmingAfter(() -> {
            assertThat(http.delete("/admin/queues/" + name).status()).isEqualTo(200);
            createWithFailedJob.run();
        });

        int exitCode = console.runner().run(("queue " + command + " " + name + " --http " + http.uri()).split(" "));

        assertThat(exitCode).isEqualTo(1);
        assertThat(console.err()).contains("created again");
        assertThat(awaitFailed(queue, 1)).hasSize(1);
    }

    private static void trim(String topic, long offset) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                    .all()
                    .get();
        }
    }

    private static void setConfig(String group, String key, @Nullable String value) {
        String body = JsonObject.of("configs", new JsonObject().put(key, value)).encode();
        assertThat(http.send("PATCH", "/admin/groups/" + group + "/configs", "application/json", body)
                        .status())
                .isEqualTo(200);
    }

    private static Map<String, String> configs(String group) {
        return http.get("/admin/groups/" + group + "/configs").json().getJsonArray("configs").stream()
                .map(JsonObject.class::cast)
                .collect(Collectors.toMap(config -> config.getString("name"), config -> config.getString("value")));
    }

    @Test
    void aRejectedGroupIdLeavesNoConfig() {
        Answer answer = http.post(create("blank", "%20", 1) + "receive", "");

        assertThat(answer.status()).isEqualTo(422);
        assertThat(http.get("/admin/groups/%20/configs").body()).doesNotContain("dlq.queue.");
    }
}
