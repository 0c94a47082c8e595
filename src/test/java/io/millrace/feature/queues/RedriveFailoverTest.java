package io.millrace.feature.queues;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Letters are on their way back when the node dies that takes them. */
class RedriveFailoverTest {
    private static final int LETTERS = 60;
    private static final String QUEUE = "/api/v1/topics/jobs/queues/jobs";

    private static Answer post(HttpProbe node, String path, String body) {
        Answer answer = node.post(path, body);
        assertThat(answer.status()).as(answer.body()).isBetween(200, 299);
        return answer;
    }

    private static void write(ThreeHttpNodes nodes) throws Exception {
        nodes.createTopic("orders", 1, 3);
        nodes.createTopic("back", 1, 3);
        nodes.createTopic("dlq.orders", 1, 3);
        try (Admin admin = Clients.admin(nodes.bootstrap())) {
            set(admin, ConfigResource.Type.TOPIC, "dlq.orders", "errors.deadletterqueue.group.enable", "true");
            set(admin, ConfigResource.Type.GROUP, "billing", "errors.deadletterqueue.topic.name", "dlq.orders");
        }
        JsonArray records = new JsonArray();
        IntStream.range(0, LETTERS).forEach(i -> records.add(new JsonObject().put("value", "v" + i)));
        nodes.http(0)
                .postKafka(
                        "/topics/orders",
                        "text",
                        new JsonObject().put("records", records).encode());
        JsonObject all = new JsonObject()
                .put("topic", "orders")
                .put("partition", 0)
                .put(
                        "offsets",
                        new JsonArray(IntStream.range(0, LETTERS).boxed().toList()));
        Await.until(
                "every node knows the settings",
                () -> nodes.http(0)
                                .post("/admin/groups/billing/dead-letters", all.encode())
                                .status()
                        == 200);
    }

