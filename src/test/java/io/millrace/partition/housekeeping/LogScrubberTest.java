package io.millrace.partition.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.file.LastCompletion;
import io.millrace.log.AppendOutcome;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.testkit.GatedDisk;
import io.millrace.testkit.HostedNode;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogScrubberTest {
    private static final long START_MS = 4_000_000_000_000L;

    private final ManualClock clock = new ManualClock(START_MS);
    private final Vertx vertx = Vertx.vertx();
    private final BlockingPool pool = new BlockingPool(vertx, "test-scrub", 1);
    private final GatedDisk disk = new GatedDisk();
    private final Path dir;
    private final BrokerConfig config;

    LogScrubberTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        config = BrokerConfig.defaults().with("log.dirs", dir.toString()).with("log.scrub.bytes.per.second", "1000000");
        try (LogManager logs = open()) {
            PartitionLog log = logs.create(
                    new TopicPartition("orders", 0),
                    new TopicId(1, 2),
                    TopicConfig.of(config, Map.of("segment.bytes", "1048576")));
            for (int batch = 0; batch < 3; batch++) {
                assertThat(log.append(HostedNode.batch(600_000), 0, AppendOrigin.CLIENT))
                        .isInstanceOf(AppendOutcome.Appended.class);
            }
        }
    }

    @AfterEach
    void close() {
        HostedNode.await(vertx.close());
    }

    @Test
    void reportsAScanOnlyOnceItHasCompletedAndAlsoAfterARestart() throws IOException {
        LastCompletion last = new LastCompletion(dir.resolve(LogScrubber.COMPLETION_FILE));
        try (LogManager logs = open()) {
            LogScrubber scrubber = new LogScrubber(config.housekeeping(), clock, logs, pool, last);
            HostedNode.await(scrubber.step());
            assertThat(last.completedMs()).isZero();
            clock.advanceMs(5_000);

            finish(scrubber);
        }

        assertThat(last.completedMs()).isEqualTo(START_MS + 5_000);
        assertThat(new LastCompletion(dir.resolve(LogScrubber.COMPLETION_FILE)).completedMs())
                .isEqualTo(START_MS + 5_000);
    }

    @Test
    void aScanThatSkipsAnUnreadableLogHasNotCompleted() throws IOException {
        LastCompletion last = new LastCompletion(dir.resolve(LogScrubber.COMPLETION_FILE));
        try (LogManager logs = open()) {
            disk.failReads();

            finish(new LogScrubber(config.housekeeping(), clock, logs, pool, last));

            disk.repair();
        }
        assertThat(last.completedMs()).isZero();
    }

    @Test
    void aTruncatedFileMeansThatTheTimeIsUnknown() throws IOException {
        new LastCompletion(dir.resolve(LogScrubber.COMPLETION_FILE)).onCompleted(START_MS);
        Path file = dir.resolve(LogScrubber.COMPLETION_FILE);
        byte[] whole = Files.readAllBytes(file);

        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));

            assertThat(new LastCompletion(dir.resolve(LogScrubber.COMPLETION_FILE)).completedMs())
                    .as("%d bytes", length)
                    .isZero();
        }
    }

    private LogManager open() throws IOException {
        return LogManager.open(config, topic -> TopicConfig.defaults(), clock, disk);
    }

    private static void finish(LogScrubber scrubber) {
        for (int step = 0; step < 20; step++) {
            HostedNode.await(scrubber.step());
        }
    }
}
