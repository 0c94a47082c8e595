package io.millrace.server;

import static io.millrace.metadata.internaltopic.InternalTopics.CONSUMER_OFFSETS;
import static io.millrace.metadata.internaltopic.InternalTopics.TRANSACTION_STATE;
import static io.millrace.testkit.ClientSession.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.Retention;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No admin request makes a coordinator lose or hide its state. */
@Tag("slow")
class CoordinatorStateTest {
    private static final int GROUPS = 20;
    private static final Map<TopicPartition, OffsetAndMetadata> OFFSETS =
            Map.of(new TopicPartition("accounts", 0), new OffsetAndMetadata(7));

    private Path dir;
    private HttpNode node;
    private Admin admin;

    @BeforeEach
    void createBroker(@TempDir Path tempDir) throws IOException {
        dir = tempDir;
        start();
        node.http().createTopic("accounts", 2);
    }

    private void start() throws IOException {
        node = HttpNode.start(
                dir,
                "auto.create.topics.enable",
                "true",
                "num.partitions",
                "1",
                "offsets.topic.num.partitions",
                "3",
                "transaction.state.log.num.partitions",
                "3",
                "share.coordinator.state.topic.num.partitions",
                "3",
                "log.retention.check.interval.ms",
                "50",
                "group.share.min.heartbeat.interval.ms",
                "100",
                "group.share.heartbeat.interval.ms",
                "100",
                "log.cleaner.backoff.ms",
                "50");
        admin = Clients.admin(node.bootstrap());
    }

    @AfterEach
    void stop() {
        admin.close();
        node.close();
    }

    @Test
    void keepsOffsetsInATopicThatAMetadataRequestCreated() throws Exception {
        try (var monitor = Clients.producer(node.bootstrap(), Map.of())) {
            assertThat(monitor.partitionsFor(CONSUMER_OFFSETS)).hasSize(3);
        }
        commitOffsets();

        runRetentionAndRestart();

        assertOffsets();
    }

    @Test
    void rejectsMorePartitionsForOffsets() throws Exception {
        commitOffsets();

        Throwable error = refusal(admin.createPartitions(Map.of(CONSUMER_OFFSETS, NewPartitions.increaseTo(4)))
                .all());

        assertThat(error)
                .isInstanceOf(PolicyViolationException.class)
                .hasMessageContainingAll("committed offsets", "state.protection.enable=false");
        assertOffsets();
    }

    @Test
    void startsAfreshAfterADeliberateDeletion() throws Exception {
        commitOffsets();
        try (ChildProcess command = InProcessCommand.run(
                "topic",
                "alter",
                CONSUMER_OFFSETS,
                "-c",
                "state.protection.enable=false",
                "--bootstrap-server",
                node.bootstrap())) {
            assertThat(command.awaitExit(Await.PATIENCE)).as(command.story()).isZero();
        }

        admin.deleteTopics(List.of(CONSUMER_OFFSETS)).all().get();

        assertThat(admin.listConsumerGroupOffsets("group0")
                        .partitionsToOffsetAndMetadata()
                        .get())
                .isEmpty();
        commitOffsets();
        assertOffsets();
    }

    @Test
    void doesNotAbortOnePartitionOfALiveTransaction() throws Exception {
        assertTransferCommitsDespite(() -> {
            long producerId = admin.describeTransactions(List.of("transfer"))
                    .description("transfer")
                    .get()
                    .producerId();
            try (ChildProcess command = InProcessCommand.run(
                    "transaction",
                    "abort",
                    "--hanging",
                    "accounts-0",
                    "--producer-id",
                    Long.toString(producerId),
                    "--yes",
                    "--bootstrap-server",
                    node.bootstrap())) {
                assertThat(command.awaitExit(Await.PATIENCE)).isEqualTo(1);
                assertThat(command.story()).contains("millrace transaction abort transfer");
            }
        });
    }

    @Test
    void rejectsTheDeletionOfTransactionState() throws Exception {
        assertTransferCommitsDespite(() -> assertThat(
                        refusal(admin.deleteTopics(List.of(TRANSACTION_STATE)).all()))
                .isInstanceOf(PolicyViolationException.class));
    }

    @Test
    void commitsWithATinyMessageSizeLimit() throws Exception {
        assertTransferCommitsDespite(() -> setDefault("message.max.bytes", "100"));
        commitOffsets();

        assertOffsets();
    }

    @SeededTest(rounds = 2, longRounds = 30)
    @RequiresFeature({"queues", "schemas", "iceberg"})
    void keepsAllStateThroughRandomAdminRequests(int repetition) throws Exception {
        var requests = new RandomAdminRequests(admin, node.http(), Seeds.random("CoordinatorStateTest", repetition));
        requests.createTopics();
        CoordinatorWorkload workload = new CoordinatorWorkload(admin);
        for (int round = 0; round < 4; round++) {
            workload.addRound(node, admin, requests::alterTopics);
        }
        workload.verify(node, admin);

        runRetentionAndRestart();

        workload.verify(node, admin);
        workload.addRound(node, admin, () -> {});
    }

    private void assertTransferCommitsDespite(Await.Assertions interference) throws Exception {
        try (var producer = Clients.producer(node.bootstrap(), Map.of("transactional.id", "transfer"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("accounts", 0, "a", "debit")).get();
            producer.send(new ProducerRecord<>("accounts", 1, "b", "credit")).get();
            interference.check();
            producer.commitTransaction();
        }
        Await.untilAsserted(
                "both records are committed",
                () -> assertThat(CommittedReader.read(node.bootstrap(), "accounts", 2))
                        .containsExactlyInAnyOrder("debit", "credit"));
    }

    private void commitOffsets() throws Exception {
        for (int group = 0; group < GROUPS; group++) {
            admin.alterConsumerGroupOffsets("group" + group, OFFSETS).all().get();
        }
    }

    private void assertOffsets() throws Exception {
        for (int group = 0; group < GROUPS; group++) {
            assertThat(admin.listConsumerGroupOffsets("group" + group)
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEqualTo(OFFSETS);
        }
    }

    private void setDefault(String key, String value) throws Exception {
        var operation = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(operation)))
                .all()
                .get();
    }

    private void runRetentionAndRestart() throws Exception {
        setDefault("log.retention.ms", "1");
        Retention.awaitFullRun(admin, node.http());
        stop();
        start();
    }
}
