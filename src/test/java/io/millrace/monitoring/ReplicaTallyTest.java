package io.millrace.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.controller.Changes;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Random;

class ReplicaTallyTest {
    private static final QuorumStatus QUORUM = new QuorumStatus(List.of(1, 2, 3), List.of());

    @SeededTest(rounds = 3, longRounds = 100)
    void countsTheSameAsATallyThatStartsFromNothing(int repetition) {
        Random random = Seeds.random("replica tally", repetition);
        Changes changes = new Changes(random);
        ReplicaTally tally = new ReplicaTally(1, QUORUM, 2);
        ClusterState state = ClusterState.empty(1);

        for (int step = 0; step < 200; step++) {
            state = state.apply(changes.nextCommit(state));
            state = state.apply(state.image().topicsById().keySet().stream()
                    .filter(id -> random.nextInt(20) == 0)
                    .<MetadataChange>map(id -> new TopicConfigChanged(id, Map.of("min.insync.replicas", "1")))
                    .toList());

            ReplicaCounts counts = tally.countsOf(state.image());

            assertThat(counts).isEqualTo(new ReplicaTally(1, QUORUM, 2).countsOf(state.image()));
            assertThat(counts.partitions())
                    .isEqualTo(state.image().topicsById().values().stream()
                            .mapToInt(topic -> topic.partitions().size())
                            .sum());
        }
    }
}
