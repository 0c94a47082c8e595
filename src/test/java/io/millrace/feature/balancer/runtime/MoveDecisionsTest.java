package io.millrace.feature.balancer.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.ControllerElected;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.balance.Move;
import io.millrace.metadata.controller.AlterReassignment;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.metadata.move.MoveRegistration.End;
import io.millrace.metadata.move.MoveRegistration.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MoveDecisionsTest {
    private static final TopicId TOPIC = new TopicId(1, 1);
    private static final PartitionId ID = new PartitionId(TOPIC, 0);
    private static final List<Integer> REPLICAS = List.of(1, 2, 3);
    private static final PartitionRegistration HEALTHY = new PartitionRegistration(0, 1, 0, 0, REPLICAS, REPLICAS);
    private static final Move TO_FOUR = move(Move.Kind.REPLICA, 1, 4, List.of(4, 2, 3));

    private final Controller controller = new Controller(BrokerConfig.defaults(), new Random(1));
    private final MoveDecisions decisions = new MoveDecisions(controller);
    private ClusterState state = ClusterState.empty(1)
            .apply(List.of(
                    new BrokerRegistered(broker(1)),
                    new BrokerRegistered(broker(2)),
                    new BrokerRegistered(broker(3)),
                    new BrokerRegistered(broker(4)),
                    new ControllerElected(1, 1),
                    new TopicCreated(new TopicRegistration(TOPIC, "orders", Map.of(), List.of(HEALTHY)))));

    @Test
    void aReplicaMoveKeepsTheOldReplicaInTheIsr() {
        start(TO_FOUR);

        assertThat(partition().targetReplicas()).containsExactly(4, 2, 3);
        assertThat(partition().isr()).isEqualTo(REPLICAS);
        assertThat(Moves.planned(inFlight())).isEqualTo(TO_FOUR);
    }

    @Test
    void aLeaderMoveAlsoChangesThePreferredLeader() {
        start(move(Move.Kind.LEADER, 1, 3, List.of(3, 1, 2)));

        assertThat(partition().leader()).isEqualTo(3);
        assertThat(partition().replicas()).containsExactly(3, 1, 2);
        assertThat(end().result()).isEqualTo(Result.COMPLETED);
    }

    @Test
    void aLeaderMoveToAReplicaOutsideTheIsrChangesNothing() {
        apply(new PartitionChanged(TOPIC, HEALTHY.withIsr(List.of(1, 2))));

        var decision =
                decisions.start(state, state.image(), List.of(move(Move.Kind.LEADER, 1, 3, List.of(3, 1, 2))), 0);

        assertThat(decision.changes()).isEmpty();
        assertThat(decision.reply().rejections()).hasSize(1);
    }

    static Stream<MetadataChange> changesSinceThePlan() {
        return Stream.of(
                new ControllerElected(2, 2),
                new BrokerRegistered(broker(4).withState(BrokerRegistration.State.FENCED)),
                new BrokerConfigChanged(ClusterImage.CLUSTER_DEFAULT, Map.of("balance", "off")),
                new PartitionChanged(TOPIC, HEALTHY.withIsr(List.of(1, 2))),
                new TopicDeleted(TOPIC, REPLICAS));
    }

    @ParameterizedTest
    @MethodSource("changesSinceThePlan")
    void aStalePlanStartsNothing(MetadataChange change) {
        ClusterImage planned = state.image();
        apply(change);

        assertThat(decisions.start(state, planned, List.of(TO_FOUR), 0).changes())
                .isEmpty();
    }

    @Test
    void aUsersReassignmentIsNotReplaced() {
        reassign(List.of(1, 2, 4));

        assertThat(decisions.start(state, state.image(), List.of(TO_FOUR), 0).changes())
                .isEmpty();
    }

    @Test
    void aCompletedMoveElectsTheNewPreferredLeader() {
        start(move(Move.Kind.REPLICA, 3, 4, List.of(4, 1, 2)));
        List<Integer> moved = List.of(4, 1, 2);
        apply(new PartitionChanged(TOPIC, partition().withReplicas(moved, moved, 1, List.of(), List.of())));

        follow(Map.of());

        assertThat(partition().leader()).isEqualTo(4);
        assertThat(end().result()).isEqualTo(Result.COMPLETED);
    }

    @Test
    void aCancellationRestoresTheReplicasInTheirOrder() {
        start(TO_FOUR);

        follow(Map.of(inFlight(), "Broker 4 is down."));

        assertThat(partition().replicas()).isEqualTo(REPLICAS);
        assertThat(partition().reassigning()).isFalse();
        assertThat(end()).isEqualTo(new End(Result.CANCELED, 9, "Broker 4 is down."));
    }

    @Test
    void aCancellationDoesNotRemoveAReplicaThatHasJoinedTheIsr() {
        start(TO_FOUR);
        apply(new PartitionChanged(TOPIC, partition().withIsr(List.of(1, 4))));

        assertThat(decisions.end(state, Map.of(inFlight(), "Stalled."), 9).changes())
                .isEmpty();
    }

    @Test
    void aMoveThatAUserHasRedirectedIsNotCanceled() {
        start(TO_FOUR);
        MoveRegistration move = inFlight();
        reassign(List.of(1, 2, 4));

        follow(Map.of(move, "Stalled."));

        assertThat(partition().targetReplicas()).containsExactly(1, 2, 4);
        assertThat(end().result()).isEqualTo(Result.SUPERSEDED);
    }

    @Test
    void aMoveEndsWithItsTopic() {
        start(TO_FOUR);
        apply(new TopicDeleted(TOPIC, REPLICAS));

        follow(Map.of());

        assertThat(end().result()).isEqualTo(Result.SUPERSEDED);
    }

    private void start(Move move) {
        state = state.apply(
                decisions.start(state, state.image(), List.of(move), 0).changes());
    }

    private void follow(Map<MoveRegistration, String> cancellations) {
        state = state.apply(decisions.end(state, cancellations, 9).changes());
    }

    private void reassign(List<Integer> replicas) {
        var command = new AlterReassignment("orders", 0, Optional.of(replicas), true);
        state = state.apply(controller.reassign(state, List.of(command)).changes());
    }

    private void apply(MetadataChange change) {
        state = state.apply(List.of(change));
    }

    private PartitionRegistration partition() {
        return state.image().topic(TOPIC).orElseThrow().partitions().get(0);
    }

    private MoveRegistration inFlight() {
        return state.image().moves().inFlight().values().iterator().next();
    }

    private End end() {
        assertThat(state.image().moves().inFlight()).isEmpty();
        assertThat(state.image().moves().history()).hasSize(1);
        return state.image().moves().history().get(0).end().orElseThrow();
    }

    private static BrokerRegistration broker(int id) {
        return new BrokerRegistration(id, List.of(), Optional.empty());
    }

    private static Move move(Move.Kind kind, int from, int to, List<Integer> after) {
        return new Move(ID, "orders", kind, from, to, REPLICAS, after, 100, Move.Reason.DISK_USAGE, "Why.");
    }
}
