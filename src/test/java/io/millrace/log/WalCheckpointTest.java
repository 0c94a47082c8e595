package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;

/** A WAL that wraps around several times, one file at a time. */
class WalCheckpointTest {
    private static final int ACTIVE_PARTITIONS = 8;
    private static final int WRITES_PER_NEW_PARTITION = 45;

    /** Partitions keep falling idle, so that no later fsync makes up for one that a checkpoint has skipped. */
    @SeededTest(rounds = 2, longRounds = 30)
    void recyclesNoEntryThatASegmentStillNeeds(int repetition, @TempDir Path home) throws IOException {
        Random random = Seeds.random("WAL checkpoints", repetition);
        Map<TopicPartition, Long> flushed = new HashMap<>();
        int[] active = IntStream.range(0, ACTIVE_PARTITIONS).toArray();
        try (WalFixture fixture = new WalFixture(home)) {
            for (int write = 0; write < 4_000; write++) {
                int slot = random.nextInt(ACTIVE_PARTITIONS);
                if (random.nextInt(WRITES_PER_NEW_PARTITION) == 0) {
                    active[slot] += ACTIVE_PARTITIONS;
                }
                var partition = new TopicPartition("t", active[slot]);
                PartitionLog log = fixture.create(partition);
                WalFixture.append(log, 0, 20, write);
                WalFixture.flush(log);
                flushed.merge(partition, 1L, Long::sum);
                if (random.nextInt(6) == 0) { // So that checkpoints also start in the middle of a file.
                    fixture.maintain();
                }
            }

            fixture.losePower();

            flushed.forEach((partition, count) -> assertThat(
                            fixture.log(partition).logEnd().offset())
                    .as("%s", partition)
                    .isEqualTo(count));
        }
    }
}
