package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.placement.BrokerRetirement;
import io.millrace.metadata.controller.startup.QuorumLossDecisions;
import io.millrace.metadata.controller.startup.QuorumLossDecisions.Losses;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QuorumLossDecisionsTest {
    private final ClusterModel cluster = ClusterModel.of(3, new Random(5));

    @Test
    void whatIsInSyncOnTheNodesThatAreLeftIsWholeAndTheRestIsNamed() {
        cluster.create("late", List.of(1, 2, 3));
        cluster.kill(3);
        cluster.settle();
        cluster.create("whole", List.of(2, 3));
        cluster.create("gone", List.of(1, 2));

        Decision<Losses> decision = QuorumLossDecisions.removeLostBrokers(cluster.state, Set.of(1, 2));

        ClusterState after = cluster.state.apply(decision.changes());
        assertThat(decision.reply()).isEqualTo(new Losses(List.of("late-0"), List.of("gone-0")));
        assertThat(after.image().brokers().keySet()).containsExactly(3);
        assertThat(partition(after, "late").isr()).containsExactly(3);
        assertThat(partition(after, "late").replicas())
                .as("lost nodes may come back")
                .containsExactly(1, 2, 3);
        assertThat(partition(after, "whole").isr()).containsExactly(3);
        assertThat(partition(after, "gone").replicas()).containsExactly(3);
    }

    @Test
    void retiringALostBrokerUsesASpareBrokerOrElseLowersTheReplicationFactor() {
        cluster.create("wide", List.of(1, 2, 3));
        cluster.create("narrow", List.of(1, 2));
        cluster.kill(1);
        cluster.commit(QuorumLossDecisions.removeLostBrokers(cluster.state, Set.of(1)));
        // The election that follows the comparison of the two logs.
        cluster.state = cluster.state.apply(List.of(new MetadataChange.PartitionChanged(
                cluster.state.image().topic("wide").orElseThrow().id(),
                cluster.partition("wide").withLeader(2, List.of(2, 3)))));
        cluster.settle();
        List<MetadataChange> changes = new ArrayList<>();

        Outcome<BrokerRetirement> plan = BrokerRetirement.plan(cluster.state.image(), 1, changes::add);
        cluster.commit(changes);

        assertThat(plan).isEqualTo(Outcome.done(new BrokerRetirement(List.of("narrow-0"), List.of("wide-0"))));
        assertThat(cluster.partition("wide").replicas()).containsExactly(2, 3);
        assertThat(cluster.partition("narrow").replicas()).containsExactly(2, 3);
        assertThat(cluster.partition("narrow").isr()).containsExactly(2);
        assertThat(BrokerRetirement.plan(cluster.state.image(), 2, changes::add))
                .as("a registered broker")
                .isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void retiringALostBrokerIsRefusedWhileItsReplacementIsDown() {
        cluster.create("narrow", List.of(1, 2));
        cluster.kill(1);
        cluster.commit(QuorumLossDecisions.removeLostBrokers(cluster.state, Set.of(1)));
        cluster.settle();
        cluster.kill(3);
        cluster.settle();
        List<MetadataChange> changes = new ArrayList<>();

        assertThat(BrokerRetirement.plan(cluster.state.image(), 1, changes::add))
                .asString()
                .contains("Broker 3 is down", "narrow-0");
        assertThat(changes).isEmpty();
    }

    @Test
    void trustsNeitherTheIsrNorTheElrOfMetadataThatMayBeRolledBack() {
        cluster.create("t", List.of(1, 2, 3));
        PartitionRegistration shrunk = cluster.partition("t")
                .withLeader(2, List.of(2))
                .withElection(new ElectionState(List.of(1), -1, List.of(), List.of()));
        ClusterState before = cluster.state.apply(List.of(new MetadataChange.PartitionChanged(
                cluster.state.image().topic("t").orElseThrow().id(), shrunk)));

        PartitionRegistration after = partition(
                before.apply(
                        QuorumLossDecisions.removeLostBrokers(before, Set.of(1)).changes()),
                "t");

        assertThat(after.eligibleReplicas()).isEmpty();
        assertThat(after.uncleanEpoch()).isGreaterThan(shrunk.leaderEpoch());
    }

    private static PartitionRegistration partition(ClusterState state, String topic) {
        return state.image().topic(topic).orElseThrow().partitions().get(0);
    }
}
