package io.millrace.feature.balancer.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.feature.balancer.runtime.BrokerTracker.Underloaded;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.testkit.ManualClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BrokerTrackerTest {
    private static final TopicId TOPIC = new TopicId(1, 1);
    private static final List<Integer> BROKERS = List.of(1, 2);

    private final ManualClock clock = new ManualClock(0);
    private final BrokerTracker tracker = new BrokerTracker(clock);
    private ClusterState state = ClusterState.empty(1);

    @Test
    void reportsABrokerUntilItHasHalfOfItsShare() {
        List<PartitionRegistration> partitions =
                IntStream.range(0, 20).mapToObj(index -> partitionOn(1, index)).toList();
        apply(new TopicCreated(new TopicRegistration(TOPIC, "orders", Map.of(), partitions)));

        IntStream.range(0, 4).forEach(index -> apply(new PartitionChanged(TOPIC, partitionOn(2, index))));
        assertThat(tracker.underloaded(BROKERS)).containsExactly(new Underloaded(2, 4, 10));
        apply(new PartitionChanged(TOPIC, partitionOn(2, 4)));
        assertThat(tracker.underloaded(BROKERS)).isEmpty();
        apply(new TopicDeleted(TOPIC, BROKERS));
        assertThat(tracker.underloaded(List.of(1, 2, 3))).isEmpty();
    }

    @Test
    void aBrokerIsDownFromItsFailureUntilItIsActive() {
        long failedMs = clock.monotonicMs();
        apply(broker(State.FENCED));
        clock.advanceMs(1_000);

        apply(broker(State.STARTING));
        assertThat(tracker.downSinceMs()).isEqualTo(Map.of(2, failedMs));
        apply(broker(State.ACTIVE));
        assertThat(tracker.downSinceMs()).isEmpty();
    }

    private void apply(MetadataChange change) {
        ClusterState next = state.apply(List.of(change));
        assertThat(tracker.onImage(MetadataDelta.between(state.image(), next.image()))
                        .succeeded())
                .isTrue();
        state = next;
    }

    private static BrokerRegistered broker(State state) {
        return new BrokerRegistered(new BrokerRegistration(2, List.of(), Optional.empty()).withState(state));
    }

    private static PartitionRegistration partitionOn(int broker, int index) {
        return new PartitionRegistration(index, broker, 0, 0, List.of(broker), List.of(broker));
    }
}
