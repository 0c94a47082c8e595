package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.OperationError;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.log.file.LogFiles;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.RecordSlice;
import io.millrace.testkit.Seeds;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Idempotent producers on two replicas whose heap holds only a few of them, through restarts, crashes and leader changes. The naive
 * twin is the list of all batches in the log.
 */
class ProducerEvictionPropertyTest {
    private static final long LIMIT_BYTES = 8_192;
    private static final int STEPS = 3_000;
    private static final TopicConfig CONFIG = TopicConfig.defaults().with("segment.bytes", "40000");

    private record Batch(long producerId, int epoch, int sequence, int count, long offset) {}

    private final List<Batch> twin = new ArrayList<>();

    private static HeapBudget smallHeap() {
        return new HeapBudget(1 << 30, Map.of(HeapUse.PRODUCERS, LIMIT_BYTES));
    }

    @RepeatedTest(4)
    void aRetryIsNeitherDuplicatedNorLost(RepetitionInfo repetition, @TempDir Path directory) throws IOException {
        Random random = Seeds.random("ProducerEvictionPropertyTest", repetition.getCurrentRepetition());
        HeapBudget heap = smallHeap();
        try (LogFixture first = new LogFixture(directory.resolve("a"), CONFIG, heap);
                LogFixture second = new LogFixture(directory.resolve("b"), CONFIG, smallHeap())) {
            LogFixture leader = first;
            for (int step = 0; step < STEPS; step++) {
                LogFixture follower = leader == first ? second : first;
                int choice = random.nextInt(1_000);
                if (choice < 3) {
                    leader.restart();
                } else if (choice < 6) {
                    leader.crash(directory.resolve("crash" + step), partition -> {});
                } else if (choice < 12) {
                    leader.log().truncation().truncateTo(follower.log().logEnd().offset(), TestFiles.BY_LEADER);
                    twin.removeIf(
                            batch -> batch.offset() >= follower.log().logEnd().offset());
                    leader = follower;
                } else if (choice < 60) {
                    replicate(leader, follower);
                } else if (choice < 600 || twin.isEmpty()) {
                    produce(leader, random.nextInt(4) == 0 ? random.nextInt(5) : random.nextInt(1_000), random);
                } else {
                    retry(leader, twin.get(random.nextInt(twin.size())));
                }
                assertThat(heap.account(HeapUse.PRODUCERS).usedBytes()).isLessThan(LIMIT_BYTES + 2_000);
            }
            for (Batch batch : twin) {
                retry(leader, batch);
            }
            assertThat(spillFiles(leader)).isNotEmpty();
        }
        assertThat(heap.account(HeapUse.PRODUCERS).usedBytes()).isZero();
    }

    @Test
    void rebuildsEvictedStateWhoseFilesWereDeleted(@TempDir Path directory) throws IOException {
        try (LogFixture log = crowded(directory)) {
            for (String name : spillFiles(log)) {
                Files.delete(log.partitionDirectory().resolve(name));
            }

            assertThatThrownBy(() -> retry(log, twin.get(0))).isInstanceOf(IOException.class);

            for (Batch batch : twin) {
                retry(log, batch);
            }
        }
    }

    @Test
    void aCleanStopLeavesNoSpillFiles(@TempDir Path directory) throws IOException {
        LogFixture log = crowded(directory);

        log.close();

        assertThat(spillFiles(log)).isEmpty();
    }

    private LogFixture crowded(Path directory) throws IOException {
        LogFixture log = new LogFixture(directory, CONFIG, smallHeap());
        Random random = new Random(1);
        for (int producerId = 0; producerId < 500; producerId++) {
            produce(log, producerId, random);
        }
        assertThat(spillFiles(log)).isNotEmpty();
        return log;
    }

    private void produce(LogFixture leader, long producerId, Random random) throws IOException {
        List<Batch> earlier = batchesOf(producerId);
        int epoch = 0;
        int sequence = 0;
        if (!earlier.isEmpty()) {
            Batch last = earlier.get(earlier.size() - 1);
            Batch afterGap = new Batch(producerId, last.epoch(), last.sequence() + last.count() + 1, 1, -1);
            assertRejected(send(leader, afterGap), OperationError.Reason.OUT_OF_ORDER_SEQUENCE);
            boolean bumps = random.nextInt(30) == 0;
            epoch = last.epoch() + (bumps ? 1 : 0);
            sequence = bumps ? 0 : last.sequence() + last.count();
        }
        long offset = leader.log().logEnd().offset();
        Batch batch = new Batch(producerId, epoch, sequence, 1 + random.nextInt(3), offset);
        assertThat(send(leader, batch)).as("%s", batch).isInstanceOf(AppendOutcome.Appended.class);
        twin.add(batch);
    }

    private void retry(LogFixture leader, Batch batch) throws IOException {
        List<Batch> all = batchesOf(batch.producerId());
        AppendOutcome outcome = send(leader, batch);
        if (batch.epoch() < all.get(all.size() - 1).epoch()) {
            assertRejected(outcome, OperationError.Reason.INVALID_PRODUCER_EPOCH);
        } else if (all.size() - all.indexOf(batch) > 5) {
            assertThat(outcome).as("%s", batch).isInstanceOf(AppendOutcome.OldDuplicate.class);
        } else {
            assertThat(outcome)
                    .as("%s", batch)
                    .isInstanceOfSatisfying(
                            AppendOutcome.Duplicate.class,
                            duplicate -> assertThat(duplicate.baseOffset()).isEqualTo(batch.offset()));
        }
    }

    private List<Batch> batchesOf(long producerId) {
        return twin.stream().filter(batch -> batch.producerId() == producerId).toList();
    }

    private static AppendOutcome send(LogFixture leader, Batch batch) throws IOException {
        return leader.log()
                .append(
                        leader.producerBatch(batch.producerId(), batch.epoch(), batch.sequence(), batch.count()),
                        0,
                        AppendOrigin.CLIENT);
    }

    private static void assertRejected(AppendOutcome outcome, OperationError.Reason reason) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        AppendOutcome.Rejected.class,
                        refused -> assertThat(refused.error().reason()).isEqualTo(reason));
    }

    private static void replicate(LogFixture leader, LogFixture follower) throws IOException {
        while (follower.log().logEnd().offset() < leader.log().logEnd().offset()) {
            try (RecordSlice slice = leader.slice(follower.log().logEnd().offset(), 1 << 20)) {
                assertThat(follower.log().append(RecordSlice.copyOf(slice), 0, AppendOrigin.REPLICATION))
                        .isInstanceOf(AppendOutcome.Appended.class);
            }
        }
    }

    private static List<String> spillFiles(LogFixture log) throws IOException {
        return log.files().stream()
                .filter(name -> name.startsWith(LogFiles.PRODUCER_SPILL))
                .toList();
    }
}
