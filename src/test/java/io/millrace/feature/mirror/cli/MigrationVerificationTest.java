package io.millrace.feature.mirror.cli;

import static io.millrace.feature.mirror.cli.TwoClusters.WITH_AUTHORIZER;
import static io.millrace.feature.mirror.cli.TwoClusters.allow;
import static io.millrace.feature.mirror.cli.TwoClusters.commit;
import static io.millrace.feature.mirror.cli.TwoClusters.committed;
import static io.millrace.feature.mirror.cli.TwoClusters.config;
import static io.millrace.feature.mirror.cli.TwoClusters.configure;
import static io.millrace.feature.mirror.cli.TwoClusters.run;
import static io.millrace.feature.mirror.cli.TwoClusters.send;
import static org.apache.kafka.common.config.ConfigResource.Type.GROUP;
import static org.apache.kafka.common.config.ConfigResource.Type.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.HttpNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A migration reports success only when both clusters agree. */
@Tag("slow")
@Tag("long")
class MigrationVerificationTest {
    private final Path dir;

    MigrationVerificationTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @Test
    void reportsEachDifferenceOfAPausedLinkAndNoneAfterItResumes() throws Exception {
        try (TwoClusters both = new TwoClusters(dir, WITH_AUTHORIZER)) {
            AclBinding revoked = allow(ResourceType.TOPIC, "payments", "ann");
            both.eastAdmin.createAcls(List.of(revoked)).all().get();
            both.east.http().produceNumbers("orders", 0, 10);
            commit(both.eastAdmin, "billing", 3);
            configure(both.eastAdmin, GROUP, "billing", "consumer.session.timeout.ms", "50000");
            configure(both.eastAdmin, TOPIC, "orders", "leader.replication.throttled.replicas", "0:1");
            both.migrate("--with-acls --throttle 5MB")
                    .succeeds("leader.replication.throttled.replicas=0:1", "mirrored for: billing");
            assertThat(config(both.westAdmin, GROUP, "billing", "consumer.session.timeout.ms"))
                    .isEqualTo("50000");
            run(both.west, "mirror pause").succeeds();
            // This also waits for a sync that began before the pause.
            both.verify("").fails("warning (configs): Topic orders: leader.replication.throttled.replicas");

            configure(both.eastAdmin, TOPIC, "orders", "leader.replication.throttled.replicas", "");
            configure(both.eastAdmin, TOPIC, "orders", "retention.ms", "86400000");
            both.east.http().createTopic("refunds", 1);
            both.eastAdmin
                    .createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            commit(both.eastAdmin, "billing", 7);
            both.eastAdmin.deleteAcls(List.of(revoked.toFilter())).all().get();
            send(both.east, 0, "late");

            both.verify("")
                    .fails(
                            "refunds exists at the source and not here",
                            "orders has 1 partition here and 2 at the source",
                            "orders-0 ends at offset 10 here and at 11 at the source",
                            "retention.ms is 604800000 in this cluster and 86400000 in the source cluster",
                            "Group billing has committed offset 3 in orders-0 here and offset 7 at the source",
                            "revoked at the source still exists here");
            assertThat(both.west.http().get("/metrics").body())
                    .contains("millrace_mirror_seconds_behind{")
                    .doesNotContain("millrace_mirror_records_behind{");
            assertThat(run(both.west, "migrate").fails("lag: unknown").output()).doesNotContain("100 %");
            run(both.west, "migrate --cut-over").fails("is paused");
            run(both.west, "mirror update --throttle 0 --exclude-topics orders").fails("excludes orders");
            run(both.west, "mirror update --throttle 0").succeeds("It is paused.");
            run(both.west, "mirror resume").succeeds();
            run(both.west, "mirror verify --wait 2m").succeeds("Verified 3 partitions: no differences.");
            assertThat(both.westAdmin
                            .describeAcls(AclBindingFilter.ANY)
                            .values()
                            .get())
                    .isEmpty();
        }
    }

    @Test
    void findsDifferentRecordsUnderEqualEndOffsets() throws Exception {
        Path eastDir = dir.resolve("east");
        try (HttpNode west = HttpNode.start(dir.resolve("west"))) {
            String bootstrap;
            try (HttpNode east = HttpNode.start(eastDir)) {
                bootstrap = east.bootstrap();
                east.http().createTopic("orders", 1);
                east.http().produceNumbers("orders", 0, 10);
                run(west, "migrate -y --from " + bootstrap).succeeds();
            }
            try (Stream<Path> files = Files.list(eastDir.resolve("orders-0"))) {
                for (Path file : files.filter(found -> !found.endsWith("partition.metadata"))
                        .toList()) {
                    Files.delete(file);
                }
            }

            try (HttpNode east = HttpNode.start(eastDir, "listeners", "PLAINTEXT://" + bootstrap)) {
                east.http().acceptLoss("orders");
                east.http().produceNumbers("orders", 100, 110);

                run(west, "migrate --cut-over --wait 0s --quiet-period 0s")
                        .fails("orders-0 has a different record at offset 0");
            }
        }
    }

