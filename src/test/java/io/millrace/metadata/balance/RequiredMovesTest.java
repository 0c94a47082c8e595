package io.millrace.metadata.balance;

import static io.millrace.metadata.balance.SimulatedCluster.GB;
import static io.millrace.metadata.balance.SimulatedCluster.HOUR;
import static io.millrace.metadata.balance.SimulatedCluster.MB;
import static io.millrace.metadata.balance.SimulatedCluster.MINUTE;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.balance.BalancePlan.Cause;
import io.millrace.metadata.balance.BalancePlan.Wait;
import io.millrace.metadata.balance.BalanceSettings.Mode;
import io.millrace.metadata.balance.Move.Reason;
import io.millrace.metadata.balance.SimulatedCluster.Partition;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RequiredMovesTest {
    private final SimulatedCluster cluster = new SimulatedCluster();

    @BeforeEach
    void startFourBrokersInThreeRacks() {
        cluster.settings = BalanceSettings.defaults(Mode.MUST);
        cluster.addBroker(1, "a", 100 * GB);
        cluster.addBroker(2, "b", 1000 * GB);
        cluster.addBroker(3, "c", 1000 * GB);
        cluster.addBroker(4, "a", 1000 * GB);
    }

    private List<Partition> addTopic(int count, long sizeBytes) {
        return cluster.addTopic("orders", nCopies(count, List.of(1, 2, 3)), sizeBytes, 0);
    }

    private List<Cause> causes() {
        return cluster.lastPlan.waits().stream().map(Wait::cause).toList();
    }

    @Test
    void replacesADeadBrokerOnlyAfterTheDelay() {
        addTopic(20, MB);
        cluster.stop(1);
        assertThat(cluster.run(14 * MINUTE)).isEmpty();
        assertThat(causes()).contains(Cause.BROKER_DOWN);

        List<Move> moves = cluster.run(3 * MINUTE);

        assertThat(moves).hasSize(20).allMatch(move -> move.reason() == Reason.BROKER_DOWN && move.to() == 4);
        assertThat(moves.get(0).explanation()).contains("Broker 1", "15 min");
    }

    @Test
    void reportsADeadBrokerWhoseRackHasNoOtherBroker() {
        addTopic(3, MB);
        cluster.stop(2);

        assertThat(cluster.run(HOUR)).isEmpty();

        assertThat(causes()).contains(Cause.NO_TARGET);
    }

    @Test
    void reportsPartitionsWithoutALeader() {
        cluster.addTopic("single", List.of(List.of(1)), MB, 0);
        cluster.stop(1);

        assertThat(cluster.run(HOUR)).isEmpty();

        assertThat(causes()).contains(Cause.NO_LEADER);
    }

    @Test
    void relievesADiskFromTheUpperBoundDownToTheLowerOne() {
        addTopic(42, 2 * GB);
        assertThat(cluster.run(HOUR)).isEmpty();
        cluster.node(1).otherBytes = 2 * GB;

        List<Move> moves = cluster.run(HOUR);

        assertThat(moves).allMatch(move -> move.reason() == Reason.DISK_FULL);
        assertThat(moves.get(0).explanation()).contains("/data/0", "86%", "75%");
        assertThat(cluster.diskPercent(1)).isBetween(72.0, 75.0);
    }

    @Test
    void doesNotFillAnotherDiskToRelieveOne() {
        addTopic(45, 2 * GB);
        cluster.node(4).otherBytes = 749 * GB;

        assertThat(cluster.run(HOUR)).isEmpty();

        assertThat(causes()).containsExactly(Cause.NO_TARGET);
    }

    @Test
    void separatesReplicasInOneRackUnlessThereAreTooFewRacks() {
        cluster.addTopic("orders", List.of(List.of(1, 4, 2), List.of(1, 2, 3, 4)), MB, 0);

        List<Move> moves = cluster.run(HOUR);

        assertThat(moves).singleElement().matches(move -> move.reason() == Reason.SAME_RACK && move.to() == 3);
        assertThat(causes()).isEmpty();
    }

    @Test
    void emptiesOnlyTheCordonedDirectory() {
        addTopic(10, MB);
        cluster.node(1).dirs = 2;
        cluster.node(1).cordonedDirs.add(1);

        List<Move> moves = cluster.run(HOUR);

        assertThat(moves)
                .hasSize(5)
                .allMatch(move -> move.reason() == Reason.CORDONED && move.id().partition() % 2 == 1);
    }

    @Test
    void usesNoCordonedDrainingOrUnreportedTarget() {
        addTopic(3, MB);
        cluster.node(4).cordonedDirs.add(0);
        SimulatedCluster.Node draining = cluster.addBroker(5, "a", 1000 * GB);
        draining.registration = draining.registration.draining(true);
        cluster.addBroker(6, "a", 1000 * GB).extraReportAgeMs = 5 * MINUTE;
        cluster.stop(1);

        assertThat(cluster.run(HOUR)).isEmpty();

        assertThat(causes()).contains(Cause.STALE_REPORT);
    }

    @Test
    void leavesAUsersReassignmentAlone() {
        Partition moving = addTopic(2, MB).get(0);
        moving.state = moving.state.withReplicas(List.of(1, 2, 4, 3), List.of(1, 2, 3), 1, List.of(4), List.of(3));
        cluster.stop(1);

        assertThat(cluster.run(HOUR)).singleElement().matches(move -> move.id().partition() == 1);
    }

    @Test
    void cancelsAMoveWhoseTargetHasDied() {
        Partition partition = addTopic(1, 50 * GB).get(0);
        cluster.node(1).cordonedDirs.add(0);
        assertThat(cluster.run(MINUTE)).hasSize(1);
        cluster.stop(4);
        cluster.addBroker(5, "a", 1000 * GB);

        cluster.run(HOUR);

        assertThat(partition.state.replicas()).containsExactly(5, 2, 3);
    }

    @Test
    void cancelsAMoveWhoseTargetIsCordoned() {
        Partition partition = addTopic(1, 50 * GB).get(0);
        cluster.node(1).cordonedDirs.add(0);
        assertThat(cluster.run(MINUTE)).hasSize(1);
        cluster.node(4).cordonedDirs.add(0);

        cluster.run(HOUR);

        assertThat(partition.state.replicas()).containsExactly(1, 2, 3);
    }

    @Test
    void cancelsAnOptionalMoveThatWouldKeepADeadReplicaAndDropALiveOne() {
        cluster.settings = BalanceSettings.defaults(Mode.ON);
        cluster.addBroker(5, "a", 1000 * GB);
        List<Partition> partitions = cluster.addTopic("orders", nCopies(4, List.of(2, 3, 4)), 150 * GB, 0);
        assertThat(cluster.run(2 * MINUTE)).anyMatch(move -> move.kind() == Move.Kind.REPLICA && move.from() == 4);
        cluster.stop(2);

        cluster.run(20 * MINUTE);

        assertThat(partitions).allMatch(one -> one.state.targetReplicas().contains(4));
    }

    @Test
    void promisesNoReplacementWhenOff() {
        cluster.settings = BalanceSettings.defaults(Mode.OFF);
        addTopic(3, MB);

        cluster.stop(1);

        assertThat(cluster.planner.preview(cluster.input()).waits())
                .anyMatch(wait -> wait.explanation().contains("not replaced while balance=off"));
    }

    @Test
    void movesNothingWhenOffButPreviewsTheMoves() {
        cluster.settings = BalanceSettings.defaults(Mode.OFF);
        addTopic(3, MB);
        cluster.stop(1);

        assertThat(cluster.run(HOUR)).isEmpty();

        assertThat(cluster.planner.preview(cluster.input()).moves()).hasSize(3);
    }
}
