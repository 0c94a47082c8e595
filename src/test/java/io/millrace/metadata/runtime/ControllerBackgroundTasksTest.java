package io.millrace.metadata.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.broker.Membership;
import io.millrace.metadata.controller.ControllerTasks;
import io.millrace.testkit.ManualClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 is the controller and the preferred replica of a partition that broker 2 leads. */
class ControllerBackgroundTasksTest {
    private static final TopicId ID = new TopicId(1, 1);
    private static final Map<Integer, UUID> MEMBERS = Map.of(1, new UUID(1, 1), 2, new UUID(2, 2));

    private final ManualClock clock = new ManualClock(0);
    private final BrokerConfig config = BrokerConfig.defaults().with("node.id", "1");
    private final ControllerBackgroundTasks tasks =
            new ControllerBackgroundTasks(config, new AllRunning(), new ControllerTasks(config), clock);

    @ParameterizedTest
    @CsvSource({"FENCED, 1", "ACTIVE, 2"})
    void restoresPreferredLeadersEarlyOnlyAfterAFullOutage(BrokerRegistration.State initial, int leader) {
        ClusterState state = ClusterState.empty(1)
                .apply(List.of(
                        registered(1, initial),
                        registered(2, initial),
                        new MetadataChange.ControllerElected(1, 1),
                        new MetadataChange.TopicCreated(new TopicRegistration(
                                ID,
                                "orders",
                                Map.of(),
                                List.of(new PartitionRegistration(0, 2, 1, 1, List.of(1, 2), List.of(1, 2)))))));

        for (int second = 0; second < 10; second++) {
            state = state.apply(tasks.decide(state));
            clock.advanceMs(1_000);
        }

        assertThat(state.image().topic(ID).orElseThrow().partitions().get(0).leader())
                .isEqualTo(leader);
    }

    private static MetadataChange registered(int nodeId, BrokerRegistration.State state) {
        return new MetadataChange.BrokerRegistered(
                new BrokerRegistration(nodeId, new UUID(nodeId, nodeId), 1, List.of(), Optional.empty(), state, false));
    }

    private static final class AllRunning implements Membership {
        @Override
        public Map<Integer, UUID> members() {
            return MEMBERS;
        }

        @Override
        public Map<Integer, Integer> supportedLevels() {
            return Map.of(1, ChangeKind.HIGHEST, 2, ChangeKind.HIGHEST);
        }

        @Override
        public Set<Integer> stopped() {
            return Set.of();
        }

        @Override
        public void onChange(Runnable listener) {
            // The members never change.
        }
    }
}
