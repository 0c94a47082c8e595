package io.millrace.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.key.ConfigTable;
import io.millrace.service.Operations.Verdict;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import io.millrace.testkit.WireClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same operations to two brokers, to one over the Kafka protocol and to the other over HTTP. Both must accept
 * or reject each one, and end in the same state.
 *
 * <p>The values leave out what differs by design. HTTP accepts units in configs ({@code 7d}), and omits a field where
 * Kafka sends -1. The application API rejects a record timestamp in seconds, which Kafka's clients may rely on.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SameVerdictTest {
    private static final int STEPS = 400;
    private static final int MAX_BATCH_BYTES = 1_000;
    private static final long TIME_MS = 1_700_000_000_000L;

    private static final List<String> TOPICS = List.of(
            "a",
            "a",
            "b",
            "b",
            "A",
            "a.b",
            "a_b",
            "-",
            "...",
            "a b",
            "a/b",
            "a%2Fb",
            "a?b",
            "ä",
            "a\n",
            "x".repeat(249),
            "x".repeat(250),
            "__own",
            "__consumer.offsets",
            "__cluster_metadata");
    /** No operation changes the configs of these, so that retention cannot make the brokers differ. */
    private static final List<String> DATA_TOPICS =
            List.of("plain", "plain", "plain", "compacted", "compacted", "absent", "a b", "__consumer_offsets");

    private static final List<String> GROUPS = List.of(
            "g",
            "g",
            "G",
            "g h",
            " g",
            "g/h",
            "g%2Fh",
            "g+h",
            "g?h#i",
            "g;h",
            "-g",
            "...",
            "grüppe",
            "\uD83D\uDE00",
            "g\t",
            "g".repeat(1_000),
            "dlq.redrive",
            "dlq.redrive.tasks");
    private static final List<Integer> COUNTS = List.of(1, 1, 1, 1, 2, 3, 0, -2);
    private static final List<Integer> LARGE_COUNTS = List.of(1_000, 10_000, 10_001, 100_001, Integer.MAX_VALUE);
    private static final List<Integer> PARTITIONS = List.of(0, 0, 0, 1, 1, 2, -1, Integer.MAX_VALUE);
    private static final List<Long> OFFSETS =
            List.of(0L, 1L, 3L, 1_000L, TIME_MS / 1_000, TIME_MS, TIME_MS * 1_000, 999_999_999_999_999_999L);
    private static final List<String> VALUES = List.of(
            "",
            " ",
            "0",
            "1",
            "-1",
            "-2",
            " 5 ",
            "0.5",
            "1e3",
            "30000",
            "1048576",
            "2147483648",
            "9223372036854775807",
            "9223372036854775808",
            "true",
            "TRUE",
            "false",
            "yes",
            "null",
            "compact",
            "delete,compact",
            "earliest",
            "gzip",
            "*",
            "0:1",
            "ü",
            "x".repeat(5_000),
            "0:1,".repeat(9_000) + "0:1");

    private final HttpNode kafkaNode;
    private final HttpNode httpNode;
    private final WireClient wire;
    private final Operations kafka;
    private final Operations http;

    private record Step(String description, Function<Operations, Verdict> operation) {}

    SameVerdictTest(@TempDir Path dir) throws IOException {
        kafkaNode = start(dir.resolve("kafka"));
        httpNode = start(dir.resolve("http"));
        String bootstrap = kafkaNode.bootstrap();
        wire = new WireClient(Integer.parseInt(bootstrap.substring(bootstrap.lastIndexOf(':') + 1)));
        kafka = new KafkaOperations(bootstrap, wire);
        http = new HttpOperations(httpNode.http());
        for (Operations protocol : List.of(kafka, http)) {
            for (String topic : List.of("plain", "compacted")) {
                Map<String, String> configs = Map.of(
                        "max.message.bytes",
                        Integer.toString(MAX_BATCH_BYTES),
                        "retention.ms",
                        "-1",
                        "cleanup.policy",
                        topic.equals("plain") ? "delete" : "compact");
                assertThat(protocol.createTopic(topic, 2, 1, configs, false).accepted())
                        .isTrue();
            }
        }
        for (HttpNode node : List.of(kafkaNode, httpNode)) {
            Await.until(
                    "the group coordinator has loaded",
                    () -> node.http()
                                    .post("/admin/groups/first/reset", "{\"topic\":\"plain\",\"to\":\"earliest\"}")
                                    .status()
                            == 200);
        }
    }

    private static HttpNode start(Path dir) throws IOException {
        return HttpNode.start(dir, "auto.create.topics.enable", "false", "offsets.topic.num.partitions", "1");
    }

    @AfterAll
    void stop() {
        wire.close();
        kafkaNode.close();
        httpNode.close();
    }

    @SeededTest(rounds = 1, longRounds = 10)
    void bothProtocolsGiveTheSameVerdictAndState(int repetition) throws Exception {
        Random random = Seeds.random("same verdict", repetition);
        List<String> disagreements = new ArrayList<>();
        int accepted = 0;

        for (int count = 0; count < STEPS; count++) {
            Step step = step(random);
            Verdict overKafka = step.operation().apply(kafka);
            Verdict overHttp = step.operation().apply(http);
            accepted += overKafka.accepted() ? 1 : 0;
            if (overKafka.accepted() != overHttp.accepted()) {
                disagreements.add(String.format(
                        Locale.ROOT,
                        "%n%.200s%n  Kafka: %.400s%n  HTTP: %.400s",
                        step.description(),
                        overKafka,
                        overHttp));
            }
        }

        assertThat(disagreements).isEmpty();
        assertThat(accepted).as("accepted operations").isBetween(STEPS / 10, STEPS * 9 / 10);
        assertThat(state(httpNode)).containsExactlyEntriesOf(state(kafkaNode));
    }

    @Test
    void bothRejectATimestampAsTheOffsetOfAReset() {
        for (Operations protocol : List.of(kafka, http)) {
            Verdict verdict = protocol.reset("timed", "plain", 0, "offset", 1_767_225_600_000L);

            assertThat(verdict.accepted()).isFalse();
            assertThat(verdict.explanation()).contains("2026-01-01T00:00:00Z? Reset to that timestamp");
        }
    }

    /** Its directory would be taken for Kafka's metadata log at the next start. */
    @Test
    void bothRejectTheNameOfKafkasMetadataLog() {
        for (Operations protocol : List.of(kafka, http)) {
            assertThat(protocol.createTopic("__cluster_metadata", 1, 1, Map.of(), false)
                            .explanation())
                    .contains("reserved");
        }
    }

    /** No Kafka client could describe such a topic. */
    @Test
    void httpRejectsANewTopicWithAConfigThatTheKafkaProtocolCannotCarry() {
        Map<String, String> configs = Map.of("leader.replication.throttled.replicas", "0:1,".repeat(9_000) + "0:1");

        Verdict verdict = http.createTopic("long", 1, 1, configs, false);

        assertThat(verdict.accepted()).isFalse();
        assertThat(verdict.explanation()).contains("leader.replication.throttled.replicas");
    }

    private static Step step(Random random) {
        String topic = oneOf(random, TOPICS);
        String dataTopic = oneOf(random, DATA_TOPICS);
        String group = oneOf(random, GROUPS);
        int partition = oneOf(random, PARTITIONS);
        long offset = oneOf(random, OFFSETS);
        boolean dryRun = random.nextInt(3) == 0;
        int count = oneOf(random, dryRun && random.nextBoolean() ? LARGE_COUNTS : COUNTS);
        String value = oneOf(random, VALUES);
        String valueOrNull = random.nextInt(8) == 0 ? null : value;
        String topicKey = key(random, ConfigTable.TOPIC);
        return switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> {
                int replicas = oneOf(random, COUNTS);
                Map<String, String> configs = random.nextBoolean() ? Map.of() : Map.of(topicKey, value);
                yield step(
                        p -> p.createTopic(topic, count, replicas, configs, dryRun),
                        "create",
                        count,
                        replicas,
                        dryRun,
                        topic,
                        configs);
            }
            case 4, 5 -> step(p -> p.addPartitions(topic, count, dryRun), "add partitions", count, dryRun, topic);
            case 6 -> step(p -> p.deleteTopic(topic), "delete", topic);
            case 7, 8, 9 ->
                step(p -> p.alterTopicConfig(topic, topicKey, valueOrNull), "alter", topicKey, topic, valueOrNull);
            case 10, 11 -> {
                String key = key(random, ConfigTable.GROUP);
                yield step(p -> p.alterGroupConfig(group, key, valueOrNull), "alter group", key, group, valueOrNull);
            }
            case 12, 13, 14 -> {
                long timestampMs =
                        oneOf(random, List.of(0L, TIME_MS, TIME_MS, TIME_MS + 1, TIME_MS * 1_000, Long.MAX_VALUE));
                int keyBytes = random.nextInt(-1, 3);
                // The headers of the batch and the record take 70 bytes.
                int valueBytes =
                        random.nextBoolean() ? random.nextInt(-1, 3) : MAX_BATCH_BYTES - random.nextInt(68, 76);
                yield step(
                        p -> p.produce(dataTopic, partition, timestampMs, bytes(keyBytes), bytes(valueBytes)),
                        "produce",
                        dataTopic,
                        partition,
                        timestampMs,
                        keyBytes,
                        valueBytes);
            }
            case 15, 16, 17 -> {
                String metadata =
                        oneOf(random, List.of("m", "ü")).repeat(oneOf(random, List.of(0, 0, 1, 4_096, 4_097)));
                yield step(
                        p -> p.commit(group, dataTopic, partition, offset, metadata),
                        "commit",
                        dataTopic,
                        partition,
                        offset,
                        metadata.length(),
                        group);
            }
            case 18 -> {
                String target = oneOf(random, List.of("earliest", "latest", "offset", "offset", "timestamp"));
                String consumed = dataTopic.startsWith("__") ? "plain" : dataTopic;
                yield step(
                        p -> p.reset(group, consumed, partition, target, offset),
                        "reset",
                        consumed,
                        partition,
                        target,
                        offset,
                        group);
            }
            default -> step(p -> p.deleteGroup(group), "delete group", group);
        };
    }

    private static Step step(Function<Operations, Verdict> operation, @Nullable Object... description) {
        return new Step(Arrays.toString(description), operation);
    }

    private static String key(Random random, ConfigTable table) {
        return random.nextInt(10) == 0
                ? oneOf(random, List.of("", "retention", "RETENTION.MS"))
                : oneOf(
                        random,
                        table.keys().stream().map(key -> key.name()).sorted().toList());
    }

    private static byte @Nullable [] bytes(int length) {
        return length < 0 ? null : new byte[length];
    }

    private static <T> T oneOf(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns the topics with their configs and end offsets, and the committed offsets, as a Kafka client sees them. */
    private static Map<String, Object> state(HttpNode node) throws Exception {
        Map<String, Object> state = new TreeMap<>();
        try (Admin admin = Clients.admin(node.bootstrap())) {
            for (TopicDescription topic : admin.describeTopics(
                            admin.listTopics().names().get())
                    .allTopicNames()
                    .get()
                    .values()) {
                ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
                state.put("partitions of " + topic.name(), topic.partitions().size());
                admin.describeConfigs(List.of(resource)).all().get().values().stream()
                        .flatMap(configs -> configs.entries().stream())
                        .forEach(config -> state.put(config.name() + " of " + topic.name(), config.value()));
            }
            Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
            for (int partition = 0; partition < 2; partition++) {
                ends.put(new TopicPartition("plain", partition), OffsetSpec.latest());
                ends.put(new TopicPartition("compacted", partition), OffsetSpec.latest());
            }
            admin.listOffsets(ends)
                    .all()
                    .get()
                    .forEach((partition, end) -> state.put("end of " + partition, end.offset()));
            for (String group : GROUPS) {
                admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .forEach((partition, committed) -> state.put(group + " in " + partition, committed));
            }
        }
        return state;
    }
}
