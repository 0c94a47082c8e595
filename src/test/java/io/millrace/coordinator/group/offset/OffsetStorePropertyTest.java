package io.millrace.coordinator.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.testkit.Seeds;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/** Compares {@link CommittedOffsets} with maps that number every write. */
class OffsetStorePropertyTest {

    private static final String GROUP = "g";

    private final CommittedOffsets offsets = new CommittedOffsets();
    private final Map<TopicPartition, CommittedOffset> committed = new HashMap<>();
    private final Map<Long, Map<TopicPartition, CommittedOffset>> pending = new HashMap<>();

    @RepeatedTest(10)
    void holdsWhatPlainMapsHold(RepetitionInfo repetition) {
        Random random = Seeds.random("OffsetStorePropertyTest", repetition.getCurrentRepetition());
        int partitions = 2 + repetition.getCurrentRepetition() * repetition.getCurrentRepetition() * 2;

        for (int step = 0; step < 10_000; step++) {
            TopicPartition partition = new TopicPartition("t" + random.nextInt(3), random.nextInt(partitions));
            boolean shrinking = step / 2_500 % 2 == 1;
            change(random, partition, offset(random, step), shrinking ? 9 : 1);

            assertThat(offsets.find(GROUP, partition)).isEqualTo(Optional.ofNullable(committed.get(partition)));
            assertThat(offsets.hasPending(GROUP, partition))
                    .isEqualTo(pending.values().stream().anyMatch(open -> open.containsKey(partition)));
            if (step % 100 == 0) {
                assertThat(offsets.ofGroup(GROUP)).isEqualTo(committed);
            }
        }

        IntStream.range(0, 3).forEach(producer -> offsets.endTransaction(producer, 0, false));
        offsets.partitionsOf(GROUP).forEach(partition -> offsets.remove(GROUP, partition));
        assertThat(offsets.heapBytes())
                .as("only the epochs of three producers are left")
                .isEqualTo(3 * 88);
    }

    /** The offset is the number of the write. */
    private static CommittedOffset offset(Random random, int step) {
        return new CommittedOffset(
                new TopicId(7, random.nextInt(2)),
                step,
                random.nextInt(5) - 1,
                random.nextInt(10) == 0 ? "m" + step : "",
                random.nextLong(),
                random.nextInt(20) == 0 ? Optional.of(random.nextLong()) : Optional.empty());
    }

    private void change(Random random, TopicPartition partition, CommittedOffset offset, int removalsInTen) {
        long producer = random.nextInt(3);
        if (random.nextInt(10) < removalsInTen) {
            offsets.remove(GROUP, partition);
            committed.remove(partition);
            pending.values().forEach(open -> open.remove(partition));
        } else if (random.nextBoolean()) {
            offsets.put(GROUP, partition, offset);
            committed.put(partition, offset);
        } else if (random.nextInt(10) > 0) {
            offsets.putPending(producer, (short) 0, GROUP, partition, offset);
            pending.computeIfAbsent(producer, id -> new HashMap<>()).put(partition, offset);
        } else {
            boolean commit = random.nextBoolean();
            offsets.endTransaction(producer, 0, commit);
            Map<TopicPartition, CommittedOffset> ended = pending.remove(producer);
            if (commit && ended != null) {
                ended.forEach((where, late) ->
                        committed.merge(where, late, (old, now) -> old.offset() > now.offset() ? old : now));
            }
        }
    }
}
