package io.millrace.metadata.delta;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Changes;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataDeltaTest {
    @SeededTest(rounds = 3, longRounds = 100)
    void equalsAComparisonOfEverythingAfterCommitsAndAfterSnapshots(int repetition) {
        RandomGenerator random = Seeds.random("metadata delta", repetition);
        Changes changes = new Changes(random);
        ClusterState state = ClusterState.empty(1);

        for (int step = 0; step < 150; step++) {
            ClusterImage before = state.image();
            for (int commits = random.nextInt(1, 4); commits > 0; commits--) {
                state = state.apply(changes.nextCommit(state));
            }
            if (random.nextInt(10) == 0) {
                state = ClusterState.empty(1).apply(state.toChanges());
            }

            assertMatchesFullComparison(before, state.image());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 32, 33, 1_024, 1_025, 40_000})
    void reportsOnlyTheChangedPartitionsOfATopicOfAnySize(int size) {
        TopicId id = new TopicId(1, 1);
        List<PartitionRegistration> partitions = new ArrayList<>(IntStream.range(0, size)
                .mapToObj(index -> new PartitionRegistration(index, 1, 0, 0, List.of(1, 2), List.of(1, 2)))
                .toList());
        ClusterState before = ClusterState.empty(1)
                .apply(List.of(new MetadataChange.TopicCreated(new TopicRegistration(id, "a", Map.of(), partitions))));
        PartitionRegistration first = partitions.get(0).withIsr(List.of(1));
        PartitionRegistration last = partitions.get(size - 1).withIsr(List.of(1));

        ClusterState after = before.apply(
                List.of(new MetadataChange.PartitionChanged(id, last), new MetadataChange.PartitionChanged(id, first)));

        TopicDelta topic = MetadataDelta.between(before.image(), after.image())
                .changedTopics()
                .get(0);
        assertThat(topic.changedPartitions()).containsExactly(first, last);
        assertThat(topic.configChanged()).isFalse();
        assertThat(topic.previous().orElseThrow().partitions()).isEqualTo(partitions);
        partitions.set(0, first);
        partitions.set(size - 1, last);
        assertThat(topic.current().partitions()).isEqualTo(partitions);
    }

    private static void assertMatchesFullComparison(ClusterImage before, ClusterImage after) {
        MetadataDelta delta = MetadataDelta.between(before, after);

        assertThat(delta.deletedTopics())
                .containsExactlyInAnyOrderElementsOf(before.topicsById().values().stream()
                        .filter(topic -> after.topic(topic.id()).isEmpty())
                        .toList());
        assertThat(delta.changedTopics())
                .containsExactlyInAnyOrderElementsOf(after.topicsById().values().stream()
                        .filter(topic -> !before.topic(topic.id()).equals(Optional.of(topic)))
                        .map(topic -> compare(before.topic(topic.id()), topic))
                        .toList());
        assertThat(delta.changedBrokers())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 3)
                        .boxed()
                        .filter(id -> !Objects.equals(
                                before.brokers().get(id), after.brokers().get(id)))
                        .toList());
    }

    private static TopicDelta compare(Optional<TopicRegistration> before, TopicRegistration after) {
        List<PartitionRegistration> changed = new ArrayList<>(after.partitions());
        before.ifPresent(topic -> changed.removeAll(topic.partitions()));
        return new TopicDelta(before, after, changed);
    }
}
