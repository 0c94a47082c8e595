package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.FeatureLevelRaised;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FeatureLevelDecisionsTest {
    private static final int OLDER = 162;
    private static final int THIS = ChangeKind.LAST_AUTOMATIC;
    private static final int NEWEST = ChangeKind.HIGHEST;

    private final ClusterState three = registered(1, 2, 3);

    @Test
    void aStartingBrokerRaisesTheLevelToThatOfThePreviousReleaseWhileOthersAreDown() {
        for (int level : List.of(0, 55, 122, OLDER)) {
            ClusterState old = three.apply(List.of(new FeatureLevelRaised(level)));

            Decision<Outcome<Boolean>> start =
                    FeatureLevelDecisions.atClusterStart(old, Map.of(1, NEWEST + 1, 2, NEWEST + 1));

            assertThat(start.changes()).containsExactly(new FeatureLevelRaised(250));
        }
    }

    @Test
    void anUnfinalizedClusterOfThePreviousReleaseGetsALevelThatItsBrokersSupport() {
        ClusterState unfinalized = three.apply(List.of(new FeatureLevelRaised(OLDER)));

        Decision<Outcome<Boolean>> start =
                FeatureLevelDecisions.atClusterStart(unfinalized, Map.of(1, NEWEST, 2, THIS, 3, THIS));

        assertThat(start.changes()).containsExactly(new FeatureLevelRaised(THIS));
    }

    @Test
    void aBrokerDoesNotStartBesideOneFromBeforeThePreviousRelease() {
        ClusterState old = three.apply(List.of(new FeatureLevelRaised(OLDER)));

        Decision<Outcome<Boolean>> start =
                FeatureLevelDecisions.atClusterStart(old, Map.of(1, NEWEST, 2, THIS, 4, OLDER));

        assertThat(start.changes()).isEmpty();
        assertThat(start.reply().error().message())
                .contains("Broker 4 is", "Upgrade the cluster to 1.0.0 first", "stop all brokers");
    }

    @Test
    void anOldBrokerThatReturnsToAnUpgradedClusterKeepsNoOtherFromStarting() {
        ClusterState upgraded = three.apply(List.of(new FeatureLevelRaised(THIS)));

        assertThat(FeatureLevelDecisions.atClusterStart(upgraded, Map.of(1, NEWEST, 3, OLDER)))
                .isEqualTo(new Decision<>(List.of(), Outcome.done(false)));
    }

    @Test
    void finalizesOnlyWhenEveryBrokerIsUpAndUpgraded() {
        ClusterState state = three.apply(List.of(new FeatureLevelRaised(NEWEST - 1)));

        assertNotFinalized(
                state, NEWEST, Map.of(1, NEWEST, 2, NEWEST, 3, NEWEST - 1), "Broker 3 is running an older version");
        assertNotFinalized(state, NEWEST, Map.of(1, NEWEST, 2, NEWEST), "Broker 3 is unreachable");
        assertNotFinalized(state, NEWEST, Map.of(1, NEWEST, 2, NEWEST, 3, NEWEST, 4, NEWEST - 1), "Broker 4");
        assertThat(FeatureLevelDecisions.finalizeUpgrade(state, NEWEST, Map.of(1, NEWEST, 2, NEWEST, 3, NEWEST))
                        .changes())
                .containsExactly(new FeatureLevelRaised(NEWEST));
    }

    @Test
    void neitherLowersTheLevelNorRecordsOneThatThisBrokerCouldNotRead() {
        ClusterState state = three.apply(List.of(new FeatureLevelRaised(NEWEST)));
        Map<Integer, Integer> later = Map.of(1, NEWEST + 1, 2, NEWEST + 1, 3, NEWEST + 1);

        assertNotFinalized(state, NEWEST - 1, later, "cannot be lowered");
        assertNotFinalized(state, NEWEST + 1, later, "does not know");
        assertThat(FeatureLevelDecisions.finalizeUpgrade(state, NEWEST, Map.of())
                        .reply())
                .isEqualTo(Outcome.done(false));
    }

    private static void assertNotFinalized(
            ClusterState state, int level, Map<Integer, Integer> supported, String reason) {
        Decision<Outcome<Boolean>> decision = FeatureLevelDecisions.finalizeUpgrade(state, level, supported);
        assertThat(decision.changes()).isEmpty();
        assertThat(decision.reply().toString()).contains(reason);
    }

    @Test
    void aNewClusterStartsAtTheHighestLevelUnlessAMemberIsOlder() {
        assertThat(FeatureLevelDecisions.atBootstrap(Map.of(1, THIS + 2, 2, THIS + 1)))
                .containsExactly(new FeatureLevelRaised(THIS + 1));
        assertThat(FeatureLevelDecisions.atBootstrap(Map.of(1, THIS + 2, 2, THIS)))
                .isEmpty();
    }

    @Test
    void aStandaloneBrokerFollowsTheRuleOfACluster() {
        ClusterState unrecorded = registered(1);

        assertThat(FeatureLevelDecisions.atStandaloneStart(unrecorded, true))
                .containsExactly(new FeatureLevelRaised(NEWEST));
        assertThat(FeatureLevelDecisions.atStandaloneStart(unrecorded, false))
                .containsExactly(new FeatureLevelRaised(THIS));
        assertThat(FeatureLevelDecisions.atStandaloneStart(
                        unrecorded.apply(List.of(new FeatureLevelRaised(NEWEST))), false))
                .isEmpty();
    }

    @Test
    void promisesTheWayBackOnlyAtALevelThatThePreviousReleaseOpens() {
        assertThat(FeatureLevelDecisions.describeUnfinalized(THIS, NEWEST)).contains("return to version 1.0.0.");
        assertThat(FeatureLevelDecisions.describeUnfinalized(THIS + 1, THIS + 2))
                .contains("cluster finalize")
                .doesNotContain("return to version");
    }

    @Test
    void onlyKindsAboveThePreviousReleaseWaitForFinalization() {
        ClusterState upgraded = three.apply(List.of(new FeatureLevelRaised(THIS)));
        ClusterState finalized = three.apply(List.of(new FeatureLevelRaised(NEWEST)));

        for (ChangeKind kind : ChangeKind.values()) {
            assertThat(upgraded.isSupported(kind)).as("%s", kind).isEqualTo(kind.number() <= THIS);
            assertThat(finalized.isSupported(kind)).as("%s", kind).isTrue();
        }
    }

    private static ClusterState registered(int... nodeIds) {
        List<MetadataChange> changes = new ArrayList<>();
        for (int nodeId : nodeIds) {
            changes.add(new BrokerRegistered(new BrokerRegistration(nodeId, List.of(), Optional.empty())));
        }
        return ClusterState.empty(1).apply(changes);
    }
}
