package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerUnregistered;
import io.millrace.metadata.controller.RegisterBroker.PreviousShutdown;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokerDecisionsTest {
    private final ClusterModel cluster = ClusterModel.of(3, new Random(1));

    @Test
    void aNewBrokerVotesOnceItIsReadyAndKeepsItsVoteWhenItRestarts() {
        start(4);
        start(4);
        assertThat(cluster.state.image().voters()).doesNotContain(4);

        cluster.ready(4);
        start(4);

        assertThat(cluster.state.image().voters()).contains(4);
    }

    @Test
    void removesAStartingBrokerOnlyIfItIsDeadAndAMajorityRemains() {
        start(4);
        cluster.ready(4);
        start(4);

        assertThat(BrokerDecisions.unregister(cluster.state, 4, Set.of(1, 2, 3, 4))
                        .changes())
                .isEmpty();
        assertThat(BrokerDecisions.unregister(cluster.state, 4, Set.of(1)).changes())
                .isEmpty();
        assertThat(BrokerDecisions.unregister(cluster.state, 4, Set.of(1, 2, 3)).changes())
                .containsExactly(new BrokerUnregistered(4));
    }

    @Test
    void keepsABrokerThatIsReadyButNotActiveYet() {
        ClusterState state = cluster.state.apply(List.of(new MetadataChange.BrokerRegistered(
                new BrokerRegistration(4, List.of(), Optional.empty()).withState(BrokerRegistration.State.FENCED))));

        assertThat(BrokerDecisions.unregister(state, 4, Set.of(1, 2, 3, 4)).changes())
                .isEmpty();
        assertThat(BrokerDecisions.unregister(state, 4, Set.of(1, 2, 3)).changes())
                .isNotEmpty();
    }

    private void start(int node) {
        cluster.start(node, PreviousShutdown.CLEAN, Optional.empty());
        cluster.settle();
    }
}
