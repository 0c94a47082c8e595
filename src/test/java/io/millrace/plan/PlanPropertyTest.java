package io.millrace.plan;

import static io.millrace.plan.RandomTopics.HOUR_MS;
import static io.millrace.plan.RandomTopics.PARTITIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the plans that count records with what Kafka's consumer reads before and after the action, on three brokers.
 * Between a plan and its confirmation, it also adds records and creates objects again.
 */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class PlanPropertyTest {
    private final ThreeHttpNodes nodes;
    private final HttpProbe http;
    private final RandomTopics topics;
    private Random random = new Random(0);
    private String topic = "";

    PlanPropertyTest(@TempDir Path dir) throws Exception {
        nodes = new ThreeHttpNodes(
                dir,
                "log.retention.check.interval.ms",
                "100",
                "log.retention.reader.grace.ms",
                "0",
                "log.cleaner.backoff.ms",
                "50");
        http = nodes.http(0);
        topics = new RandomTopics(nodes);
    }

    @BeforeEach
    void createTopic(TestInfo test, RepetitionInfo repetition) {
        String name = test.getTestMethod().orElseThrow().getName();
        random = Seeds.random(name, repetition.getCurrentRepetition());
        topic = name + repetition.getCurrentRepetition();
        topics.create(topic, random);
    }

    @AfterAll
    void stop() {
        topics.close();
        nodes.close();
    }

    @RepeatedTest(2)
    void deleteAndRestore() {
        int records = topics.committed(topic).size();
        List<String> views = InstalledFeatures.contains("views") ? List.of(createView()) : List.of();
        String name = random.nextBoolean() ? topic : topic + "-back";
        String restore = "/admin/deleted-topics/" + topic + "/restore?as=" + name;

        JsonObject deletion = ok(http.delete("/admin/topics/" + topic + "?dry_run=true"));
        delete();
        JsonObject plan = ok(http.post(restore + "&dry_run=true", "{}"));
        JsonObject restored = ok(http.post(restore, "{}"));

        assertThat(deletion.getJsonObject("use").getLong("records")).isEqualTo(records);
        assertThat(plan.getLong("records")).isEqualTo(records);
        assertThat(topics.committed(name)).hasSize(records);
        assertThat(plan.put("dry_run", false)).isEqualTo(restored);
        assertThat(ok(http.get("/admin/topics/" + name)).getString("id")).isEqualTo(plan.getString("id"));
        for (String view : views) {
            assertThat(deletion.getJsonArray("dependents").encode()).contains("restored with the topic");
            assertThat(plan.getJsonArray("views")).containsExactly(view);
            assertThat(topics.committed(view))
                    .hasSize(records)
                    .noneMatch(one -> one.value().contains("secret"));
        }
    }

    @RepeatedTest(2)
    void purge(RepetitionInfo repetition) {
        int records = topics.committed(topic).size();
        delete();
        boolean recreated = repetition.getCurrentRepetition() == 1;
        if (recreated) {
            nodes.createTopic(topic, 1, 3);
        }
        String purge = recreated ? "/admin/topics/" + topic + "?purge=true&" : "/admin/deleted-topics/" + topic + "?";

        JsonObject plan = ok(http.delete(purge + "dry_run=true"));
        ok(http.delete(purge + "dry_run=false"));

        assertThat(plan.getJsonArray(recreated ? "purged_topics" : "topics"))
                .extracting(erased -> ((JsonObject) erased).getInteger("records"))
                .containsExactly(records);
        assertThat(http.get("/admin/deleted-topics").body()).doesNotContain(topic);
    }

    @RepeatedTest(2)
    void deleteDuringTransaction(RepetitionInfo repetition) throws Exception {
        int records = topics.committed(topic).size();
        String path = "/admin/topics/" + topic + "?purge=" + (repetition.getCurrentRepetition() == 1);
        try (var producer = topics.transactionalProducer("open-" + topic)) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "key", "{}")).get();

            JsonObject plan = ok(http.delete(path + "&dry_run=true"));
            ok(http.delete(path));

            String warnings = plan.getJsonArray("warnings", new JsonArray()).encode();
            assertThat(warnings).contains("open-" + topic);
            assertThat(catchThrowable(producer::commitTransaction) != null)
                    .as(warnings)
                    .isEqualTo(warnings.contains("will be aborted"));
            assertThat(plan.getJsonObject("use").getLong("records")).isEqualTo(records);
        }
    }

    @RepeatedTest(2)
    void empty(RepetitionInfo repetition) {
        if (repetition.getCurrentRepetition() == 2) {
            topics.configure(topic, JsonObject.of("cleanup.policy", "compact", "min.compaction.lag.ms", "1000d"));
            Await.until(
                    "the brokers refuse",
                    () -> ok(http.post("/admin/topics/" + topic + "/empty?dry_run=true", ""))
                            .getLong("records")
                            .equals(0L));
        }
        int before = topics.committed(topic).size();

        JsonObject plan = ok(http.post("/admin/topics/" + topic + "/empty?dry_run=true", ""));
        JsonObject done = ok(http.post("/admin/topics/" + topic + "/empty", ""));

        assertThat(plan.getLong("records"))
                .isEqualTo(done.getLong("records"))
                .isEqualTo(before - topics.committed(topic).size());
    }

    @RepeatedTest(3)
    void lowerRetentionTime() {
        long limitMs = (1 + random.nextInt(RandomTopics.MAX_AGE_HOURS - 10)) * HOUR_MS;
        long cutoffMs = System.currentTimeMillis() - limitMs;
        Map<Integer, Long> firstYoung = new HashMap<>();
        topics.read(topic, "read_uncommitted").stream()
                .filter(record -> record.timestamp() >= cutoffMs)
                .forEach(record -> firstYoung.putIfAbsent(record.partition(), record.offset()));
        List<ConsumerRecord<String, String>> before = topics.committed(topic);
        long expired = before.stream()
                .filter(record -> record.offset() < firstYoung.getOrDefault(record.partition(), Long.MAX_VALUE))
                .count();

        long planned = lowerRetention(JsonObject.of("retention.ms", Long.toString(limitMs)), before.size());

        assertThat(planned).isEqualTo(expired);
    }

    @RepeatedTest(2)
    void lowerRetentionSize() {
        int before = topics.committed(topic).size();

        long planned = lowerRetention(JsonObject.of("retention.bytes", "" + random.nextInt(100, 600)), before);

        assertThat(planned).isPositive();
    }

    /** Returns the number of records that the plan names, once exactly these have been deleted. */
    private long lowerRetention(JsonObject configs, int before) {
        String body = JsonObject.of("configs", configs).encode();
        JsonObject plan =
                ok(http.send("PATCH", "/admin/topics/" + topic + "/configs?dry_run=true", "application/json", body));
        long planned = plan.getJsonArray("losses").stream()
                .mapToLong(loss -> ((JsonObject) loss).getLong("records"))
                .sum();
        topics.configure(topic, configs);
        Await.untilAsserted(
                "the outcome of " + plan,
                () -> assertThat(topics.committed(topic)).hasSize(before - (int) planned));
        return planned;
    }

    @RepeatedTest(3)
    void reset() {
        List<ConsumerRecord<String, String>> records = topics.committed(topic);
        String path = "/admin/groups/" + topic + "/reset";
        long[] positions = new long[PARTITIONS];
        for (int step = 0; step < 4; step++) { // The group starts without commits, and then has one for one partition.
            JsonObject body = JsonObject.of("topic", topic, "to", "offset", "offset", random.nextInt(60))
                    .put("partitions", step == 0 ? JsonArray.of(0) : new JsonArray());
            long[] before = positions.clone();

            JsonObject plan = ok(http.post(path + "?dry_run=true", body.encode()));
            JsonObject done = ok(http.post(path, body.encode()));

            ok(http.get("/admin/groups/" + topic + "/lag")).getJsonArray("partitions").stream()
                    .map(JsonObject.class::cast)
                    .forEach(lag -> positions[lag.getInteger("partition")] = lag.getLong("committed_offset"));
            assertThat(plan.getLong("skipped_records")).isEqualTo(between(records, before, positions));
            assertThat(plan.getLong("repeated_records")).isEqualTo(between(records, positions, before));
            assertThat(plan.put("dry_run", false)).isEqualTo(done);
        }
    }

    private static long between(List<ConsumerRecord<String, String>> records, long[] from, long[] to) {
        return records.stream()
                .filter(one -> one.offset() >= from[one.partition()] && one.offset() < to[one.partition()])
                .count();
    }

    @RepeatedTest(2)
    void addPartitions(RepetitionInfo repetition) {
        boolean compacted = repetition.getCurrentRepetition() == 1;
        topics.configure(topic, JsonObject.of("cleanup.policy", compacted ? "compact" : "delete"));

        JsonObject plan = ok(http.post("/admin/topics/" + topic + "/partitions?dry_run=true", "{\"count\":5}"));

        assertThat(plan.encode().contains("tombstone")).as(plan.encode()).isEqualTo(compacted);
    }

    @RepeatedTest(2)
    void lowerReplicas(RepetitionInfo repetition) {
        int minIsr = repetition.getCurrentRepetition();
        topics.configure(topic, JsonObject.of("min.insync.replicas", "" + minIsr));
        JsonArray replicas = new JsonArray(IntStream.rangeClosed(1, 2).boxed().toList());
        String body = JsonObject.of(
                        "partitions", JsonArray.of(JsonObject.of("topic", topic, "partition", 0, "replicas", replicas)))
                .encode();

        JsonObject plan = ok(http.post("/admin/reassignments?dry_run=true", body));
        ok(http.post("/admin/reassignments", body));

        assertThat(plan.encode().contains("min.insync.replicas"))
                .as(plan.encode())
                .isEqualTo(minIsr == 2);
        Await.until(
                "the replicas are those of the plan",
                () -> ok(http.get("/admin/topics/" + topic))
                        .getJsonArray("partitions")
                        .getJsonObject(0)
                        .getJsonArray("replicas")
                        .equals(replicas));
    }

    @RepeatedTest(2)
    void trimKeepsTheRecordsAfterItsPlan() {
        int planned = topics.committed(topic).size();
        int[] added = {0};
        CapturedConsole console = CapturedConsole.confirmingAfter(() -> {
            topics.append(topic, random);
            added[0] = topics.committed(topic).size() - planned;
        });

        int exitCode = run(console, "topic trim $topic $http --before end");

        assertThat(exitCode).as(console.err()).isZero();
        assertThat(console.err()).contains("deletes " + planned + " records");
        assertThat(console.out()).contains("Deleted " + planned + " records");
        assertThat(topics.committed(topic))
                .hasSize(added[0])
                .isNotEmpty()
                .allMatch(one -> one.key().equals("late"));
    }

    @RepeatedTest(1)
    void deletionAsksAgainForTheRecordsAfterItsPlan() {
        for (String options : List.of("--purge $http", "$http", "--http 127.0.0.1:" + FreePorts.next())) {
            CapturedConsole once = CapturedConsole.confirmingAfter(() -> topics.append(topic, random));

            assertThat(run(once, "topic delete $topic $kafka " + options))
                    .as(once.err())
                    .isEqualTo(1);

            assertThat(once.err()).contains("This is the current plan");
            assertThat(http.get("/admin/topics/" + topic).status()).isEqualTo(200);
        }
        CapturedConsole busy = CapturedConsole.confirmingEachAfter(2, () -> topics.append(topic, random));

        assertThat(run(busy, "topic delete $topic --purge $kafka $http"))
                .as(busy.err())
                .isZero();

        assertThat(http.get("/admin/topics/" + topic).status()).isEqualTo(404);
    }

    @RepeatedTest(1)
    void commandsSpareATopicThatIsCreatedAgain() {
        for (String command : List.of(
                "topic delete $topic $kafka",
                "topic delete $topic $kafka --http 127.0.0.1:" + FreePorts.next(),
                "topic delete $topic --purge $kafka $http",
                "topic trim $topic --before end $http",
                "topic alter $topic -c retention.ms=1h $kafka $http",
                "config set --topic $topic retention.bytes=1 $kafka",
                "partition reassign $topic --replicas 1 $kafka")) {
            assertRefusedAfter(this::createAgain, command, this::state);
        }
    }

    @RepeatedTest(1)
    void routesSpareATopicThatIsCreatedAgain() {
        String path = "/admin/topics/" + topic;
        Plans plans = new Plans(http);
        Map<String, String> bodies = Map.of(
                "DELETE " + path,
                "",
                "POST " + path + "/empty",
                "",
                "POST /admin/elections",
                "{'partitions':[{'topic':'" + topic + "','partition':0}]}",
                "POST /admin/reassignments",
                "{'partitions':[{'topic':'" + topic + "','partition':0,'replicas':[1]}]}",
                "POST " + path + "/partitions",
                "{'count':5}",
                "PATCH " + path + "/configs",
                "{'configs':{'retention.ms':'1'}}",
                "POST /admin/groups/" + topic + "/reset",
                "{'topic':'" + topic + "','to':'latest'}");
        Map<String, String> planIds = new HashMap<>();
        bodies.forEach((request, body) ->
                planIds.put(request, new JsonObject(plans.send(request + "?dry_run=true", body)).getString("plan_id")));
        createAgain();
        Object before = state();

        bodies.forEach((request, body) -> assertThat(plans.answer(request + "?plan_id=" + planIds.get(request), body)
                        .body())
                .as(request)
                .contains("42200", "created again"));

        assertThat(state()).isEqualTo(before);
    }

    @RepeatedTest(1)
    void purgeSparesATopicThatIsDeletedAfterItsPlan() {
        delete();

        assertRefusedAfter(
                () -> {
                    nodes.createTopic(topic, PARTITIONS, 3);
                    delete();
                },
                "topic delete $topic --purge $kafka $http",
                () -> ok(http.get("/admin/deleted-topics"))
                        .getJsonArray("topics")
                        .size());
    }

    @RepeatedTest(1)
    @RequiresFeature("views")
    void deletionCoversExactlyTheViewsOfItsPlan() {
        String view = topic + "-masked";
        assertRefusedAfter(this::createView, "topic delete $topic $kafka $http", this::state);
        CapturedConsole console = new CapturedConsole("yes\n");

        assertThat(run(console, "topic delete " + view + " $topic $kafka $http"))
                .as(console.err())
                .isZero();

        assertThat(console.err()).contains("restored with the topic");
        Await.untilAsserted(
                "the view can be restored",
                () -> assertThat(http.post("/admin/deleted-topics/" + topic + "/restore?dry_run=true", "{}")
                                .json()
                                .getJsonArray("views"))
                        .containsExactly(view));
    }

    @RepeatedTest(1)
    void deletionSparesAGroupThatIsCreatedAgain() {
        String group = "/admin/groups/" + topic;
        ok(http.post(
                group + "/reset",
                JsonObject.of("topic", topic, "to", "earliest").encode()));
        String planId = ok(http.delete(group + "?dry_run=true")).getString("plan_id");

        assertRefusedAfter(
                () -> {
                    ok(http.delete(group));
                    ok(http.post(
                            group + "/reset",
                            JsonObject.of("topic", topic, "to", "latest").encode()));
                },
                "group delete $topic $kafka",
                () -> http.get(group).status());

        assertThat(http.delete(group + "?plan_id=" + planId).status()).isEqualTo(422);
    }

    @RepeatedTest(1)
    void abortSparesTheNextTransaction() {
        try (var producer = topics.transactionalProducer(topic)) {
            Runnable begin = () -> {
                producer.beginTransaction();
                var _ = producer.send(new ProducerRecord<>(topic, "key", "{}"));
                producer.flush();
            };
            begin.run();
            String abort = "/admin/transactions/" + topic + "/abort";
            String planId = ok(http.post(abort + "?dry_run=true", "")).getString("plan_id");

            assertRefusedAfter(
                    () -> {
                        producer.commitTransaction();
                        begin.run();
                    },
                    "transaction abort $topic $kafka",
                    () -> http.post(abort + "?dry_run=true", "").status());

            assertThat(http.post(abort + "?plan_id=" + planId, "").status()).isEqualTo(422);
            producer.commitTransaction();
        }
    }

    /** Asserts that a confirmed command fails, and leaves the state as an event during its prompt has left it. */
    private void assertRefusedAfter(Runnable event, String command, Supplier<Object> state) {
        List<Object> afterEvent = new ArrayList<>();
        CapturedConsole console = CapturedConsole.confirmingAfter(() -> {
            event.run();
            afterEvent.add(state.get());
        });

        assertThat(run(console, command)).as(command + ": " + console.err()).isEqualTo(1);

        assertThat(console.err()).as(command).contains("Type yes", "after the plan was");
        assertThat(afterEvent).as(command).containsExactly(state.get());
    }

    private int run(CapturedConsole console, String command) {
        return console.runner()
                .run(command.replace("$topic", topic)
                        .replace("$kafka", "-b " + nodes.bootstrap())
                        .replace("$http", "--http " + http.uri())
                        .split(" "));
    }

    private void createAgain() {
        ok(http.delete("/admin/topics/" + topic + "?purge=true"));
        nodes.createTopic(topic, PARTITIONS, 3);
        topics.append(topic, random);
    }

    private Object state() {
        JsonObject described = ok(http.get("/admin/topics/" + topic));
        return List.of(
                described.getString("id"),
                described.getJsonObject("overrides"),
                described.getInteger("replication_factor"),
                described.getJsonArray("partitions").size(),
                topics.committed(topic).size());
    }

    private String createView() {
        String view = topic + "-masked";
        JsonObject configs = JsonObject.of("view.of", topic, "view.mask", "value.card");
        ok(http.post(
                "/admin/topics",
                JsonObject.of("topic_name", view, "configs", configs).encode()));
        return view;
    }

    private void delete() {
        ok(http.delete("/admin/topics/" + topic));
        Await.until(
                "the brokers have closed the logs",
                () -> ok(http.get("/admin/deleted-topics")).getJsonArray("topics").stream()
                        .map(JsonObject.class::cast)
                        .anyMatch(one -> one.getString("name").equals(topic) && !one.containsKey("missing")));
    }

    private static JsonObject ok(HttpProbe.Answer answer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 201);
        return answer.json();
    }
}
