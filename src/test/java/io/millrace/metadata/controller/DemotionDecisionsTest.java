package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.Demotion;
import io.millrace.metadata.Demotion.Cause;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.proposal.IsrDecisions;
import io.millrace.metadata.controller.proposal.IsrMember;
import io.millrace.metadata.controller.proposal.IsrProposal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DemotionDecisionsTest {
    private static final TopicId TOPIC = new TopicId(1, 2);

    private final BrokerConfig config = BrokerConfig.defaults();
    private final ControllerTasks tasks = new ControllerTasks(config);
    private final Map<Integer, UUID> members = new HashMap<>();
    private ClusterState state = ClusterState.empty(1);

    @Test
    void aSlowControllerLosesItsPartitionsAndItsRole() {
        given(2, 1, 2, 3);

        demote(1, Cause.SLOW_DISK);

        assertThat(partition().leader()).isEqualTo(2);
        assertThat(partition().isr()).containsExactly(2, 3);
        assertThat(ControllerElection.decide(state, 2, members))
                .containsExactly(new MetadataChange.ControllerElected(2, 2));
        assertThat(tasks.decide(state, members)).isEmpty();
    }

    @Test
    void theOtherEndOfABrokenLinkDoesNotTakeOver() {
        given(2, 1, 2, 3);

        demote(1, Cause.BROKEN_LINK, 2);

        assertThat(partition().leader()).isEqualTo(3);
        assertThat(partition().isr()).containsExactly(2, 3);
        assertThat(tasks.decide(state, members)).isEmpty();
    }

    @Test
    void anUnresponsiveLeaderStaysUntilItIsFenced() {
        given(2, 1, 2, 3);

        demote(1, Cause.UNRESPONSIVE);

        assertThat(partition().leader()).isEqualTo(1);
        assertThat(tasks.decide(state, members)).isEmpty();
        fence(1);
        assertThat(state.image().demotedBroker()).isEmpty();
    }

    @Test
    void keepsTwoReplicasInSync() {
        given(1, 1, 2);

        demote(1, Cause.SLOW_DISK);

        assertThat(partition().leader()).isEqualTo(2);
        assertThat(partition().isr()).containsExactly(1, 2);
        assertThat(tasks.rebalance(state.image(), 0)).isEmpty();
    }

    @Test
    void keepsMinInsyncReplicas() {
        given(3, 1, 2, 3);

        demote(3, Cause.SLOW_DISK);

        assertThat(partition().isr()).containsExactly(1, 2, 3);
    }

    @Test
    void theOnlyReplicaKeepsLeading() {
        given(1, 1);

        demote(1, Cause.SLOW_DISK);

        assertThat(partition().leader()).isEqualTo(1);
    }

    @Test
    void demotesOneBrokerAtATime() {
        given(2, 1, 2, 3);
        demote(3, Cause.SLOW_DISK);

        demote(2, Cause.SLOW_DISK);

        assertThat(state.image().isDemoted(2)).isFalse();
        fence(3);
        demote(2, Cause.SLOW_DISK);
        assertThat(Stream.of(1, 2, 3).filter(state.image()::isDemoted)).containsExactly(2);
    }

    @Test
    void rejoinsOnlyAfterItIsReinstated() {
        given(2, 1, 2, 3);
        demote(3, Cause.UNRESPONSIVE);
        assertThat(propose(1, 2, 3)).isEmpty();

        state = state.apply(BrokerDecisions.reinstate(state, 3).changes());

        assertThat(propose(1, 2, 3)).hasSize(1);
    }

    @Test
    void rejoinsWhenAnotherBrokerFails() {
        given(2, 1, 2, 3);
        demote(3, Cause.SLOW_DISK);

        fence(2);

        state = state.apply(propose(1, 3));
        assertThat(partition().isr()).containsExactly(1, 3);
        assertThat(tasks.decide(state, members)).isEmpty();
    }

    private void given(int minIsr, Integer... replicas) {
        for (int id = 1; id <= 3; id++) {
            BrokerRegistration broker = new BrokerRegistration(id, List.of(), Optional.empty());
            members.put(id, broker.incarnation());
            state = state.apply(List.of(new BrokerRegistered(broker)));
        }
        PartitionRegistration partition =
                new PartitionRegistration(0, replicas[0], 0, 0, List.of(replicas), List.of(replicas));
        state = state.apply(List.of(
                new MetadataChange.FeatureLevelRaised(ChangeKind.HIGHEST),
                new MetadataChange.ControllerElected(1, 1),
                new MetadataChange.TopicCreated(new TopicRegistration(
                        TOPIC,
                        "orders",
                        Map.of("min.insync.replicas", Integer.toString(minIsr)),
                        List.of(partition)))));
    }

    private void demote(int broker, Cause cause, Integer... unreached) {
        state = state.apply(new BrokerDecisions(config)
                .demote(state, broker, new Demotion(cause, "of a test"), Set.of(unreached))
                .changes());
    }

    private void fence(int broker) {
        members.remove(broker);
        state = state.apply(tasks.decide(state, members));
    }

    private List<MetadataChange> propose(Integer... isr) {
        PartitionRegistration current = partition();
        List<IsrMember> proposed = Stream.of(isr)
                .map(broker -> new IsrMember(broker, IsrMember.ANY_EPOCH))
                .toList();
        return new IsrDecisions(config)
                .change(
                        state,
                        new IsrProposal(
                                TOPIC, 0, current.leader(), current.leaderEpoch(), current.partitionEpoch(), proposed))
                .changes();
    }

    private PartitionRegistration partition() {
        return state.image().topic(TOPIC).orElseThrow().partitions().get(0);
    }
}
