package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.Retention;
import io.millrace.testkit.WireClient;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each topic has ten records, which all expire at once. The log start offset then shows which of them a reader keeps. */
class RetentionAndReadersTest {
    private static final int RECORDS = 10;
    private static final String[] SETTINGS = {
        "log.retention.check.interval.ms", "50",
        "log.retention.reader.grace.ms", "900000",
        "group.alert.check.interval.ms", "200",
        "offsets.topic.num.partitions", "1",
        "share.coordinator.state.topic.num.partitions", "1"
    };

    @TempDir
    private Path home;

    @Test
    @RequiresFeature({"queues", "views"})
    void stopsAtEachKindOfReaderAlsoAfterARestart() throws Exception {
        Map<String, Long> starts = Map.of("fetched", 2L, "reset", 3L, "http", 4L, "shared", 5L, "viewed", 6L);
        try (HttpNode node = HttpNode.start(home, SETTINGS);
                Admin admin = Clients.admin(node.bootstrap());
                WireClient wire = new WireClient(portOf(node))) {
            HttpProbe http = node.http();
            starts.keySet().forEach(topic -> http.createTopic(topic, 1));
            NewTopic view = new NewTopic("view", 1, (short) 1)
                    .configs(Map.of("view.of", "viewed", "view.filter", "offset >= 0"));
            admin.createTopics(List.of(view)).all().get();
            starts.keySet().forEach(topic -> http.produceNumbers(topic, 0, RECORDS));
            assertThat(fetch(wire, "fetched", 0)).isEqualTo(Errors.NONE);
            assertThat(fetch(wire, "fetched", 2)).isEqualTo(Errors.NONE);
            reset(admin, "billing", "reset", 3);
            assertThat(http.get("/topics/http/partitions/0/records?offset=4").status())
                    .isEqualTo(200);
            admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition("shared", 0), 5L))
                    .all()
                    .get();
            reset(admin, "billing", "view", 6);

            starts.keySet().forEach(topic -> expire(http, topic));

