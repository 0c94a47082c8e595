package io.millrace.feature.mirror.cli.failback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("long")
class FailbackReplicatorTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition QUIET = new TopicPartition("quiet", 0);

    private final Path dir;

    FailbackReplicatorTest(@TempDir Path dir) {
        this.dir = dir;
    }

    private static void leadOver(HttpNode old, HttpNode here) {
        old.http().createTopic("orders", 1);
        old.http().createTopic("quiet", 1);
        old.http().produceNumbers("orders", 0, 10);
        copy(old, here);
    }

    private static void copy(HttpNode old, HttpNode here) {
        here.http()
                .post(
                        "/admin/mirrors",
                        new JsonObject()
                                .put("name", "migration")
                                .put("source", new JsonObject().put("bootstrap.servers", old.bootstrap()))
                                .encode());
        Await.until(
                "it is led over",
                () -> here.http()
                        .post("/admin/mirrors/migration/promote", "{\"quiet_ms\": 0}")
                        .body()
                        .matches("(?s).*\"promoted\":\\[[^]]*\"orders\".*"));
    }

    private static FailbackReplicator wayBack(HttpNode old, HttpNode here) throws Exception {
        FailbackReplicator back = new FailbackReplicator(
                Map.of("bootstrap.servers", here.bootstrap()), Map.of("bootstrap.servers", old.bootstrap()));
        back.begin(Set.of(ORDERS, QUIET));
        return back;
    }

    private static void writeAll(FailbackReplicator back) throws Exception {
        Await.until("nothing is missing there", () -> {
            back.step();
            return back.lag() == 0;
        });
    }

    private static void expect(HttpNode old, int records) {
        assertThat(CommittedReader.read(old.bootstrap(), "orders", 1))
                .containsExactlyElementsOf(
                        IntStream.range(0, records).mapToObj(Integer::toString).toList());
    }

    @Test
    void writesWhatIsNewOnceAlsoWhenItIsStartedAgain() throws Exception {
        try (HttpNode old = HttpNode.start(dir.resolve("old"));
                HttpNode here = HttpNode.start(dir.resolve("here"));
                Admin there = Clients.admin(old.bootstrap())) {
            leadOver(old, here);
            here.http().produceNumbers("orders", 10, 20);
            try (FailbackReplicator back = wayBack(old, here)) {
                writeAll(back);
            }
            expect(old, 20);
            here.http().produceNumbers("orders", 20, 30);

            try (FailbackReplicator back = wayBack(old, here)) {
                writeAll(back);
                assertThat(back.commitGroupOffsets(Map.of("workers", Map.of(ORDERS, new OffsetAndMetadata(30)))))
                        .isEmpty();
            }

            expect(old, 30);
            old.http().produceNumbers("orders", 30, 31);
            long position = Objects.requireNonNull(there.listConsumerGroupOffsets("workers")
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .get(ORDERS))
                    .offset();
            assertThat(old.http()
                            .get("/topics/orders/partitions/0/records?offset=" + position)
                            .body())
                    .contains("\"value\":30,")
                    .doesNotContain("\"value\":29,");
        }
    }

    @Test
    void stopsBeforeARecordThatOnlyTheSourceWouldDelete() throws Exception {
        try (HttpNode old = HttpNode.start(dir.resolve("old"));
                HttpNode here = HttpNode.start(dir.resolve("here"))) {
            leadOver(old, here);
            keepForever(here);
            assertThat(here.http()
                            .post("/api/v1/topics/orders/records?timestamp=1000", "10")
                            .status())
                    .isEqualTo(200);

            try (FailbackReplicator back = wayBack(old, here)) {
                assertThatThrownBy(() -> {
                            while (back.lag() > 0) {
                                back.step();
                            }
                        })
                        .hasMessageContainingAll("offset 10 of orders-0", "retention.ms");
            }

            expect(old, 10);
            keepForever(old);
            try (FailbackReplicator back = wayBack(old, here)) {
                writeAll(back);
            }
            expect(old, 11);
        }
    }

    private static void keepForever(HttpNode node) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            var forever = new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "orders"), List.of(forever)))
                    .all()
                    .get();
        }
    }

    @Test
    void beginsAnewForAClusterThatWasLedOverLaterFromThere() throws Exception {
        try (HttpNode old = HttpNode.start(dir.resolve("old"))) {
            try (HttpNode first = HttpNode.start(dir.resolve("first"))) {
                leadOver(old, first);
                first.http().produceNumbers("orders", 10, 20);
                try (FailbackReplicator back = wayBack(old, first)) {
                    writeAll(back);
                }
            }
            old.http().produceNumbers("orders", 20, 30); // Applications have returned.
            try (HttpNode second = HttpNode.start(dir.resolve("second"))) {
                copy(old, second);
                second.http().produceNumbers("orders", 30, 35);
                try (FailbackReplicator back = wayBack(old, second)) {
                    writeAll(back);
                }
            }
            expect(old, 35);
        }
    }

    @Test
    void reportsNoLossAfterASecondMigrationOfAnEmptyPartition() throws Exception {
        try (HttpNode old = HttpNode.start(dir.resolve("old"));
                HttpNode here = HttpNode.start(dir.resolve("here"));
                Admin there = Clients.admin(old.bootstrap())) {
            leadOver(old, here);
            here.http().produceNumbers("orders", 10, 20);
            try (FailbackReplicator back = wayBack(old, here)) {
                writeAll(back);
                back.finish();
            }
            expect(old, 20);
            there.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(-1)))
                    .all()
                    .get();
            for (String path : List.of("topics/orders", "topics/quiet", "mirrors/migration")) {
                assertThat(here.http().delete("/admin/" + path).status()).isEqualTo(200);
            }
            copy(old, here);
            here.http().produceNumbers("orders", 20, 22);

            try (FailbackReplicator back = wayBack(old, here)) {
                writeAll(back);

                assertThat(back.deleted()).isZero();
            }
            assertThat(CommittedReader.read(old.bootstrap(), "orders", 1)).containsExactly("20", "21");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {13, 18})
    void skipsRecordsThatWereDeletedHereAndRepeatsNoneInALaterRun(int logStart) throws Exception {
        try (HttpNode old = HttpNode.start(dir.resolve("old"));
                HttpNode here = HttpNode.start(dir.resolve("here"));
                Admin admin = Clients.admin(here.bootstrap())) {
            leadOver(old, here);
            here.http().produceNumbers("orders", 10, 20);
            admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(logStart)))
                    .all()
                    .get();

            try (FailbackReplicator back = wayBack(old, here)) {
                writeAll(back);
                assertThat(back.deleted()).isEqualTo(logStart - 10);
            }
            try (FailbackReplicator later = wayBack(old, here)) {
                writeAll(later);
                assertThat(later.deleted())
                        .as("a later run reports the same loss")
                        .isEqualTo(logStart - 10);
            }

            assertThat(CommittedReader.read(old.bootstrap(), "orders", 1))
                    .containsExactly(Stream.concat(
                                    IntStream.range(0, 10).boxed(),
                                    IntStream.range(logStart, 20).boxed())
                            .map(String::valueOf)
                            .toArray(String[]::new));
        }
    }

    private static AclBinding mayAnn(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ann", "*", operation, AclPermissionType.ALLOW));
    }

    @Test
    void needsTheRightsOfAnApplicationThatReadsAndWrites() throws Exception {
        String open = "127.0.0.1:" + FreePorts.next();
        String guarded = "127.0.0.1:" + FreePorts.next();
        try (HttpNode old = HttpNode.start(
                        dir.resolve("old"),
                        "listeners",
                        "PLAINTEXT://" + open + ",SASL_PLAINTEXT://" + guarded,
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users",
                        "User:ANONYMOUS");
                HttpNode here = HttpNode.start(dir.resolve("here"));
                Admin there = Clients.admin(open)) {
            leadOver(old, here);
            here.http().produceNumbers("orders", 10, 20);
            there.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), "ann-secret")))
                    .all()
                    .get();
            there.createAcls(List.of(
                            mayAnn(ResourceType.TOPIC, "*", AclOperation.READ),
                            mayAnn(ResourceType.TOPIC, "*", AclOperation.WRITE),
                            mayAnn(ResourceType.GROUP, "*", AclOperation.READ),
                            mayAnn(ResourceType.TRANSACTIONAL_ID, FailbackReplicator.GROUP, AclOperation.WRITE)))
                    .all()
                    .get();
            Map<String, Object> login = Map.of(
                    "bootstrap.servers",
                    guarded,
                    "security.protocol",
                    "SASL_PLAINTEXT",
                    "sasl.mechanism",
                    "SCRAM-SHA-512",
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\" password=\"ann-secret\";");

            try (FailbackReplicator back =
                    new FailbackReplicator(Map.of("bootstrap.servers", here.bootstrap()), login)) {
                back.begin(Set.of(ORDERS, QUIET));
                writeAll(back);
                assertThat(back.commitGroupOffsets(Map.of("workers", Map.of(ORDERS, new OffsetAndMetadata(20)))))
                        .isEmpty();
            }

            expect(old, 20);
        }
    }

    @Test
    void refusesATopicThatWasWrittenToThereSinceTheCutOver() throws Exception {
        try (HttpNode old = HttpNode.start(dir.resolve("old"));
                HttpNode here = HttpNode.start(dir.resolve("here"))) {
            leadOver(old, here);
            old.http().produceNumbers("orders", 100, 101);
            here.http().produceNumbers("orders", 10, 20);

            assertThatThrownBy(() -> wayBack(old, here))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContaining("Another producer wrote to orders-0");
        }
    }

    @Test
    void refusesATopicThatOthersWroteToBetweenTwoWaysBack() throws Exception {
        try (HttpNode old = HttpNode.start(dir.resolve("old"));
                HttpNode here = HttpNode.start(dir.resolve("here"))) {
            leadOver(old, here);
            here.http().produceNumbers("orders", 10, 20);
            try (FailbackReplicator back = wayBack(old, here)) {
                writeAll(back);
            }
            old.http().produceNumbers("orders", 100, 101);
            here.http().produceNumbers("orders", 20, 21);

            assertThatThrownBy(() -> wayBack(old, here))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContaining("Another producer wrote to orders-0");
        }
    }

    @Test
    void saysThatATransactionIsOpenThereInsteadOfWaitingForItsEnd() throws Exception {
        try (HttpNode old = HttpNode.start(dir.resolve("old"));
                HttpNode here = HttpNode.start(dir.resolve("here"));
                KafkaProducer<String, String> producer =
                        Clients.producer(old.bootstrap(), Map.of("transactional.id", "forgotten"))) {
            leadOver(old, here);
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", 0, null, "open")).get();

            assertThatThrownBy(() -> wayBack(old, here))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContaining("A transaction is open in orders-0 at the source, from offset 10");
        }
    }
}
