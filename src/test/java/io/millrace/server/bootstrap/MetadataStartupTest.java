package io.millrace.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.log.StandaloneClusterStore;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataStartupTest {
    @Test
    void removesTheLogsOfATopicWhoseDeletionACrashInterrupted(@TempDir Path directory) throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", directory.toString());
        TopicId deleted = new TopicId(1, 2);
        try (StandaloneClusterStore store = StandaloneClusterStore.open(directory, config.nodeId());
                LogManager logs = LogManager.open(config, topic -> TopicConfig.defaults(), new ManualClock(0))) {
            logs.create(new TopicPartition("deleted", 0), deleted, TopicConfig.defaults());
            logs.create(new TopicPartition("kept", 0), new TopicId(3, 4), TopicConfig.defaults());
            start(config, store, logs);
            store.commit(
                    List.of(new TopicDeleted(deleted, List.of(config.nodeId()))),
                    store.state().image().version());

            start(config, store, logs);

            assertThat(directory.resolve("deleted-0")).doesNotExist();
            assertThat(directory.resolve("kept-0")).isDirectory();
            assertThat(store.state().image().topic("deleted")).isEmpty();
        }
    }

    private static void start(BrokerConfig config, ClusterStore store, LogManager logs) throws IOException {
        MetadataStartup startup = new MetadataStartup(config, new Random(1), false, false);
        ClusterImage image = store.state().image();
        StartupEvidence evidence = StartupEvidence.weigh(
                config, startup, image, DirectoryContents.scan(config.logDirs()), LocalLogs.of(logs, image));
        StrayLogs.execute(
                startup.commit(store, state -> StartupPlan.decide(config.nodeId(), evidence, state))
                        .orElseThrow(),
                logs);
    }
}
