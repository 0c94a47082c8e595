package io.millrace.feature.holds;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.SmallDisk;
import io.millrace.testkit.StoreServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("root")
class RetentionHoldIT {
    private static final Map<String, String> FAST_RETENTION =
            Map.of("log.retention.check.interval.ms", "200", "log.retention.reader.grace.ms", "0");

    @Test
    @RequiresFeature("queues")
    void keepsWhatEitherGroupHasNotFinishedAcrossAFailover(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home, 3, FAST_RETENTION);
                Admin admin = Clients.admin(cluster.bootstrap())) {
            cluster.start(1, 2, 3);
            cluster.createTopics(HeldTopic.definition("orders", 3, "billing, jobs", Map.of()));
            int leader = admin.describeTopics(List.of("orders"))
                    .allTopicNames()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .partitions()
                    .get(0)
                    .leader()
                    .id();
            HeldTopic topic = new HeldTopic(
                    admin, new HttpProbe(cluster.node(leader % 3 + 1).http()), "orders");
            topic.produce(cluster.bootstrap(), 6);
            topic.commit("billing", 4);
            topic.awaitState(0, 2L, 6L);
            Await.untilAsserted(
                    "the share group is reset",
                    () -> admin.alterShareGroupOffsets("jobs", Map.of(topic.partition(), 2L))
                            .all()
                            .get());
            topic.awaitState(2, 2L, 4L);
            cluster.awaitInSync("orders");

            cluster.node(leader).process().kill();

            topic.awaitState(2, 2L, 4L);
            Await.untilAsserted(
                    "the share group is reset",
                    () -> admin.alterShareGroupOffsets("jobs", Map.of(topic.partition(), 6L))
                            .all()
                            .get());
            topic.awaitState(4, 2L, 0L);
        }
    }

    @Test
    void alertsAndThenGivesWayAtItsSizeLimitAndOnAFullDisk(@TempDir Path home) throws Exception {
        try (SmallDisk disk = SmallDisk.mount(Files.createDirectory(home.resolve("small")), 200);
                FatJarNode node = node(
                        home, Map.of("log.dirs", disk.root().resolve("data").toString(), "disk.min.free.bytes", "0"));
                Admin admin = Clients.admin(node.bootstrap())) {
            node.start();
            admin.createTopics(List.of(HeldTopic.definition(
                            "orders", 1, "misspelled", Map.of("retention.hold.max.bytes", "2500000"))))
                    .all()
                    .get();
            HeldTopic topic = new HeldTopic(admin, new HttpProbe(node.http()), "orders");
            topic.produce(node.bootstrap(), 4);
            topic.awaitAlert("retention_hold_near_limit");
            assertThat(topic.startOffset()).isZero();

            topic.produce(node.bootstrap(), 2);

            topic.awaitState(2, 4L);
            topic.awaitAlert("retention_hold_exceeded", "before offset 2");
            Await.untilAsserted("a full disk ends the hold", () -> {
                disk.leave(1 << 20);
                assertThat(topic.startOffset()).isEqualTo(6);
            });
            topic.awaitAlert("before offset 6", "the disk is low on space");
        }
    }

    /** The delay of file deletion must not hide the space that the first segments have freed. */
    @Test
    void givesUpOnlyWhatTheDiskLacksAfterDeletedTopics(@TempDir Path home) throws Exception {
        long limitBytes = 60 << 20;
        try (SmallDisk disk = SmallDisk.mount(Files.createDirectory(home.resolve("small")), 120);
                FatJarNode node = node(
                        home,
                        Map.of(
                                "log.dirs", disk.root().resolve("data").toString(),
                                "log.wal.bytes", "0",
                                "disk.min.free.bytes", Long.toString(limitBytes / 2)));
                Admin admin = Clients.admin(node.bootstrap())) {
            node.start();
            admin.createTopics(List.of(
                            HeldTopic.definition("orders", 1, "billing", Map.of("file.delete.delay.ms", "600000")),
                            new NewTopic("deleted", 1, (short) 1)))
                    .all()
                    .get();
            HttpProbe http = new HttpProbe(node.http());
            HeldTopic topic = new HeldTopic(admin, http, "orders");
            topic.produce(node.bootstrap(), 20);
            new HeldTopic(admin, http, "deleted").produce(node.bootstrap(), 3);
            topic.awaitState(0, 20L);
            long freedByTopicBytes = 3 * HeldTopic.RECORD_BYTES;
            long fillerBytes = disk.root().toFile().getUsableSpace()
                    - limitBytes
                    + freedByTopicBytes
                    + 3 * HeldTopic.RECORD_BYTES / 2;
            admin.deleteTopics(List.of("deleted")).all().get();

            Files.write(disk.root().resolve("other"), new byte[(int) fillerBytes]);

            topic.awaitAlert("the disk is low on space");
            Await.until("the space is free", () -> disk.root().toFile().getUsableSpace() >= limitBytes);
            topic.awaitState(2, 18L);
            assertThat(http.get("/admin/deleted-topics").json().getJsonArray("topics"))
                    .isEmpty();
        }
    }

    @Test
    @RequiresFeature("tiering")
    void keepsRemoteSegmentsAlsoAfterARestoreUnderAnotherName(@TempDir Path home) throws Exception {
        try (StoreServer store = new StoreServer(Files.createDirectory(home.resolve("store")))) {
            store.start();
            Map<String, String> settings = new HashMap<>(StoreServer.settings(store.url()));
            settings.put("remote.log.manager.task.interval.ms", "200");
            try (FatJarNode node = node(home, settings);
                    Admin admin = Clients.admin(node.bootstrap())) {
                node.start();
                admin.createTopics(List.of(
                                HeldTopic.definition("orders", 1, "billing", Map.of("remote.storage.enable", "true"))))
                        .all()
                        .get();
                HeldTopic topic = new HeldTopic(admin, new HttpProbe(node.http()), "orders");
                topic.produce(node.bootstrap(), 4);
                Await.until(
                        "the local copies are deleted",
                        () -> admin.listOffsets(Map.of(topic.partition(), OffsetSpec.earliestLocal()))
                                        .partitionResult(topic.partition())
                                        .get()
                                        .offset()
                                == 4);
                topic.awaitState(0, 4L);

                topic.commit("billing", 1);

                topic.awaitState(1, 3L);

                admin.deleteTopics(List.of("orders")).all().get();
                admin.createTopics(List.of(HeldTopic.definition("orders", 1, "billing", Map.of())))
                        .all()
                        .get();
                assertThat(topic.http()
                                .post("/admin/deleted-topics/orders/restore?as=before", "{}")
                                .body())
                        .contains("\"missing\":[]");

                HeldTopic restored = new HeldTopic(admin, topic.http(), "before");
                restored.awaitState(1, 3L);
                topic.awaitState(0, 0L);
                assertThat(CommittedReader.read(node.bootstrap(), "before", 1)).hasSize(3);
                restored.commit("billing", 3);
                restored.awaitState(3, 1L);
            }
        }
    }

    @Test
    @RequiresFeature("views")
    void keepsAPartitionInWhichOneOfTheGroupsViewsHasNoOffset(@TempDir Path home) throws Exception {
        try (FatJarNode node = node(home, Map.of());
                Admin admin = Clients.admin(node.bootstrap())) {
            node.start();
            admin.createTopics(List.of(HeldTopic.definition("orders", 1, "billing,audit", Map.of())))
                    .all()
                    .get();
            HeldTopic topic = new HeldTopic(admin, new HttpProbe(node.http()), "orders");
            topic.produce(node.bootstrap(), 3);
            admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            admin.createTopics(List.of(new NewTopic("eu", 2, (short) 1).configs(Map.of("view.of", "orders"))))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets("billing", Map.of(new TopicPartition("eu", 1), new OffsetAndMetadata(0)))
                    .all()
                    .get();

            topic.commit("billing", 3);
            topic.commit("audit", 3); // Shows when the offsets have been read.

            topic.awaitState(0, 3L, 0L);
            new HeldTopic(admin, topic.http(), "eu").commit("billing", 2);
            topic.awaitState(2, 1L, 0L);
        }
    }

    private static FatJarNode node(Path home, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(FAST_RETENTION);
        settings.putAll(more);
        return new FatJarNode(home, settings);
    }
}