    private static void set(Admin admin, ConfigResource.Type type, String name, String key, String value)
            throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(type, name),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    @Test
    void anotherNodeGoesOnWithARedrive(@TempDir Path home) throws Exception {
        String redrive = "/admin/dead-letters/dlq.orders/redrive";
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(home, "share.coordinator.state.topic.num.partitions", "3")) {
            write(nodes);
            int planned = LETTERS - 5;
            JsonArray ends = JsonArray.of(JsonObject.of("partition", 0, "offset", planned));
            post(
                    nodes.http(0),
                    redrive,
                    JsonObject.of("all", true, "to", "topic", "topic", "back", "rate", 20, "end_offsets", ends)
                            .encode());
            Await.until(
                    "it is under way", () -> nodes.http(0).get(redrive).json().getLong("redriven") > 0);
            int coordinator = coordinator(nodes);

            nodes.stop(coordinator);

            HttpProbe other = nodes.http(coordinator); // Counted from 0: the next one.
            Await.until(
                    "another node ends it",
                    ClientSession.PATIENCE,
                    () -> "done".equals(other.get(redrive).json().getString("state")));
            Set<String> back = new HashSet<>();
            String bootstrap = "127.0.0.1:" + nodes.kafkaPorts.get(coordinator % 3);
            try (KafkaConsumer<String, String> reader = Clients.consumer(bootstrap, Map.of())) {
                TopicPartition partition = new TopicPartition("back", 0);
                reader.assign(List.of(partition));
                reader.seekToBeginning(List.of(partition));
                ClientSession.poll(reader, planned).forEach(record -> back.add(record.value()));
            }
            assertThat(back).hasSize(planned);
            assertThat(post(other, redrive + "?dry_run=true", "{\"all\":true}")
                            .json()
                            .getInteger("records"))
                    .isEqualTo(LETTERS - planned);
        }
    }

    /** The old leader has stored that records are given up, and could not write their letters. */
    @Test
    void theNextLeaderWritesTheLettersThatWereDue(@TempDir Path home) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(home, "share.coordinator.state.topic.num.partitions", "3")) {
            nodes.createTopic("jobs", 1, 3);
            String all =
                    nodes.kafkaPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
            try (Admin admin = Clients.admin(all)) {
                set(admin, ConfigResource.Type.GROUP, "workers", "share.auto.offset.reset", "earliest");
                set(admin, ConfigResource.Type.GROUP, "workers", "errors.deadletterqueue.topic.name", "dlq.jobs");
            }
            nodes.http(0).postKafka("/topics/jobs", "text", "{\"records\":[{\"value\":\"a\"},{\"value\":\"b\"}]}");
            try (KafkaShareConsumer<String, String> worker = Clients.shareConsumer(
                    all, Map.of("group.id", "workers", "share.acknowledgement.mode", "explicit"))) {
                worker.subscribe(List.of("jobs"));
                Set<String> rejected = new HashSet<>();
                Await.until("both are rejected", ClientSession.PATIENCE, () -> {
                    worker.poll(Duration.ofMillis(200)).forEach(record -> {
                        worker.acknowledge(record, AcknowledgeType.REJECT);
                        rejected.add(record.value());
                    });
                    return worker.commitSync().values().stream().allMatch(Optional::isEmpty) && rejected.size() == 2;
                });
                int leader = leader(all, "jobs");

                nodes.stop(leader);
                nodes.http(leader).createTopic("dlq.jobs", 1, 2);
                try (Admin admin = Clients.admin(all)) {
                    set(admin, ConfigResource.Type.TOPIC, "dlq.jobs", "errors.deadletterqueue.group.enable", "true");
                }

                Await.until("both are letters", ClientSession.PATIENCE, () -> {
                    assertThat(worker.poll(Duration.ofMillis(200)).isEmpty()).isTrue();
                    return open(nodes.http(leader)) == 2;
                });
            }
        }
    }

    /** Only one of the brokers resolves DLQ records, and only one leads each partition. */
    @Test
    void everyBrokerRedrivesAndDiscardsFailedJobs(@TempDir Path home) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(home, "share.coordinator.state.topic.num.partitions", "3")) {
            for (int index = 0; index < 3; index++) {
                HttpProbe http = nodes.http(index);
                String name = "jobs" + index;
                String queue = "/api/v1/topics/" + name + "/queues/" + name;
                nodes.createTopic(name, 3, 3);
                http.produceNumbers(name, 0, 9);
                assertThat(http.get(queue).json().getMap()).containsEntry("waiting", 9);
                rejectAll(http, queue, 9);

                assertThat(post(http, queue + "/redrive", "{\"all\":true}")
                                .json()
                                .getMap())
                        .containsEntry("redriven", 9);
                assertThat(post(http, queue + "/redrive", "{\"ids\":[\"0:1\"]}").body())
                        .contains("0:1 is not a failed record");
                rejectAll(http, queue, 9);
                assertThat(http.get(queue + "/failed").json().getJsonArray("records"))
                        .hasSize(9);
                post(http, "/admin/dead-letters/dlq.queue." + name + "/discard", "{\"all\":true}");

                assertThat(http.get(queue).json().getMap())
                        .containsEntry("failed", 0)
                        .containsEntry("waiting", 0);
            }
        }
    }

    @Test
    void aDiscardIsRejectedWhileTheLeaderThatCountsItsJobsIsDown(@TempDir Path home) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(
                        home, "share.coordinator.state.topic.num.partitions", "1", "default.replication.factor", "3");
                Admin admin = Clients.admin(nodes.bootstrap())) {
            admin.createTopics(List.of(new NewTopic("jobs", Map.of(0, List.of(3)))))
                    .all()
                    .get();
            HttpProbe http = nodes.http(0);
            String dlq = "/admin/dead-letters/dlq.queue.jobs";
            http.produceNumbers("jobs", 0, 2);
            rejectAll(http, "/api/v1/topics/jobs/queues/jobs", 2);
            Runnable awaitBoth = () -> Await.until(
                    "both jobs can be discarded",
                    () -> http.post(dlq + "/discard?dry_run=true", "{\"all\":true}")
                            .body()
                            .matches(".*\":2[,}].*"));
            awaitBoth.run();
            nodes.stop(3);
            awaitBoth.run();

            HttpProbe.Answer answer = http.post(dlq + "/discard", "{\"all\":true}");

            assertThat(answer.status()).as(answer.body()).isEqualTo(503);
            assertThat(answer.body()).contains("Cannot update the failed jobs of group jobs");
            awaitBoth.run();
        }
    }

    @Test
    void aRedriveIsCompleteOnlyIfNoLeaderHasLeftJobs(@TempDir Path home) throws Exception {
        try (ThreeHttpNodes nodes = withOneCoordinator(home)) {
            HttpProbe http = nodes.http(0);
            failJobsOnAnotherBroker(nodes, 2);
            String both = "{\"ids\":[\"0:0\",\"0:1\"]}";
            AtomicInteger lostReads = lose(nodes, ".http-offset", false);
            AtomicInteger lostWrites = lose(nodes, ".http-share-reopen", false);

            lostWrites.set(1);
            assertThat(post(http, QUEUE + "/redrive", both).json().getMap())
                    .containsEntry("redriven", 0)
                    .containsEntry("complete", false);

            lostReads.set(Integer.MAX_VALUE);
            assertThat(post(http, QUEUE + "/redrive", both).json().getMap())
                    .containsEntry("redriven", 0)
                    .containsEntry("complete", false);

            lostReads.set(3);
            assertThat(post(http, QUEUE + "/redrive", both).json())
                    .isEqualTo(JsonObject.of("redriven", 2, "failures", new JsonArray(), "complete", true));
            assertThat(http.get(QUEUE).json().getMap())
                    .containsEntry("failed", 0)
                    .containsEntry("waiting", 2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFailedCountFollowsTheDlqIfItsLeaderDoesNotConfirm(boolean arrives, @TempDir Path home) throws Exception {
        try (ThreeHttpNodes nodes = withOneCoordinator(home)) {
            HttpProbe http = nodes.http(0);
            failJobsOnAnotherBroker(nodes, 5);
            AtomicInteger lost = lose(nodes, ".share-dismiss", arrives);
            String dlq = "/admin/dead-letters/dlq.queue.jobs/";

            lost.set(Integer.MAX_VALUE);
            post(http, dlq + "discard", "{\"all\":true,\"max\":2}");
            post(http, dlq + "redrive", "{\"records\":[{\"partition\":0,\"offset\":2}],\"to\":\"source\"}");
            assertThat(lost.getAndSet(0)).isLessThan(Integer.MAX_VALUE - 1);

            try (Admin admin = Clients.admin(nodes.bootstrap())) {
                Await.until("the DLQ's start offset has passed them", () -> ledgerStart(admin) == 3);
            }
            assertThat(http.get(QUEUE).json().getMap()).containsEntry("failed", 2);
            assertThat(http.get(QUEUE + "/failed").json().getJsonArray("records"))
                    .hasSize(2);
        }
    }

    private static long ledgerStart(Admin admin) throws Exception {
        var offsets = admin.listShareGroupOffsets(Map.of("dlq.redrive", new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo("dlq.redrive")
                .get();
        return requireNonNull(offsets.get(new TopicPartition("dlq.queue.jobs", 0)))
                .startOffset();
    }

    private static ThreeHttpNodes withOneCoordinator(Path home) throws Exception {
        return new ThreeHttpNodes(
                home, "offsets.topic.num.partitions", "1", "share.coordinator.state.topic.num.partitions", "1");
    }

    /** The broker that resolves DLQ records has the DLQ, and reaches the jobs only over the bus. */
    private static void failJobsOnAnotherBroker(ThreeHttpNodes nodes, int jobs) throws Exception {
        try (Admin admin = Clients.admin(nodes.bootstrap())) {
            admin.listConsumerGroupOffsets("any").all().get(); // Creates the coordinator.
            int owner = leader(nodes.bootstrap(), "__consumer_offsets");
            admin.createTopics(List.of(
                            new NewTopic("jobs", Map.of(0, List.of(owner % 3 + 1))),
                            new NewTopic("dlq.queue.jobs", Map.of(0, List.of(owner)))
                                    .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
                    .all()
                    .get();
        }
        nodes.http(0).produceNumbers("jobs", 0, jobs);
        rejectAll(nodes.http(0), QUEUE, jobs);
        assertThat(nodes.http(0).get(QUEUE + "/failed").json().getJsonArray("records"))
                .hasSize(jobs);
    }

    /**
     * Fails as many calls of a kind as the returned counter says.
     *
     * @param arrives whether the other broker still carries them out
     */
    private static AtomicInteger lose(ThreeHttpNodes nodes, String kind, boolean arrives) {
        AtomicInteger calls = new AtomicInteger();
        nodes.eventBus().addInboundInterceptor(delivery -> {
            boolean lost = delivery.message().address().endsWith(kind)
                    && calls.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
            if (lost) {
                delivery.message().fail(0, "The connection was lost.");
            }
            if (!lost || arrives) {
                delivery.next();
            }
        });
        return calls;
    }

    private static void rejectAll(HttpProbe http, String queue, int jobs) {
        for (int left = jobs; left > 0; ) {
            List<String> receipts =
                    post(http, queue + "/receive?max_records=" + left, "").json().getJsonArray("records").stream()
                            .map(job -> ((JsonObject) job).getString("receipt"))
                            .toList();
            if (!receipts.isEmpty()) {
                post(
                        http,
                        queue + "/reject",
                        JsonObject.of("receipts", receipts).encode());
            }
            left -= receipts.size();
        }
    }

    private static int leader(String bootstrap, String topic) throws Exception {
        try (Admin admin = Clients.admin(bootstrap)) {
            return admin.describeTopics(List.of(topic))
                    .allTopicNames()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .partitions()
                    .get(0)
                    .leader()
                    .id();
        }
    }

    private static long open(HttpProbe node) {
        Answer answer = node.get("/admin/dead-letters/dlq.jobs");
        return answer.status() == 200 ? answer.json().getLong("open", 0L) : 0;
    }

    private static int coordinator(ThreeHttpNodes nodes) throws Exception {
        try (Admin admin = Clients.admin(nodes.bootstrap())) {
            return admin.describeConsumerGroups(List.of("dlq.redrive.tasks"))
                    .all()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .coordinator()
                    .id();
        }
    }
}
