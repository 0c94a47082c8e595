package io.millrace.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.testkit.FakeCluster;
import io.millrace.testkit.ManualClock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MajorityMonitorTest {
    private final FakeCluster members = new FakeCluster();
    private ClusterState state = ClusterState.empty(-1);
    private final MajorityMonitor majority =
            new MajorityMonitor(members, () -> state.image(), new ProcessPauseDetector(new ManualClock(0), 5_000));

    @Test
    void aNodeThatSeesAMajorityIsNotSeparated() {
        registerAndJoin(1, 2, 3);

        members.leave(3);

        assertThat(majority.get()).isEmpty();
    }

    @Test
    void aNodeThatSeesOnlyItselfIsSeparatedUntilAnotherIsBack() {
        registerAndJoin(1, 2, 3);

        members.leave(2);
        members.leave(3);
        boolean alone = majority.get().isPresent();
        members.join(2, new UUID(2, 2));

        assertThat(alone).isTrue();
        assertThat(majority.get()).isEmpty();
    }

    @Test
    void halfOfTheNodesAreNoMajority() {
        registerAndJoin(1, 2, 3, 4);

        members.leave(3);
        members.leave(4);

        assertThat(majority.get()).isPresent();
    }

    @Test
    void nodesThatAreNotRegisteredDoNotCount() {
        registerAndJoin(1, 2, 3);
        members.join(8, new UUID(8, 8));

        members.leave(2);
        members.leave(3);

        assertThat(majority.get()).isPresent();
    }

    @Test
    void aSilentMajorityStopsWritesBeforeItIsDropped() {
        registerAndJoin(1, 2, 3);

        members.silence(2);
        boolean withOneSilent = majority.get().isPresent();
        members.silence(2, 3);
        boolean withTwoSilent = majority.get().isPresent();
        members.silence();

        assertThat(withOneSilent).isFalse();
        assertThat(withTwoSilent).isTrue();
        assertThat(majority.get()).isEmpty();
    }

    private void registerAndJoin(int... nodes) {
        for (int node : nodes) {
            state = state.apply(
                    List.of(new BrokerRegistered(new BrokerRegistration(node, List.of(), Optional.empty()))));
            members.join(node, new UUID(node, node));
        }
        var _ = majority.onImage(MetadataDelta.between(state.image(), state.image()));
    }
}
