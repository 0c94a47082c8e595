package io.millrace.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncompleteReplicasTest {
    private static final TopicId ID = new TopicId(1, 2);

    @Test
    void onlyTheReplicasInADirectoryThatLostItsWalLeaveTheIsr(@TempDir Path home) throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", home.resolve("a") + "," + home.resolve("b"));
        List<Integer> brokers = List.of(1, 2);
        List<PartitionRegistration> partitions = List.of(
                new PartitionRegistration(0, 2, 0, 0, brokers, brokers),
                new PartitionRegistration(1, 2, 0, 0, brokers, brokers));
        ClusterState state = ClusterState.empty(1)
                .apply(List.of(new MetadataChange.TopicCreated(new TopicRegistration(ID, "t", Map.of(), partitions))));
        try (LogManager logs = LogManager.open(config, topic -> TopicConfig.defaults(), new ManualClock(0))) {
            PartitionLog affected = logs.create(new TopicPartition("t", 0), ID, TopicConfig.defaults());
            logs.create(new TopicPartition("t", 1), ID, TopicConfig.defaults());
            Path marker = Files.createFile(affected.directory().resolveSibling("millrace.wal-lost"));
            IncompleteReplicas incomplete = new IncompleteReplicas(1, logs);

            ClusterState after = state.apply(incomplete.leaveIsr(state).changes());
            assertThat(marker).exists();
            incomplete.truncate(after);

            assertThat(after.image().topic(ID).orElseThrow().partitions())
                    .map(PartitionRegistration::isr)
                    .containsExactly(List.of(2), brokers);
            assertThat(marker).doesNotExist();
        }
    }
}
