package io.millrace.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataDelta;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StrayLogsTest {
    private static final TopicId ORDERS = new TopicId(1, 1);
    private static final TopicId DELETED = new TopicId(1, 2);
    private static final TopicId FOREIGN = new TopicId(1, 3);

    private final Vertx vertx = Vertx.vertx();
    private final Path directory;
    private final LogManager logs;
    private final ImageListener listener;

    StrayLogsTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", directory.toString());
        logs = LogManager.open(config, topic -> TopicConfig.defaults(), SystemClock.INSTANCE);
        listener = StrayLogs.inFirstImage(vertx, 1, logs, () -> Set.of(DELETED));
    }

    @AfterEach
    void close() throws IOException {
        vertx.close().await();
        logs.close();
    }

    @Test
    void removesWhatWasReassignedOrDeletedDuringStartupAndKeepsUnknownTopics() throws IOException {
        create("orders", 0, ORDERS);
        create("orders", 1, ORDERS);
        create("deleted", 0, DELETED);
        create("foreign", 0, FOREIGN);

        publishOrdersWithPartitionOneElsewhere();

        assertThat(logs.logs())
                .extracting(log -> log.topicPartition().toString())
                .containsExactlyInAnyOrder("orders-0", "foreign-0");
        assertThat(directory.resolve("orders-1")).doesNotExist();
        assertThat(directory.resolve("deleted-0")).doesNotExist();
    }

    @Test
    void leavesLaterImagesToTheOwnersOfTheLogs() throws IOException {
        publishOrdersWithPartitionOneElsewhere();
        create("orders", 1, ORDERS);

        publishOrdersWithPartitionOneElsewhere();

        assertThat(directory.resolve("orders-1")).isDirectory();
    }

    private void create(String topic, int partition, TopicId id) throws IOException {
        logs.create(new TopicPartition(topic, partition), id, TopicConfig.defaults());
    }

    private void publishOrdersWithPartitionOneElsewhere() {
        List<PartitionRegistration> partitions = List.of(
                new PartitionRegistration(0, 2, 0, 0, List.of(2, 1), List.of(2)),
                new PartitionRegistration(1, 2, 0, 0, List.of(2, 3), List.of(2, 3)));
        ClusterState empty = ClusterState.empty(2);
        ClusterImage image = empty.apply(
                        List.of(new TopicCreated(new TopicRegistration(ORDERS, "orders", Map.of(), partitions))))
                .image();
        listener.onImage(MetadataDelta.between(empty.image(), image)).await();
    }
}
