package io.millrace.monitoring.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.metrics.Traffic;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopicActivityTest {
    private static final TopicId ORDERS = new TopicId(1, 2);
    private static final TopicId DELETED = new TopicId(3, 4);
    private static final Traffic.Counts WRITE = new Traffic.Counts(1, 70, 1, 0, 0, 0, 0, 0);
    private static final Traffic.Counts READ = new Traffic.Counts(0, 0, 0, 0, 0, 70, 1, 0);
    private static final long DAY_MS = 86_400_000;

    private final ManualClock clock = new ManualClock(1_000);
    private final Path directory;

    TopicActivityTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private TopicActivity open() {
        return new TopicActivity(directory, ORDERS::equals, clock);
    }

    @Test
    void savesTheUseOfAnIdleTopicAtOnceAndForgetsDeletedTopics() {
        TopicActivity activity = open();
        activity.onSample(ORDERS, WRITE);
        activity.onSample(DELETED, WRITE);
        activity.saveIfDue();
        clock.advanceMs(DAY_MS);

        activity.onSample(ORDERS, READ);
        activity.saveIfDue();

        TopicActivity restarted = open();
        restarted.onSample(ORDERS, Traffic.Counts.NONE);
        assertThat(restarted.of(ORDERS)).contains(new TopicTimes(1_000, 1_000L, 1_000 + DAY_MS));
        assertThat(restarted.of(DELETED)).isEmpty();
    }

    @Test
    void aTruncatedFileNeverMakesATopicLookOlder() throws IOException {
        TopicActivity activity = open();
        activity.onSample(ORDERS, READ);
        activity.save();
        Path file = directory.resolve(TopicActivity.FILE_NAME);
        byte[] whole = Files.readAllBytes(file);

        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));

            assertThat(open().of(ORDERS)).isEmpty();
        }
    }

    @Test
    void aReplacedBrokerRestartsTheUnusedTime() {
        assertThat(new TopicTimes(10, 20L, null)
                        .merge(new TopicTimes(90, null, null))
                        .idleSinceMs())
                .isEqualTo(90);
    }
}
