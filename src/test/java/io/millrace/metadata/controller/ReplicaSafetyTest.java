package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.proposal.IsrDecisions;
import io.millrace.metadata.controller.proposal.IsrMember;
import io.millrace.metadata.controller.proposal.IsrOutcome;
import io.millrace.metadata.controller.proposal.IsrProposal;
import io.millrace.metadata.controller.replica.ReplicaLoss;
import io.millrace.metadata.controller.startup.QuorumLossDecisions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The controller's rules for a partition on brokers 1, 2 and 3 of five, with {@code min.insync.replicas=2}. */
class ReplicaSafetyTest {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";

    private final ClusterModel cluster = ClusterModel.of(5, new Random(1));
    private final IsrDecisions isr = new IsrDecisions(BrokerConfig.defaults());

    @BeforeEach
    void createTopic() {
        setDefault(MIN_ISR, "2");
        cluster.create("t", List.of(1, 2, 3));
    }

    @Test
    void onlyAReplicaThatLeavesBelowTheMinimumStaysEligibleUntilTheIsrRecovers() {
        cluster.propose("t", List.of(1, 2));
        cluster.propose("t", List.of(1));
        assertThat(partition().elr()).containsExactly(2);

        cluster.propose("t", List.of(1, 3));

        assertThat(partition().elr()).isEmpty();
    }

