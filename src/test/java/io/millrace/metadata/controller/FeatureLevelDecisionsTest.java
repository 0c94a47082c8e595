package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.Secret;
import io.millrace.common.TopicId;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.FeatureLevelRaised;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.MetadataChange.RoleChanged;
import io.millrace.metadata.MetadataChange.SharedSecretSet;
import io.millrace.metadata.TopicRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FeatureLevelDecisionsTest {
    private static final int OLDER = ChangeKind.FIRST.number();
    private static final int THIS = ChangeKind.LAST_AUTOMATIC;
    private static final int NEWEST = ChangeKind.HIGHEST;
    private static final MetadataChange ROLE = new RoleChanged("readers", Set.of("User:ann"));
    private static final MetadataChange SECRET = new SharedSecretSet(Secret.of("s"));

    private final ClusterState three = registered(1, 2, 3);

    @Test
    void raisesTheLevelOnceAllAreHereAndFollowIt() {
        assertThat(FeatureLevelDecisions.raise(three, Map.of(1, THIS, 2, THIS))).isEmpty();
        assertThat(FeatureLevelDecisions.raise(three, Map.of(1, THIS, 2, THIS, 3, OLDER)))
                .isEmpty();

        List<MetadataChange> raised = FeatureLevelDecisions.raise(three, Map.of(1, THIS, 2, THIS, 3, THIS + 1));

        assertThat(raised).containsExactly(new FeatureLevelRaised(THIS));
        assertThat(FeatureLevelDecisions.raise(three.apply(raised), Map.of(1, THIS, 2, THIS, 3, THIS)))
                .isEmpty();
    }

    @Test
    void leavesLevelsAboveThePreviousReleaseToAnOperator() {
        Map<Integer, Integer> upgraded = Map.of(1, NEWEST + 1, 2, NEWEST + 1, 3, NEWEST + 1);

        ClusterState raised = three.apply(FeatureLevelDecisions.raise(three, upgraded));

        assertThat(raised.featureLevel()).isEqualTo(162);
        assertThat(FeatureLevelDecisions.raise(raised, upgraded)).isEmpty();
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
        assertThat(FeatureLevelDecisions.atBootstrap(Map.of(1, NEWEST, 2, NEWEST)))
                .containsExactly(new FeatureLevelRaised(NEWEST));
        assertThat(FeatureLevelDecisions.atBootstrap(Map.of(1, NEWEST, 2, THIS)))
                .containsExactly(new FeatureLevelRaised(THIS));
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
        assertThat(FeatureLevelDecisions.describeUnfinalized(THIS, NEWEST)).contains("return to version 1.0.0-rc1");
        assertThat(FeatureLevelDecisions.describeUnfinalized(THIS + 1, THIS + 2))
                .contains("cluster finalize")
                .doesNotContain("return to version");
    }

    @Test
    void aMemberThatIsNotRegisteredYetHoldsTheLevelBackToo() {
        assertThat(FeatureLevelDecisions.raise(registered(1, 2), Map.of(1, THIS, 2, THIS, 3, OLDER)))
                .isEmpty();
    }

    @Test
    void refusesWhatOlderNodesMayNotFollowAndNamesThem() {
        Outcome<List<MetadataChange>> outcome =
                FeatureLevelDecisions.admit(three, List.of(ROLE), Map.of(1, THIS, 2, OLDER, 3, OLDER));

        assertUnsupported(
                outcome, "Roles cannot be changed", "Brokers 2, 3 are running an older version", "Upgrade them");
    }

    @Test
    void rejectsAScheduleTopicWhileABrokerWouldIgnoreItsTarget() {
        MetadataChange created = new MetadataChange.TopicCreated(
                new TopicRegistration(new TopicId(7, 7), "later", Map.of("schedule.target", "orders"), List.of()));

        Outcome<List<MetadataChange>> outcome =
                FeatureLevelDecisions.admit(three, List.of(created), Map.of(1, THIS, 2, THIS, 3, OLDER));

        assertUnsupported(outcome, "Schedule topics", "Broker 3");
    }

    @Test
    void rejectsTheValidationOptOutWhileABrokerDoesNotKnowItsKey() {
        MetadataChange changed =
                new MetadataChange.TopicConfigChanged(new TopicId(7, 7), Map.of("record.validation.enable", "false"));

        Outcome<List<MetadataChange>> outcome = FeatureLevelDecisions.admit(
                three, List.of(changed), Map.of(1, THIS, 2, THIS, 3, ChangeKind.VIEW.number()));

        assertUnsupported(outcome, "record.validation.enable", "Broker 3");
    }

    @Test
    void rejectsKeyOrderingWhileABrokerWouldIgnoreIt() {
        MetadataChange ordered = new MetadataChange.GroupConfigChanged("workers", Map.of("share.ordering", "key"));
        List<MetadataChange> other = List.of(
                new MetadataChange.GroupConfigChanged("workers", Map.of("share.auto.offset.reset", "earliest")));
        Map<Integer, Integer> mixed = Map.of(1, THIS, 2, THIS, 3, ChangeKind.QUORUM_OBSERVER.number());

        assertUnsupported(FeatureLevelDecisions.admit(three, List.of(ordered), mixed), "share.ordering", "Broker 3");
        assertThat(FeatureLevelDecisions.admit(three, other, mixed)).isEqualTo(Outcome.done(other));
        assertThat(FeatureLevelDecisions.admit(three, List.of(ordered), Map.of(1, THIS, 2, THIS, 3, THIS)))
                .isEqualTo(Outcome.done(List.of(new FeatureLevelRaised(THIS), ordered)));
    }

    @Test
    void refusesWhatNodesThatAreAwayMayNotFollow() {
        Outcome<List<MetadataChange>> outcome =
                FeatureLevelDecisions.admit(three, List.of(ROLE), Map.of(1, THIS, 2, THIS));

        assertUnsupported(outcome, "Roles cannot be changed", "Broker 3 is unreachable", "millrace broker remove");
    }

    @Test
    void letsThroughWhatAllHaveAlwaysFollowed() {
        List<MetadataChange> changes = List.of(new ProducerIdsAllocated(5));

        assertThat(FeatureLevelDecisions.admit(three, changes, Map.of(1, THIS))).isEqualTo(Outcome.done(changes));
    }

    @Test
    void letsThroughKindsThatTheStateHoldsAlready() {
        ClusterState withRoles = three.apply(List.of(ROLE));

        assertThat(FeatureLevelDecisions.admit(withRoles, List.of(SECRET), Map.of(1, THIS, 2, OLDER, 3, OLDER)))
                .isEqualTo(Outcome.done(List.of(SECRET)));
        assertThat(FeatureLevelDecisions.admit(three.apply(List.of(SECRET)), List.of(ROLE), Map.of(1, THIS, 2, OLDER)))
                .isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void nodesThatGoAwayHoldNothingBackOnceTheLevelIsReached() {
        ClusterState raised = three.apply(List.of(new FeatureLevelRaised(THIS)));

        assertThat(FeatureLevelDecisions.admit(raised, List.of(ROLE), Map.of(1, THIS)))
                .isEqualTo(Outcome.done(List.of(ROLE)));
    }

    @Test
    void theFirstCommandThatNeedsTheLevelRaisesIt() {
        assertThat(FeatureLevelDecisions.admit(three, List.of(ROLE), Map.of(1, THIS, 2, THIS, 3, THIS)))
                .isEqualTo(Outcome.done(List.of(new FeatureLevelRaised(THIS), ROLE)));
    }

    private static ClusterState registered(int... nodeIds) {
        List<MetadataChange> changes = new ArrayList<>();
        for (int nodeId : nodeIds) {
            changes.add(new BrokerRegistered(new BrokerRegistration(nodeId, List.of(), Optional.empty())));
        }
        return ClusterState.empty(1).apply(changes);
    }

    private static void assertUnsupported(Outcome<List<MetadataChange>> outcome, String... facts) {
        assertThat(outcome).isInstanceOfSatisfying(Outcome.Refused.class, refused -> {
            assertThat(refused.error().reason()).isEqualTo(Reason.UNSUPPORTED_VERSION);
            assertThat(refused.error().message()).contains(facts);
        });
    }
}
