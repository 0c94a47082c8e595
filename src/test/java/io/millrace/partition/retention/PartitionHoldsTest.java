package io.millrace.partition.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.config.topic.TableSettings;
import io.millrace.log.PartitionLog;
import io.millrace.log.RetentionHold;
import io.millrace.log.RetentionHold.OffsetRange;
import io.millrace.log.directory.LogManager;
import io.millrace.log.file.FileOpener;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartitionHoldsTest {
    private static final List<OffsetRange> EXPIRED =
            List.of(new OffsetRange(0, 10, 100), new OffsetRange(10, 20, 100), new OffsetRange(20, 30, 100));

    private final LogManager logs;
    private final PartitionLog log;

    /** Releases a fixed number of segments, both local and remote. */
    private record FixedHold(String configKey, int released) implements PartitionHold {
        @Override
        public int deletableCount(List<OffsetRange> expired, Optional<RemoteLogRange> remote, long nowMs) {
            return Math.min(released, expired.size());
        }

        @Override
        public RetentionHold newRemoteHold() {
            return (expired, nowMs) -> Math.min(released, expired.size());
        }
    }

    /** Keeps everything, unless the disk needs the space. */
    private record YieldingHold(String configKey) implements PartitionHold {
        @Override
        public int deletableCount(List<OffsetRange> expired, Optional<RemoteLogRange> remote, long nowMs) {
            return 0;
        }

        @Override
        public boolean yieldsToDiskSpace() {
            return true;
        }
    }

    PartitionHoldsTest(@TempDir Path dir) throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", dir.toString());
        logs = LogManager.open(config, topic -> TopicConfig.defaults(), SystemClock.INSTANCE, FileOpener.SYSTEM);
        log = logs.create(new TopicPartition("orders", 0), new TopicId(1, 2), TopicConfig.defaults());
    }

    @AfterEach
    void close() throws IOException {
        logs.close();
    }

    private PartitionHolds holds(PartitionHold... holds) {
        return new PartitionHolds(
                log,
                Stream.of(holds)
                        .<PartitionHold.Factory>map(hold -> opened -> hold)
                        .toList());
    }

    private static void assertReleases(PartitionHolds holds, int count) {
        assertThat(holds.localHold(Optional.empty(), 0).deletableCount(EXPIRED, 0))
                .isEqualTo(count);
        assertThat(holds.newRemoteHold().deletableCount(EXPIRED, 0)).isEqualTo(count);
    }

    @Test
    void releasesOnlyWhatEveryHoldReleases() {
        assertReleases(holds(), 3);
        assertReleases(holds(new FixedHold("a", 2), new FixedHold("b", 1)), 1);
        assertReleases(holds(new FixedHold("a", 1), new FixedHold("b", 2)), 1);
    }

    @Test
    void givesUpForDiskSpaceOnlyWhatNoOtherHoldNeeds() {
        PartitionHolds holds = holds(new YieldingHold("a"), new FixedHold("b", 2));

        assertThat(holds.localHold(Optional.empty(), 10).deletableCount(EXPIRED, 0))
                .isOne();
        assertThat(holds.yieldableSegments()).containsExactly(EXPIRED.get(1));
        assertThat(holds.localHold(Optional.empty(), 30).deletableCount(EXPIRED, 0))
                .isEqualTo(2);
    }

    @Test
    void offersNoSegmentsOnceItsPartitionIsOffline() {
        PartitionHolds holds = holds(new YieldingHold("a"));
        holds.localHold(Optional.empty(), 0).deletableCount(EXPIRED, 0);
        assertThat(holds.yieldableSegments()).isNotEmpty();

        holds.onRetentionEnded();

        assertThat(holds.yieldableSegments()).isEmpty();
    }

    @Test
    void keepsEverythingWhileTheConfigAsksForAMissingHold() {
        PartitionHolds without = holds(new FixedHold("other", 3));
        log.updateConfig(TopicConfig.defaults().with(TableSettings.ENABLE_KEY, "true"));

        assertReleases(without, 0);
        assertReleases(holds(new FixedHold(TableSettings.ENABLE_KEY, 2)), 2);

        log.updateConfig(TopicConfig.defaults());
        assertReleases(without, 3);
    }

    @Test
    void keepsATieredTopicWithoutItsHold() {
        BrokerConfig broker = BrokerConfig.defaults()
                .with("remote.log.storage.system.enable", "true")
                .with("remote.store.bucket", "records");
        log.updateConfig(TopicConfig.of(broker, Map.of("remote.storage.enable", "true")));

        assertReleases(holds(), 0);
    }

    @Test
    void releasesExplicitlyDeletedRecordsDespiteAMissingHold() throws IOException {
        log.updateConfig(TopicConfig.defaults().with(TableSettings.ENABLE_KEY, "true"));
        log.truncation().truncateFullyAndStartAt(25, TestFiles.BY_LEADER);

        assertThat(holds().localHold(Optional.empty(), 0).deletableCount(EXPIRED, 0))
                .isEqualTo(2);
    }
}
