package io.millrace.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.LogManager;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.SetAsideLog;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.testkit.HostedNode;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 starts with a log of orders-0 that has a record in leader epoch 5. */
class StrayLogsTest {
    private static final TopicId ID = new TopicId(1, 1);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Path directory;
    private final BrokerConfig config;
    private LogManager logs;

    StrayLogsTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        config = BrokerConfig.defaults().with("log.dirs", directory.toString()).with("node.id", "1");
        logs = LogManager.open(config, topic -> TopicConfig.defaults(), SystemClock.INSTANCE);
        PartitionLog log = logs.create(ORDERS, ID, TopicConfig.defaults());
        log.beginLeaderEpoch(5);
        log.append(HostedNode.batch(10), 5, AppendOrigin.CLIENT);
    }

    @AfterEach
    void close() throws IOException {
        logs.close();
    }

    @Test
    void deletesTheLogOfARecordedDeletion() throws IOException {
        start(new TopicDeleted(ID, List.of(1, 2)));

        assertDeleted();
    }

    @Test
    void setsAsideALogOfAnUnknownTopic() throws IOException {
        start();

        assertSetAside(ID.toString());
    }

    @Test
    void setsAsideALogThatReappearsAfterThisBrokerErasedItsTopic() throws IOException {
        start(new TopicDeleted(ID, List.of(2)));

        assertSetAside(ID.toString());
    }

    @Test
    void erasesALogThatReappearsAfterItsTopicWasPurged() throws IOException {
        start(new MetadataChange.TopicPurged(ID, 1, true));

        assertDeleted();
    }

    @Test
    void erasesALogThatWasSetAsideOnceItsTopicIsPurged() throws IOException {
        start();

        start(new MetadataChange.TopicPurged(ID, 1, true));

        assertDeleted();
        assertThat(SetAsideLog.list(directory)).isEmpty();
    }

    @Test
    void setsAsideALogThatReappearsAfterItsTopicExpired() throws IOException {
        start(new MetadataChange.TopicPurged(ID, 1, false));

        assertSetAside(ID.toString());
    }

    @ParameterizedTest
    @CsvSource({"orders, 6, true", "orders, 4, false", "payments, 6, false"})
    void erasesTheLogOfAnExpiredTopicOnlyIfItsNameIsPurgedLater(String name, long version, boolean erased)
            throws IOException {
        MetadataChange expired = new MetadataChange.TopicPurged(ID, 5, false);
        start(expired);

        start(expired, new MetadataChange.TopicPurged(new TopicId(2, 2), version, true, Optional.of(name)));

        assertThat(SetAsideLog.list(directory)).hasSize(erased ? 0 : 1);
    }

    @Test
    void deletesAReplicaThatALaterEpochRemoved() throws IOException {
        start(orders(partition(6, 2, 3)));

        assertDeleted();
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 1_004})
    void setsAsideAReplicaThatOlderMetadataDoesNotList(int leaderEpoch) throws IOException {
        start(orders(partition(leaderEpoch, 2, 3)));

        assertSetAside("does not assign");
    }

    @Test
    void setsAsideAReplicaThatAnUncleanElectionPassedOver() throws IOException {
        start(orders(partition(7, 2).withElection(new ElectionState(List.of(), 6, List.of(), List.of()))));

        assertSetAside("does not assign");
    }

    @Test
    void keepsServingALogThatLostItsTopicId() throws IOException {
        loseTopicId();

        start(orders(partition(5, 1, 2)));

        assertThat(logs.log(ORDERS).orElseThrow().logEnd().offset()).isEqualTo(1);
        assertThat(PartitionMetadataFile.read(directory.resolve("orders-0"))).contains(ID);
    }

    @Test
    void setsAsideALogWithoutTopicIdThatMayBelongToAnEarlierTopic() throws IOException {
        loseTopicId();

        start(new TopicDeleted(new TopicId(9, 9), List.of(1)), orders(partition(5, 1, 2)));

        assertSetAside("no topic ID");
    }

    @Test
    void leavesLaterImagesToTheOwnersOfTheLogs() {
        Vertx vertx = Vertx.vertx();
        ImageListener listener = StrayLogs.inFirstImage(vertx, 1, logs);
        listener.onImage(MetadataDelta.between(image(), image(orders(partition(5, 1)))))
                .await();

        listener.onImage(MetadataDelta.between(image(), image(orders(partition(6, 2)))))
                .await();

        vertx.close().await();
        assertThat(logs.log(ORDERS)).isPresent();
    }

    private void loseTopicId() throws IOException {
        logs.close();
        Files.delete(directory.resolve("orders-0").resolve(PartitionMetadataFile.FILE_NAME));
        logs = LogManager.open(config, topic -> TopicConfig.defaults(), SystemClock.INSTANCE);
    }

    private void start(MetadataChange... changes) throws IOException {
        ClusterState state = ClusterState.empty(2).apply(List.of(changes));
        StrayLogs.execute(
                StartupPlan.preview(
                                config,
                                true,
                                state,
                                DirectoryContents.scan(config.logDirs()),
                                LocalLogs.of(logs, state.image()))
                        .orElseThrow(),
                logs);
    }

    private void assertDeleted() {
        assertThat(directory.resolve("orders-0")).doesNotExist();
        assertThat(logs.setAsideLogs()).isEmpty();
    }

    private void assertSetAside(String reason) throws IOException {
        logs.deleteExpiredFiles();
        assertThat(logs.logs()).isEmpty();
        assertThat(SetAsideLog.list(directory)).hasSize(1).isEqualTo(logs.setAsideLogs());
        assertThat(logs.setAsideLogs().get(0).reason()).contains(reason);
        assertThat(logs.setAsideLogs().get(0).sizeBytes()).isPositive();
    }

    private static PartitionRegistration partition(int leaderEpoch, Integer... replicas) {
        return new PartitionRegistration(
                0, replicas[0], leaderEpoch, leaderEpoch, List.of(replicas), List.of(replicas));
    }

    private static MetadataChange orders(PartitionRegistration partition) {
        return new TopicCreated(new TopicRegistration(ID, "orders", Map.of(), List.of(partition)));
    }

    private static ClusterImage image(MetadataChange... changes) {
        return ClusterState.empty(2).apply(List.of(changes)).image();
    }
}