    @Test
    void electsFromTheElrWhenTheIsrIsDown() {
        kill(1, 2, 3);
        cluster.restart(1, ReplicaLoss.NONE);
        assertThat(partition().hasLeader()).isFalse();

        cluster.restart(2, ReplicaLoss.NONE);

        assertThat(partition().leader()).isEqualTo(2);
        assertThat(partition().elr()).containsExactly(3);
        assertThat(partition().uncleanEpoch()).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLoweredMinimumClearsTheElr(boolean onTopic) {
        kill(1, 2);

        if (onTopic) {
            setOnTopic(MIN_ISR, "1");
        } else {
            setDefault(MIN_ISR, "1");
        }

        assertThat(partition().elr()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aReplicaThatMayHaveLostRecordsLeavesBothSets(ReplicaLoss loss) {
        kill(1, 2, 3);

        cluster.restart(3, loss);
        cluster.restart(2, loss);

        assertThat(partition().eligibleReplicas()).isEmpty();
    }

    @Test
    void aReplicaThatWithdrawsIsNotEligible() {
        kill(1);

        cluster.commit(isr.removeFromIsr(cluster.state, 2, id(), 0));

        assertThat(partition().eligibleReplicas()).containsExactly(3);
    }

    @ParameterizedTest
    @EnumSource
    void aSingleReplicaContinuesUnlessItsLogIsMissing(ReplicaLoss loss) {
        cluster.create("single", List.of(4));

        cluster.restart(4, loss);

        assertThat(cluster.partition("single").hasLeader()).isEqualTo(loss != ReplicaLoss.MISSING);
    }

    @Test
    void aReductionWaitsForAllRemainingReplicasAndThenStartsALeaderEpoch() {
        setDefault(MIN_ISR, "1");
        cluster.propose("t", List.of(1, 2));
        reassign(1, 3);
        assertThat(partition().replicas()).contains(2);

        inSync(1, 2, 3);

        assertThat(partition().replicas()).containsExactly(1, 3);
        assertThat(partition().leaderEpoch()).isEqualTo(1);
    }

    @Test
    void aMoveDoesNotLeaveTheIsrBelowItsMinimum() {
        reassign(4, 2, 3);
        inSync(1, 4);
        assertThat(partition().reassigning()).isTrue();

        inSync(1, 4, 2);

        assertThat(partition().replicas()).containsExactly(4, 2, 3);
    }

    @Test
    void neitherACancellationNorARetargetDropsANeededReplica() {
        reassign(1, 4, 5);
        inSync(1, 4);

        assertThat(cluster.cancel("t")).isInstanceOf(Outcome.Refused.class);
        reassign(1, 2, 3);

        assertThat(partition().replicas()).containsExactly(1, 2, 3, 4);
        inSync(1, 4, 2);
        assertThat(partition().replicas()).containsExactly(1, 2, 3);
    }

    @Test
    void aCancellationDoesNotDropANeededElrMember() {
        reassign(1, 4, 5);
        inSync(1, 4);
        inSync(1);

        assertThat(cluster.cancel("t")).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void aTopicStaysWritableWhileItGrows() {
        reassign(1);

        reassign(1, 2, 3);
        reassign(1, 4, 5);

        assertThat(partition().effectiveMinIsr(2)).isEqualTo(1);
    }

    @Test
    void electsTheLatestEpochOnceAllLogsAreBack() {
        restartAll(ReplicaLoss.UNFLUSHED);
        report(1, 0, 900);
        report(2, 1, 500);
        assertThat(partition().hasLeader()).isFalse();

        report(3, 1, 400);

        assertThat(partition().leader()).isEqualTo(2);
        assertThat(partition().election())
                .isEqualTo(new ElectionState(List.of(), partition().leaderEpoch(), List.of(), List.of()));
    }

    @Test
    void aLogWhoseRecordsHaveExpiredBeatsAnOlderOne() {
        restartAll(ReplicaLoss.UNFLUSHED);

        report(1, 0, 100);
        report(2, 0, 200);
        report(3, -1, 300);

        assertThat(partition().leader()).isEqualTo(3);
    }

    @Test
    void waitsForALostLogAcrossRestartsUntilItsDiskIsMountedAgain() {
        restartAll(ReplicaLoss.MISSING);
        cluster.restart(3, ReplicaLoss.NONE);
        report(1, 0, 100);
        report(2, 0, 200);
        report(3, -1, 0);
        cluster.restart(3, ReplicaLoss.OUTDATED);
        assertThat(partition().hasLeader()).isFalse();

        report(3, 0, 300);

        assertThat(partition().leader()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUncleanElectionTakesTheBestLiveLog(boolean byConfig) {
        restartAll(ReplicaLoss.MISSING);
        kill(3);
        report(1, 0, 100);
        assertThat(cluster.elect("t", ElectLeader.Kind.UNCLEAN)).isInstanceOf(Outcome.Refused.class);
        report(2, 0, 800);

        if (byConfig) {
            cluster.uncleanAllowed = true;
            setOnTopic(UNCLEAN, "true");
        } else {
            cluster.elect("t", ElectLeader.Kind.UNCLEAN);
        }

        assertThat(partition().leader()).isEqualTo(2);
    }

    @Test
    void ignoresReportsOfAnEarlierEpochOrProcess() {
        restartAll(ReplicaLoss.MISSING);
        ElectionState.LogEnd end = new ElectionState.LogEnd(1, 0, 5);

        report(incarnation(1), partition().leaderEpoch() - 1, end);
        report(new UUID(7, 7), partition().leaderEpoch(), end);

        assertThat(partition().election().logEnds()).isEmpty();
    }

    @Test
    void quorumRecoveryComparesTheSurvivingLogs() {
        kill(1, 2, 3);

        cluster.commit(QuorumLossDecisions.removeLostBrokers(cluster.state, Set.of(3, 4, 5)));

        cluster.uncleanAllowed = true;
        cluster.restart(1, ReplicaLoss.NONE);
        cluster.restart(2, ReplicaLoss.NONE);
        report(1, 9, 200);
        report(2, 0, 100);

        assertThat(partition().leader()).isEqualTo(1);
        assertThat(partition().uncleanEpoch()).isEqualTo(partition().leaderEpoch());
    }

    @Test
    void aPartitionWithoutASurvivingReplicaRestartsEmptyAfterQuorumRecovery() {
        kill(1, 2, 3, 4);
        cluster.commit(QuorumLossDecisions.removeLostBrokers(cluster.state, Set.of(1, 2, 3, 5)));

        cluster.uncleanAllowed = true;
        cluster.restart(4, ReplicaLoss.MISSING);
        report(4, -1, 0);

        assertThat(partition().leader()).isEqualTo(4);
    }

    @Test
    void aWithdrawalOutsideTheIsrVoidsAProposalToAddTheReplica() {
        inSync(1, 2);
        IsrProposal inFlight = new IsrProposal(
                id(),
                0,
                1,
                partition().leaderEpoch(),
                partition().partitionEpoch(),
                Stream.of(1, 2, 3)
                        .map(node -> new IsrMember(node, IsrMember.ANY_EPOCH))
                        .toList());

        cluster.commit(isr.removeFromIsr(cluster.state, 3, id(), 0));

        assertThat(cluster.commit(isr.change(cluster.state, inFlight))).isInstanceOf(IsrOutcome.Stale.class);
        assertThat(partition().leaderEpoch()).isGreaterThan(inFlight.leaderEpoch());
        assertThat(partition().isr()).containsExactly(1, 2);
    }

    @Test
    void theLastEligibleReplicaCannotWithdraw() {
        setDefault(MIN_ISR, "1");
        inSync(1);

        assertThat(cluster.commit(isr.removeFromIsr(cluster.state, 1, id(), 0))).isFalse();

        assertThat(partition().isr()).containsExactly(1);
    }

    @Test
    void aBrokerWithoutAReplicaNeitherJoinsNorWithdraws() {
        assertThat(cluster.propose("t", List.of(1, 2, 3, 4))).isInstanceOf(IsrOutcome.Rejected.class);
        assertThat(cluster.commit(isr.removeFromIsr(cluster.state, 4, id(), 0))).isFalse();
        assertThat(cluster.commit(isr.removeFromIsr(cluster.state, 4, (topic, number) -> true)))
                .isFalse();
    }

    @Test
    void rejectsAnIsrWithADuplicateOrAnUnregisteredMember() {
        cluster.create("orphaned", List.of(1, 9));

        assertThat(cluster.propose("t", List.of(1, 1))).isInstanceOf(IsrOutcome.Rejected.class);
        assertThat(cluster.propose("orphaned", List.of(1, 9))).isInstanceOf(IsrOutcome.Rejected.class);
    }

    @Test
    void comparesNoLogsWhileAReplicaIsDown() {
        restartAll(ReplicaLoss.UNFLUSHED);
        kill(3);

        report(1, 0, 100);
        report(2, 0, 200);

        assertThat(partition().hasLeader()).isFalse();
    }

    @Test
    void comparesNoLogsWhileOneIsUnreadable() {
        restartAll(ReplicaLoss.UNFLUSHED);

        report(1, 0, 100);
        report(2, 0, 200);
        report(3, -1, -1);

        assertThat(partition().hasLeader()).isFalse();
    }

    private void restartAll(ReplicaLoss ofLastLeader) {
        kill(1, 2, 3);
        cluster.restart(1, ReplicaLoss.UNFLUSHED);
        cluster.restart(2, ReplicaLoss.UNFLUSHED);
        cluster.restart(3, ofLastLeader);
        cluster.uncleanAllowed = true;
    }

    private void report(int node, int lastEpoch, long endOffset) {
        report(incarnation(node), partition().leaderEpoch(), new ElectionState.LogEnd(node, lastEpoch, endOffset));
    }

    private void report(UUID incarnation, int leaderEpoch, ElectionState.LogEnd end) {
        cluster.commit(isr.recordLogEnds(
                cluster.state,
                incarnation,
                List.of(new IsrDecisions.LogEndReport(new PartitionId(id(), 0), leaderEpoch, end))));
        cluster.settle();
    }

    private UUID incarnation(int node) {
        return Objects.requireNonNull(cluster.members.get(node));
    }

    private void kill(int... nodes) {
        for (int node : nodes) {
            cluster.kill(node);
            cluster.settle();
        }
    }

    private void reassign(Integer... target) {
        cluster.reassign("t", List.of(target));
        cluster.settle();
    }

    private void inSync(Integer... members) {
        cluster.propose("t", List.of(members));
        cluster.settle();
    }

    private void setDefault(String key, String value) {
        cluster.commit(
                List.of(new MetadataChange.BrokerConfigChanged(ClusterImage.CLUSTER_DEFAULT, Map.of(key, value))));
        cluster.settle();
    }

    private void setOnTopic(String key, String value) {
        cluster.commit(List.of(new MetadataChange.TopicConfigChanged(id(), Map.of(key, value))));
        cluster.settle();
    }

    private TopicId id() {
        return cluster.state.image().topic("t").orElseThrow().id();
    }

    private PartitionRegistration partition() {
        return cluster.partition("t");
    }
}
