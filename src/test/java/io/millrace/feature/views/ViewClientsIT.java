package io.millrace.feature.views;

import static io.millrace.feature.views.ViewClient.EU;
import static io.millrace.feature.views.ViewClient.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.OldGroupProgram;
import io.millrace.testkit.PeerClasspath;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.WordCountProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java clients read a view of 1% of a topic from three brokers. scripts/views-test covers other languages. */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
@Tag("long")
class ViewClientsIT {
    private static final String VIEW = "orders-eu";
    private static final TopicPartition PARTITION = new TopicPartition(VIEW, 0);
    private static final int RECORDS = 5_000;
    private static final List<Long> MATCHES =
            LongStream.range(0, RECORDS / 100).map(index -> index * 100).boxed().toList();

    private final Path home;
    private final FatJarCluster cluster;
    private final ViewClient client;

    ViewClientsIT(@TempDir Path home) throws Exception {
        this.home = home;
        cluster = new FatJarCluster(home, 3, SmallInternalTopics.and(Map.of("group.initial.rebalance.delay.ms", "0")));
        cluster.start(1, 2, 3);
        client = new ViewClient(cluster.bootstrap(), Map.of());
        cluster.createTopics(new NewTopic("orders", 1, (short) 3), new NewTopic("counts", 1, (short) 3));
        cluster.createTopics(new NewTopic(VIEW, 1, (short) 3).configs(Map.of("view.of", "orders", "view.filter", EU)));
        client.produce(
                IntStream.range(0, RECORDS)
                        .mapToObj(number -> record("orders", 0, number % 100 == 0 ? "eu" : "us", "v".repeat(1_000)))
                        .toList(),
                Map.of("batch.size", 256 << 10));
    }

    @AfterAll
    void stop() {
        client.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aGroupCommitsTheEndOffsetAfterReceivingOnePercentOfTheBytes(String protocol) {
        try (KafkaConsumer<String, String> consumer = client.consumer(
                Map.of("group.id", protocol, "group.protocol", protocol, "isolation.level", "read_committed"))) {
            consumer.subscribe(List.of(VIEW));

            assertThat(pollToEnd(consumer)).isEqualTo(MATCHES);

            consumer.commitSync();
            assertThat(Objects.requireNonNull(
                                    consumer.committed(Set.of(PARTITION)).get(PARTITION))
                            .offset())
                    .isEqualTo(RECORDS);
            assertThat(consumer.metrics().entrySet().stream()
                            .filter(metric -> metric.getKey().name().equals("incoming-byte-total")
                                    && metric.getKey().group().equals("consumer-metrics"))
                            .mapToDouble(metric -> (double) metric.getValue().metricValue())
                            .sum())
                    .isBetween(RECORDS * 10.0, RECORDS * 20.0);
        }
    }

    private static List<Long> pollToEnd(KafkaConsumer<String, String> consumer) {
        List<Long> offsets = new ArrayList<>();
        Await.until("the consumer is at the end of the view", () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
            return consumer.assignment().contains(PARTITION) && consumer.position(PARTITION) == RECORDS;
        });
        return offsets;
    }

    @Test
    void aConsumerFollowsTheLeaderOfTheTopic() throws Exception {
        TopicPartition stored = new TopicPartition("orders", 0);
        try (KafkaConsumer<String, String> consumer = client.consumer(Map.of())) {
            consumer.assign(List.of(PARTITION));
            assertThat(pollToEnd(consumer)).isEqualTo(MATCHES);
            int leader = consumer.partitionsFor(VIEW).get(0).leader().id();
            List<Integer> others =
                    Stream.of(1, 2, 3).filter(node -> node != leader).toList();

            client.admin()
                    .alterPartitionReassignments(Map.of(stored, Optional.of(new NewPartitionReassignment(others))))
                    .all()
                    .get();

            Await.until(
                    "the view has a new leader",
                    () -> FatJarCluster.toldBy(cluster.node(leader), List.of(VIEW))
                                    .topics()
                                    .find(VIEW)
                                    .partitions()
                                    .get(0)
                                    .leaderId()
                            != leader);
            consumer.seek(PARTITION, 0);
            assertThat(pollToEnd(consumer)).isEqualTo(MATCHES);
        }
    }

    @Test
    @RequiresFeature("queues")
    void aShareGroupGetsEachMatchOnceAndHasNoLag() throws Exception {
        AlterConfigOp earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        client.admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, "share"), List.of(earliest)))
                .all()
                .get();
        List<Long> offsets = new ArrayList<>();

        try (KafkaShareConsumer<String, String> consumer =
                Clients.shareConsumer(cluster.bootstrap(), Map.of("group.id", "share"))) {
            consumer.subscribe(List.of(VIEW));
            Await.until("all matches are delivered", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
                return offsets.size() >= MATCHES.size();
            });
            Await.until("the group is at the end of the view", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
                var state = client.admin()
                        .listShareGroupOffsets(Map.of("share", new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo("share")
                        .get()
                        .get(PARTITION);
                return state != null && state.lag().equals(Optional.of(0L));
            });
        }

        assertThat(offsets).containsExactlyInAnyOrderElementsOf(MATCHES);
    }

    @Test
    void theClientOfKafka21CommitsTheEndOffset() throws Exception {
        try (ChildProcess old = start(
                "clients-2.1",
                OldGroupProgram.class,
                VIEW,
                "old",
                Integer.toString(MATCHES.size() + 1),
                Long.toString(RECORDS))) {
            assertThat(old.awaitExit(Await.PATIENCE.multipliedBy(2)))
                    .as(old::story)
                    .isZero();
            assertThat(old.stdout()).contains("first 0, committed " + RECORDS);
        }
    }

    @Test
    void kafkaStreamsCountsTheMatches() throws Exception {
        try (ChildProcess streams = start(
                        "streams",
                        WordCountProgram.class,
                        "count",
                        VIEW,
                        "counts",
                        home.resolve("streams").toString());
                KafkaConsumer<String, String> counts = client.consumer(Map.of("isolation.level", "read_committed"))) {
            counts.assign(List.of(new TopicPartition("counts", 0)));
            List<String> seen = new ArrayList<>();

            Await.until("all matches are counted", Await.PATIENCE.multipliedBy(3), () -> {
                assertThat(streams.isAlive()).as(streams::story).isTrue();
                counts.poll(Duration.ofMillis(200)).forEach(record -> seen.add(record.value()));
                return seen.size() >= MATCHES.size();
            });

            assertThat(seen).last().isEqualTo(Integer.toString(MATCHES.size()));
        }
    }

    private ChildProcess start(String peer, Class<?> program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ChildProcess.java(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                PeerClasspath.of(peer).withTestClasses(),
                program.getName(),
                cluster.bootstrap()));
        command.addAll(List.of(arguments));
        return ChildProcess.start(peer, command);
    }
}
