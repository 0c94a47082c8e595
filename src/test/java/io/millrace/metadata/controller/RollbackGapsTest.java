package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.FeatureLevelRaised;
import io.millrace.metadata.MetadataChange.SchemaIdsAssigned;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.RegisterBroker.PreviousShutdown;
import io.millrace.metadata.controller.rollback.ProducerIdRanges;
import io.millrace.metadata.controller.rollback.RollbackGaps;
import io.millrace.metadata.controller.startup.QuorumLossDecisions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RollbackGapsTest {
    private final Random random = new Random(5);
    private final ClusterModel cluster = ClusterModel.of(3, random);

    @BeforeEach
    void createTopics() {
        cluster.create("orders", List.of(1, 2, 3));
        cluster.create("local", List.of(3));
    }

    @Test
    void recoveryMovesEveryCounterPastWhatTheLostBrokersMayHaveIssued() {
        ClusterState before =
                cluster.state.apply(List.of(new FeatureLevelRaised(ChangeKind.HIGHEST), new SchemaIdsAssigned(".", 7)));

        ClusterState after = before.apply(
                QuorumLossDecisions.recover(before, Set.of(1, 2), random).changes());

        assertThat(ProducerIdRanges.mayFollowRollback(after.nextProducerId())).isTrue();
        assertThat(partition(after, "orders").leaderEpoch()).isBetween(1_000, 2_010);
        assertThat(partition(after, "local").leaderEpoch()).isBetween(1_000, 2_010);
        assertThat(after.controllerEpoch()).isGreaterThan(before.controllerEpoch() + 9_999);
        assertThat(after.highestSchemaIds().get(RollbackGaps.ALL_SCHEMA_CONTEXTS))
                .isGreaterThanOrEqualTo(7 + RollbackGaps.SCHEMA_IDS_PER_CONTEXT);
        assertThat(epochOfNextRegistration(after, 3)).isGreaterThan(1_000_000);
        assertThat(epochOfNextRegistration(after, 1)).as("a replacement").isGreaterThan(1_000_000);
        assertThat(RollbackGaps.areNeeded(after, true, Map.of()))
                .as("a backup that is taken right after the recovery")
                .isTrue();
    }

    @Test
    void aPartitionThatIsAddedAgainStartsAboveTheEpochsOfTheForgottenOne() {
        ClusterState after = cluster.state.apply(RollbackGaps.skip(cluster.state, random));

        int first = RollbackGaps.leaderEpochFloor(after.image().topic("orders").orElseThrow());

        assertThat(first).isGreaterThanOrEqualTo(1_000);
    }

    @Test
    void aRunningBrokerKeepsTheEpochWithWhichItFetches() {
        ClusterState after = cluster.state.apply(RollbackGaps.skip(cluster.state, random));

        assertThat(after.image().brokers()).isEqualTo(cluster.state.image().brokers());
    }

    @Test
    void onlyTheFirstBrokerOfACopiedOrRestoredClusterSkips() {
        ClusterState copied = cluster.state;
        ClusterState restored = copied.apply(copied.image().brokers().values().stream()
                .<MetadataChange>map(broker -> new BrokerRegistered(broker.restored()))
                .toList());
        ClusterState skipped = restored.apply(RollbackGaps.skip(restored, random));
        BrokerRegistration running =
                copied.image().brokers().values().iterator().next();

        assertThat(RollbackGaps.areNeeded(copied, false, Map.of())).isFalse();
        assertThat(RollbackGaps.areNeeded(copied, true, Map.of())).isTrue();
        assertThat(RollbackGaps.areNeeded(copied, true, Map.of(running.nodeId(), running.incarnation())))
                .isFalse();
        assertThat(RollbackGaps.areNeeded(restored, false, Map.of())).isTrue();
        assertThat(RollbackGaps.areNeeded(skipped, false, Map.of())).isFalse();
        assertThat(RollbackGaps.areNeeded(skipped, true, Map.of(1, new UUID(9, 1), 2, new UUID(9, 2))))
                .isFalse();
        assertThat(RollbackGaps.areNeeded(skipped, true, Map.of(1, new UUID(9, 1))))
                .as("a backup that is taken right after a gap")
                .isTrue();
    }

    private static long epochOfNextRegistration(ClusterState state, int nodeId) {
        RegisterBroker start = new RegisterBroker(
                nodeId, new UUID(7, nodeId), "", List.of(), Optional.empty(), PreviousShutdown.CLEAN);
        return new BrokerDecisions(BrokerConfig.defaults())
                .register(state, start)
                .reply()
                .orElseThrow()
                .brokerEpoch();
    }

    private static PartitionRegistration partition(ClusterState state, String topic) {
        return state.image().topic(topic).orElseThrow().partitions().get(0);
    }
}