            starts.forEach((topic, start) -> awaitStarts(http, topic, start));
            assertThat(fetch(wire, "fetched", 1)).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        }
        try (HttpNode node = HttpNode.start(home, SETTINGS);
                Admin admin = Clients.admin(node.bootstrap())) {
            Retention.awaitFullRun(admin, node.http());
            for (String topic : starts.keySet()) {
                assertThat(earliest(admin, topic)).as(topic).isEqualTo(starts.get(topic));
            }
        }
    }

    @Test
    void keepsALookedUpOffsetAndReportsOnlyGroupsThatAreOvertaken() throws Exception {
        try (HttpNode node = HttpNode.start(home, SETTINGS);
                Admin admin = Clients.admin(node.bootstrap());
                WireClient wire = new WireClient(portOf(node))) {
            HttpProbe http = node.http();
            for (String topic : List.of("asked", "trimmed")) {
                http.createTopic(topic, 1);
                http.produceNumbers(topic, 0, RECORDS);
            }
            assertThat(earliest(admin, "asked")).isZero();

            expire(http, "asked");
            Await.until("later lookups omit the expired records", () -> earliest(admin, "asked") == RECORDS);
            admin.deleteRecords(Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(3)))
                    .all()
                    .get();
            reset(admin, "billing", "asked", 0);
            reset(admin, "billing", "trimmed", 1);

            assertThat(fetch(wire, "asked", 0)).isEqualTo(Errors.NONE);
            try (ChildProcess describe = InProcessCommand.run("group", "describe", "billing", "-b", node.bootstrap())) {
                assertThat(describe.awaitExit(Await.PATIENCE)).isZero();
                assertThat(describe.stdout())
                        .contains("trimmed-0", "skip 7 retained records")
                        .doesNotContain("asked-0");
            }
            for (String route : List.of("lag", "watch")) {
                assertThat(http.get("/admin/groups/billing/" + route).json().getJsonArray("partitions"))
                        .map(partition -> ((JsonObject) partition).getLong("would_skip"))
                        .containsExactlyInAnyOrder(0L, 7L);
            }
            Await.untilAsserted(
                    "the alert has the number",
                    () -> assertThat(http.get("/admin/alerts").body()).contains("skip 7 retained records"));
        }
    }

    @Test
    @RequiresFeature({"queues", "views"})
    void stopsAtFetchesOfEachKindOfTopicUntilTheDiskIsLow() throws Exception {
        List<String> topics = List.of("sized", "compacted", "viewed", "shared");
        try (HttpNode node = HttpNode.start(home, SETTINGS);
                Admin admin = Clients.admin(node.bootstrap());
                WireClient wire = new WireClient(portOf(node))) {
            HttpProbe http = node.http();
            topics.forEach(topic -> http.createTopic(topic, 1));
            NewTopic view = new NewTopic("view", 1, (short) 1)
                    .configs(Map.of("view.of", "viewed", "view.filter", "offset >= 0"));
            admin.createTopics(List.of(view)).all().get();
            topics.forEach(topic -> http.produceNumbers(topic, 0, RECORDS));
            assertThat(fetch(wire, "sized", 2)).isEqualTo(Errors.NONE);
            assertThat(fetch(wire, "compacted", 3)).isEqualTo(Errors.NONE);
            assertThat(fetch(wire, "view", 4)).isEqualTo(Errors.NONE);
            set(admin, new ConfigResource(ConfigResource.Type.GROUP, "workers"), "share.auto.offset.reset", "earliest");
            try (var worker = new KafkaShareConsumer<>(
                    Map.of("bootstrap.servers", node.bootstrap(), "group.id", "workers"),
                    new ByteArrayDeserializer(),
                    new ByteArrayDeserializer())) {
                worker.subscribe(List.of("shared"));
                Await.until(
                        "the worker has records",
                        () -> !worker.poll(Duration.ofMillis(50)).isEmpty());
            }

            set(admin, new ConfigResource(ConfigResource.Type.TOPIC, "sized"), "retention.bytes", "0");
            set(admin, new ConfigResource(ConfigResource.Type.TOPIC, "compacted"), "cleanup.policy", "compact,delete");
            List.of("compacted", "viewed", "shared").forEach(topic -> expire(http, topic));

            Retention.awaitFullRun(admin, http);
            Map.of("sized", 2L, "compacted", 3L, "viewed", 4L)
                    .forEach((topic, start) -> awaitStarts(http, topic, start));
            assertThat(earliest(admin, "shared")).isZero();

            set(
                    admin,
                    new ConfigResource(ConfigResource.Type.BROKER, ""),
                    "disk.min.free.bytes",
                    Long.toString(1L << 50));
            topics.forEach(topic -> awaitStarts(http, topic, RECORDS));
        }
    }

    @Test
    void waitsForAMemberThatNeitherFetchesNorCommitsButNotForEver() throws Exception {
        long graceMs = 1_500;
        String[] settings = {
            "log.retention.check.interval.ms", "50",
            "log.retention.reader.grace.ms", Long.toString(graceMs),
            "group.alert.check.interval.ms", "100",
            "group.initial.rebalance.delay.ms", "0",
            "offsets.topic.num.partitions", "1"
        };
        try (HttpNode node = HttpNode.start(home, settings);
                var member = new KafkaConsumer<>(
                        Map.of("bootstrap.servers", node.bootstrap(), "group.id", "slow", "enable.auto.commit", false),
                        new ByteArrayDeserializer(),
                        new ByteArrayDeserializer())) {
            HttpProbe http = node.http();
            http.createTopic("orders", 1);
            http.produceNumbers("orders", 0, RECORDS);
            member.subscribe(List.of("orders"));
            Await.until("the member has joined", () -> {
                member.poll(Duration.ofMillis(50));
                return !member.assignment().isEmpty();
            });
            member.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(3)));

            long expiredNanos = System.nanoTime();
            expire(http, "orders");

            awaitStarts(http, "orders", 3);
            awaitStarts(http, "orders", RECORDS);
            assertThat(Duration.ofNanos(System.nanoTime() - expiredNanos))
                    .isGreaterThan(Duration.ofMillis(3 * graceMs));
        }
    }

    @Test
    @Tag("slow")
    void theLeaderLearnsOfReadersFromCoordinatorsAndFollowersAndItsSuccessorKeepsThem() throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(home, SETTINGS);
                Admin admin = Clients.admin(nodes.bootstrap())) {
            nodes.createTopic("first", 1, 3);
            reset(admin, "billing", "first", 0);
            int coordinator = admin.describeConsumerGroups(List.of("billing"))
                    .all()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .coordinator()
                    .id();
            int leader = coordinator % 3 + 1;
            HttpProbe http = nodes.http(coordinator - 1);
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(leader, coordinator, leader % 3 + 1)))))
                    .all()
                    .get();
            Await.untilAsserted("the topic is known", () -> awaitStarts(http, "orders", 0));
            http.produceNumbers("orders", 0, RECORDS);

            reset(admin, "billing", "orders", 2);
            expire(http, "orders");
            awaitStarts(http, "orders", 2);

            try (WireClient follower = new WireClient(nodes.kafkaPorts.get(coordinator - 1))) {
                assertThat(fetch(follower, "orders", 5)).isEqualTo(Errors.NONE);
            }
            reset(admin, "billing", "orders", RECORDS);
            awaitStarts(http, "orders", 5);

            nodes.stop(leader);
            http.createTopic("canary", 1, 2);
            http.produceNumbers("canary", 0, RECORDS);
            expire(http, "canary");
            awaitStarts(http, "canary", RECORDS);
            assertThat(earliest(admin, "orders")).isEqualTo(5);
        }
    }

    private static int portOf(HttpNode node) {
        return Integer.parseInt(node.bootstrap().replaceFirst(".*:", ""));
    }

    private static void set(Admin admin, ConfigResource resource, String key, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private static void reset(Admin admin, String group, String topic, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private static long earliest(Admin admin, String topic) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, OffsetSpec.earliest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static void expire(HttpProbe http, String topic) {
        String configs = "{\"configs\": {\"retention.ms\": \"1\"}}";
        assertThat(http.send("PATCH", "/admin/topics/" + topic + "/configs", "application/json", configs)
                        .status())
                .isEqualTo(200);
    }

    private static void awaitStarts(HttpProbe http, String topic, long start) {
        Await.untilAsserted("every replica of " + topic + " starts at " + start, () -> {
            List<Long> starts = new ArrayList<>();
            http.get("/admin/topics/" + topic + "/replicas")
                    .json()
                    .getJsonArray("partitions")
                    .getJsonObject(0)
                    .getJsonArray("replicas")
                    .forEach(replica -> starts.add(((JsonObject) replica).getLong("log_start_offset")));
            assertThat(starts).containsOnly(start);
        });
    }

    private static Errors fetch(WireClient wire, String topic, long offset) {
        var partition =
                new FetchRequestData.FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(1_000);
        var request = new FetchRequestData()
                .setTopics(List.of(
                        new FetchRequestData.FetchTopic().setTopic(topic).setPartitions(List.of(partition))));
        FetchResponseData response = (FetchResponseData) wire.ask(ApiKeys.FETCH, 12, request);
        return Errors.forCode(
                response.responses().getFirst().partitions().getFirst().errorCode());
    }
}
