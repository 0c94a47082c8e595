package io.millrace.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RegistryProbe;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.Retention;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens a data directory in which version 3ccd9509 auto-created the internal topics as ordinary topics. */
@RequiresFeature("schemas")
class AutoCreatedInternalTopicsIT {
    private static final int GROUPS = 20;
    private static final Map<TopicPartition, OffsetAndMetadata> OFFSETS =
            Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(7));
    private static final List<String> TOPICS = List.of(
            InternalTopics.CONSUMER_OFFSETS,
            InternalTopics.TRANSACTION_STATE,
            InternalTopics.SHARE_GROUP_STATE,
            InternalTopics.TABLES,
            InternalTopics.SCHEMAS);

    @Test
    void correctsThemBeforeRetentionRuns(@TempDir Path home) throws Exception {
        SampleArchive.unpack("3ccd9509-auto-created", home);
        Map<String, String> configs = Map.of(
                "log.retention.ms",
                "1",
                "log.retention.check.interval.ms",
                "10",
                "offsets.retention.minutes",
                Integer.toString(Integer.MAX_VALUE));
        try (FatJarNode node = new FatJarNode(home, configs)) {
            node.start();
            try (ClientSession session = new ClientSession(node)) {
                HttpProbe http = new HttpProbe(node.http());
                Retention.awaitFullRun(session.admin(), http);
                Await.untilAsserted("the corrections are reported", () -> {
                    assertThat(http.get("/admin/alerts")
                                    .json()
                                    .getJsonArray("alerts")
                                    .encode())
                            .contains("internal_topic_corrected")
                            .contains(TOPICS);
                    assertThat(node.process().story()).contains("cleanup.policy=delete instead of compact");
                });
            }
            node.kill();
            node.start();

            assertIntact(node);
        }
    }

    private static void assertIntact(FatJarNode node) throws Exception {
        try (ClientSession session = new ClientSession(node)) {
            for (int group = 0; group < GROUPS; group++) {
                assertThat(session.admin()
                                .listConsumerGroupOffsets("group" + group)
                                .partitionsToOffsetAndMetadata()
                                .get())
                        .isEqualTo(OFFSETS);
            }
            assertThat(session.admin()
                            .describeTopics(TOPICS)
                            .allTopicNames()
                            .get()
                            .values())
                    .allSatisfy(topic -> assertThat(topic.partitions()).hasSize(1));
        }
        assertThat(register(node, "second")).isEqualTo(2);
        assertThat(node.process().story()).doesNotContain("instead of compact");
    }

    private static int register(FatJarNode node, String subject) {
        return new RegistryProbe(HttpProbe.unvalidated(node.http()))
                .register(subject, RegistryProbe.record(subject, "\"int\""));
    }

    /** Writes the archive. The arguments are the jar of the old version and the ZIP file. */
    public static void main(String[] arguments) throws Exception {
        Path home = Files.createTempDirectory("auto-created");
        try (FatJarNode node = new FatJarNode(home, Map.of("auto.create.topics.enable", "true"))) {
            node.setJar(Path.of(arguments[0]));
            node.start();
            try (ClientSession session = new ClientSession(node)) {
                TOPICS.forEach(session.producer(Map.of())::partitionsFor);
                session.create("orders", 1, Map.of());
                for (int group = 0; group < GROUPS; group++) {
                    session.admin()
                            .alterConsumerGroupOffsets("group" + group, OFFSETS)
                            .all()
                            .get();
                }
            }
            register(node, "first");
            node.kill();
        }
        SampleArchive.pack(home, List.of("data"), Path.of(arguments[1]));
    }
}