    @Test
    void aCutOverWaitsWhileAThrottledLinkCatchesUp() throws Exception {
        try (TwoClusters both = new TwoClusters(dir)) {
            both.migrate("--throttle 1MB");
            String value = '"' + "x".repeat(200_000) + '"';
            for (int record = 0; record < 75; record++) {
                assertThat(both.east
                                .http()
                                .post("/api/v1/topics/orders/records", value)
                                .status())
                        .isEqualTo(200);
            }

            run(both.west, "migrate --cut-over --wait 8s --quiet-period 0s").succeeds("now writable");
        }
    }

    @Test
    void keepsTheOffsetOfAConsumerThatMovedEarlyAndSyncsTheGroupsThatMayBeDescribed() throws Exception {
        try (TwoClusters both = new TwoClusters(dir, WITH_AUTHORIZER)) {
            both.east.http().produceNumbers("orders", 0, 10);
            for (String group : List.of("early", "reset", "secret")) {
                commit(both.eastAdmin, group, 4);
            }
            both.migrate("");

            commit(both.westAdmin, "early", 9);
            commit(both.eastAdmin, "early", 5);
            both.eastAdmin
                    .createAcls(List.of(allow(ResourceType.GROUP, "secret", "ann")))
                    .all()
                    .get();
            commit(both.eastAdmin, "reset", 1);

            both.verify("").fails("unknown (offsets): The committed offsets of group secret could not be read");
            assertThat(committed(both.westAdmin, "early")).isEqualTo(9);
            assertThat(committed(both.westAdmin, "reset")).isEqualTo(1);
            assertThat(run(both.west, "mirror describe").output())
                    .contains("group secret are not mirrored", "would lose their progress")
                    .doesNotContain("would also lose their most recent");
            run(both.west, "migrate --cut-over --wait 0s --quiet-period 0s").fails("group secret");
            run(both.west, "mirror update --exclude-groups secret").succeeds();
            both.cutOver().succeeds("Its consumers have moved here");
            assertThat(committed(both.westAdmin, "early")).isEqualTo(9);
        }
    }

