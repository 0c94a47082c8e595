package io.millrace.http.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.http.cluster.OffsetSelector;
import io.millrace.metadata.TopicRegistration;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client resumes at offset 5 of partition 0, which another member or its own previous stream still has. It is assigned partition 1. */
class GroupStreamTest {
    private static final TopicRegistration TOPIC = new TopicRegistration(new TopicId(1, 1), "t", Map.of(), List.of());

    private final ManualClock clock = new ManualClock(0);
    private final Map<Integer, Long> committed = new HashMap<>(Map.of(0, 6L, 1, 30L));
    private Set<Integer> assigned = Set.of(1);
    private final StreamPositions positions = new StreamPositions(TOPIC.id(), new StreamPositionsTest.Store(), clock);
    private final GroupStream stream = new GroupStream(
            clock,
            new Member(),
            (topic, fromLatest) -> Future.succeededFuture(committed),
            (selector, partition) -> Future.succeededFuture(Outcome.done(77L)),
            new OffsetSelector.Latest());

    @BeforeEach
    void resume() {
        stream.resume(Map.of(0, 5L));
        assertThat(update()).isEqualTo(Map.of(0, 5L, 1, 30L));
        assertThat(positions.limit(0)).isEqualTo(6);
        positions.move(0, 6);
    }

    private Map<Integer, Long> update() {
        assertThat(stream.update(TOPIC, positions).succeeded()).isTrue();
        return positions.offsets();
    }

    @Test
    void leavesAReplayedPartitionToItsOwner() {
        positions.move(1, 31);

        assertThat(update()).isEqualTo(Map.of(1, 31L));
        assertThat(committed).isEqualTo(Map.of(0, 6L, 1, 31L));
    }

    @Test
    void replaysWhatThePreviousConnectionCommittedBeforeItEnded() {
        update();
        committed.put(0, 9L);
        assigned = Set.of(0, 1);

        assertThat(update()).containsEntry(0, 6L);
        assertThat(committed).as("a replay moves nothing back").containsEntry(0, 9L);
    }

    @Test
    void replaysNothingForAPartitionThatIsAssignedMuchLater() {
        update();
        clock.advanceMs(GroupStream.RESUMPTION_MS + 1);
        committed.put(0, 9L);
        assigned = Set.of(0, 1);

        assertThat(update()).containsEntry(0, 9L);
    }

    @Test
    void doesNotCommitARevokedPartition() {
        update();
        positions.move(1, 35);
        committed.put(1, 40L);
        assigned = Set.of();

        assertThat(update()).isEmpty();
        assertThat(committed).containsEntry(1, 40L);
    }

    @Test
    void commitsWhereANewPartitionStarts() {
        assigned = Set.of(1, 2);

        update();

        assertThat(committed).containsEntry(2, 77L);
    }

    @Test
    void forgetsTheOffsetsOfADeletedTopic() {
        committed.putAll(Map.of(0, 9L, 1, 0L));
        assigned = Set.of(0, 1);
        positions.assign(Map.of(), Map.of());

        stream.resume(Map.of());

        assertThat(update()).isEqualTo(Map.of(0, 9L, 1, 0L));
    }

    private final class Member implements StreamGroup {
        @Override
        public Future<Set<Integer>> assignment(TopicRegistration topic) {
            return Future.succeededFuture(assigned);
        }

        @Override
        public Future<Map<Integer, Long>> committed(TopicRegistration topic) {
            return Future.succeededFuture(Map.copyOf(committed));
        }

        @Override
        public Future<?> commit(TopicRegistration topic, Map<Integer, Long> offsets) {
            committed.putAll(offsets);
            return Future.succeededFuture();
        }

        @Override
        public void keepAlive() {}

        @Override
        public void abandon() {}

        @Override
        public void close() {}
    }
}