    @Test
    void waitsForClientsOfTheSourceAndRaisesAnAlertForRecordsLeftBehind() throws Exception {
        try (TwoClusters both = new TwoClusters(dir)) {
            both.east.http().createTopic("obsolete", 1);
            both.east.http().produceNumbers("orders", 0, 10);
            commit(both.eastAdmin, "billing", 3);
            both.migrate("");
            both.east.http().delete("/admin/topics/obsolete");
            try (KafkaConsumer<String, String> consumer =
                    Clients.consumer(both.east.bootstrap(), Map.of("group.id", "billing"))) {
                consumer.subscribe(List.of("orders"));
                Await.until(
                        "it has joined",
                        () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
                run(both.west, "migrate --cut-over --wait 0s --quiet-period 1h")
                        .fails(
                                "A producer wrote to orders-0 at the source",
                                "Group billing still has members at the source");
            }
            both.cutOver().succeeds("obsolete was deleted at the source");
            both.verify("").succeeds();

            both.west.http().produceNumbers("orders", 100, 120);
            both.east.http().produceNumbers("orders", 10, 12);

            both.verify("").fails("orders-0 has up to 2 records at the source");
            Await.until(
                    "it is an alert",
                    () -> both.west.http().get("/admin/alerts").body().contains("mirror_records_left_behind"));
            run(both.west, "migrate --undo -y").fails("cannot be undone");
        }
    }

    @Test
    void storesTheRecordsOfAProducerWhoseIdTheSourceIssuedToo() throws Exception {
        try (TwoClusters both = new TwoClusters(dir);
                KafkaProducer<String, String> early = Clients.producer(both.west.bootstrap(), Map.of())) {
            both.west.http().createTopic("local", 1);
            early.send(new ProducerRecord<>("local", "takes the first producer ID"))
                    .get();
            List<String> values =
                    IntStream.range(0, 20).mapToObj(Integer::toString).toList();
            send(both.east, 0, values.subList(0, 10).toArray(String[]::new));
            both.migrate("");
            both.cutOver();

            for (String value : values.subList(10, 20)) {
                early.send(new ProducerRecord<>("orders", value)).get();
            }

            assertThat(CommittedReader.read(both.west.bootstrap(), "orders", 1)).containsExactlyElementsOf(values);
        }
    }

    private static void transact(HttpNode node, String topic, String value) {
        try (KafkaProducer<String, String> producer =
                Clients.producer(node.bootstrap(), Map.of("transactional.id", "billing"))) {
            producer.initTransactions();
            producer.beginTransaction();
            var sent = producer.send(new ProducerRecord<>(topic, value));
            producer.commitTransaction();
            assertThat(sent).isDone();
        }
    }

    @Test
    void givesATransactionalIdThatPredatesTheLinkANewProducerId() throws Exception {
        try (TwoClusters both = new TwoClusters(dir)) {
            both.west.http().createTopic("local", 1);
            transact(both.west, "local", "takes the first producer ID");
            List.of("a", "b", "c").forEach(value -> transact(both.east, "orders", value));
            both.migrate("");
            both.cutOver();

            transact(both.west, "orders", "d");

            Await.untilAsserted(
                    "it is committed",
                    () -> assertThat(CommittedReader.read(both.west.bootstrap(), "orders", 1))
                            .containsExactly("a", "b", "c", "d"));
        }
    }

    @Test
    void migratesAgainAfterARollbackButDoesNotReverse() throws Exception {
        try (TwoClusters both = new TwoClusters(dir)) {
            both.east.http().produceNumbers("orders", 0, 10);
            both.migrate("");
            run(both.west, "mirror failover --all -y").succeeds();
            send(both.west, 0, "same");
            send(both.east, 0, "same", "only east"); // As after 'mirror back': equal records in another leader epoch.

            run(both.west, "mirror reverse back -y --from " + both.east.bootstrap())
                    .fails("Nothing was changed", "orders-0 was written to here from offset 10");
            send(both.west, 0, "still writable");

            both.westAdmin.deleteTopics(List.of("orders")).all().get();
            run(both.west, "mirror delete migration -y").succeeds();
            both.migrate("");
            run(both.west, "migrate --verify").succeeds("no differences");
            assertThat(CommittedReader.read(both.west.bootstrap(), "orders", 1))
                    .hasSize(12)
                    .endsWith("same", "only east");
        }
    }

    @Test
    void agreesWithTheNewSourceAfterBothSidesAddedAPartition() throws Exception {
        try (TwoClusters both = new TwoClusters(dir)) {
            both.east.http().produceNumbers("orders", 0, 10);
            commit(both.eastAdmin, "billing", 8);
            both.migrate("");
            run(both.west, "mirror failover --all -y").succeeds();
            for (Admin admin : List.of(both.eastAdmin, both.westAdmin)) {
                admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                        .all()
                        .get();
            }
            send(both.east, 0, "lost", "lost");
            send(both.east, 1, "lost", "lost");
            send(both.west, 1, "a", "b", "c");
            commit(both.eastAdmin, "billing", 12);
            commit(both.eastAdmin, "only-east", 12);
            configure(both.eastAdmin, TOPIC, "orders", "segment.ms", "7200000");
            configure(both.westAdmin, TOPIC, "orders", "retention.ms", "86400000");

            run(both.east, "mirror reverse west -y --from " + both.west.bootstrap())
                    .succeeds("4 records will be truncated", "no differences");

            assertThat(CommittedReader.read(both.east.bootstrap(), "orders", 2))
                    .hasSize(13)
                    .contains("a", "b", "c")
                    .doesNotContain("lost");
            assertThat(committed(both.eastAdmin, "billing")).isEqualTo(8);
            assertThat(committed(both.eastAdmin, "only-east")).isEqualTo(10);
            assertThat(config(both.eastAdmin, TOPIC, "orders", "retention.ms")).isEqualTo("86400000");
            assertThat(config(both.eastAdmin, TOPIC, "orders", "segment.ms")).isEqualTo("604800000");
        }
    }

    @Test
    void writesBackAddedPartitionsAndLargeRecordsAndNamesTopicsThatStay() throws Exception {
        try (TwoClusters both = new TwoClusters(dir)) {
            configure(both.eastAdmin, TOPIC, "orders", "max.message.bytes", "8000000");
            both.east.http().produceNumbers("orders", 0, 10);
            both.migrate("");
            both.cutOver();
            both.westAdmin
                    .createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            String large = "x".repeat(5_000_000);
            send(both.west, 0, large);
            send(both.west, 1, "a", "b");
            both.west.http().createTopic("refunds", 1);
            both.west.http().produceNumbers("refunds", 0, 1);
            String back = "mirror back -y --finish --quiet-period 0s --to " + both.east.bootstrap();

            run(both.west, back).fails("Replicated 3 records", "different (topics): refunds");
            run(both.west, back + " --exclude-topics refunds").succeeds("no differences", "Applications can resume");

            assertThat(CommittedReader.read(both.east.bootstrap(), "orders", 2))
                    .hasSize(13)
                    .contains("a", "b", large);
            both.verify("").succeeds();
        }
    }
}
