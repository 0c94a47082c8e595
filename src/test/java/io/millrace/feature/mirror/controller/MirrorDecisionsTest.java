package io.millrace.feature.mirror.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.Endpoint;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.DeletedTopicCleared;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.MirrorImage;
import io.millrace.metadata.RestoreState;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.DefaultReplication;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.NameFilter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorDecisionsTest {
    private static final TopicId ID = new TopicId(7, 7);

    private final Random random = new Random(1);
    private final MirrorDecisions decisions = new MirrorDecisions(BrokerConfig.defaults());
    private final Controller controller = new Controller(BrokerConfig.defaults(), random);
    private final ClusterState oneNode = ClusterState.empty(1)
            .apply(List.of(new BrokerRegistered(new BrokerRegistration(1, List.of(), Optional.empty()))));
    private final ClusterState linked =
            oneNode.apply(decisions.link(oneNode, link(), random).changes());

    private static MirrorLink link() {
        return new MirrorLink("west", Map.of("bootstrap.servers", "west:9092"), NameFilter.ALL, NameFilter.ALL, 0);
    }

    private static SourceTopic orders(TopicId id, int partitions, Map<String, String> settings, String... changed) {
        return new SourceTopic(id, "orders", partitions, 3, settings, Set.of(changed));
    }

    private ClusterState mirror(ClusterState state, SourceTopic topic) {
        return state.apply(
                decisions.mirror(state, "west", List.of(topic), false).changes());
    }

    private String refusal(ClusterState state, SourceTopic topic) {
        Outcome<String> outcome =
                decisions.mirror(state, "west", List.of(topic), false).reply().get(0);
        return outcome.error().message();
    }

    private static TopicRegistration topic(ClusterState state) {
        return state.image().topic("orders").orElseThrow();
    }

    @Test
    void makesATopicWithTheIdOfItsSourceAndWhatIsInForceThere() {
        ClusterState state = mirror(
                linked, orders(ID, 2, Map.of("retention.ms", "1000", "cleanup.policy", "delete", "unheard.of", "x")));

        assertThat(topic(state).id()).isEqualTo(ID);
        assertThat(topic(state).partitions()).hasSize(2);
        assertThat(topic(state).overrides()).isEqualTo(Map.of("retention.ms", "1000"));
        assertThat(state.image().mirrors().sourceOf(ID)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"1, 3, 3", "2, 1, 2", "5, 3, 4"})
    void aMirrorHasTheReplicasOfItsSourceOrOfANewTopicHere(int atSource, int byDefault, int expected) {
        ClusterState state = linked;
        for (int broker = 2; broker <= 4; broker++) {
            state = state.apply(
                    List.of(new BrokerRegistered(new BrokerRegistration(broker, List.of(), Optional.empty()))));
        }
        state = state.apply(List.of(new BrokerConfigChanged(
                ClusterImage.RECORDED_DEFAULTS, Map.of(DefaultReplication.KEY, Integer.toString(byDefault)))));

        state = mirror(state, new SourceTopic(ID, "orders", 1, atSource, Map.of(), Set.of()));

        assertThat(topic(state).partitions().getFirst().replicas()).hasSize(expected);
    }

    @Test
    void keepsAllRecordsUntilItCanReadTheConfigsOfItsSource() {
        SourceTopic unreadable = orders(ID, 1, Map.of());

        ClusterState state = mirror(mirror(linked, unreadable), unreadable);

        assertThat(topic(state).overrides()).isEqualTo(Map.of("retention.ms", "-1"));
        assertThat(topic(mirror(state, orders(ID, 1, Map.of("retention.ms", "604800000"))))
                        .overrides())
                .isEmpty();
    }

    @Test
    void compactsTheSchemasTopicWhateverItsPolicyAtTheSource() {
        SourceTopic schemas = new SourceTopic(ID, "_schemas", 1, 1, Map.of("cleanup.policy", "delete"), Set.of());

        ClusterState synced = mirror(mirror(linked, schemas), schemas);

        assertThat(synced.image().topic(ID).orElseThrow().overrides()).containsEntry("cleanup.policy", "compact");
    }

    @Test
    void mirrorsAScheduleTopicOnlyTogetherWithItsTarget() {
        SourceTopic schedule = orders(ID, 1, Map.of("schedule.target", "other"));
        MirrorLink narrow = new MirrorLink(
                "west", link().source(), new NameFilter(List.of("orders"), List.of()), NameFilter.ALL, 0);

        assertThat(topic(mirror(linked, schedule)).overrides()).isEqualTo(schedule.configs());
        assertThat(refusal(oneNode.apply(decisions.link(oneNode, narrow, random).changes()), schedule))
                .contains("schedule topic", "its target other");
        assertThat(refusal(mirror(linked, orders(ID, 1, Map.of())), schedule)).contains("ordinary topic");
    }

    /** The broker has heap for 60 replicas and not for 120. */
    @Test
    void rejectsATopicThatExceedsThePartitionHeapLimit() {
        HeapBudget heap = new HeapBudget(1 << 30, Map.of(HeapUse.PARTITIONS, 1_100_000L));

        var decision = new MirrorDecisions(BrokerConfig.defaults(), heap)
                .mirror(linked, "west", List.of(orders(ID, 120, Map.of())), false);

        assertThat(decision.reply().get(0)).isInstanceOf(Outcome.Refused.class);
        OperationError error = decision.reply().get(0).error();
        assertThat(error.reason()).isEqualTo(OperationError.Reason.POLICY_VIOLATION);
        assertThat(error.message()).contains("heap.partitions.max.bytes");
        assertThat(decision.changes()).isEmpty();
    }

    @Test
    void followsChangesAtTheSourceAndKeepsWhatWasSetHere() {
        ClusterState state = mirror(linked, orders(ID, 1, Map.of("retention.ms", "1000")));
        ClusterState set = state.apply(List.of(new TopicConfigChanged(ID, Map.of("retention.ms", "5000"))));

        ClusterState unchanged = mirror(set, orders(ID, 3, Map.of("retention.ms", "1000")));
        ClusterState changed = mirror(unchanged, orders(ID, 3, Map.of("retention.ms", "2000"), "retention.ms"));

        assertThat(topic(unchanged).partitions()).hasSize(3);
        assertThat(topic(unchanged).overrides()).isEqualTo(Map.of("retention.ms", "5000"));
        assertThat(topic(changed).overrides()).isEqualTo(Map.of("retention.ms", "2000"));
    }

    @Test
    void aNewRetentionLimitBringsAHoldWhoseChangeWasMissed() {
        Map<String, String> held = Map.of("retention.ms", "2000", "retention.hold.groups", "billing");

        ClusterState state = mirror(mirror(linked, orders(ID, 1, Map.of())), orders(ID, 1, held, "retention.ms"));

        assertThat(topic(state).overrides()).isEqualTo(held);
    }

    @Test
    void mirrorsAHoldAndItsRemoval() {
        Map<String, String> held = Map.of("retention.hold.groups", "billing", "retention.hold.max.bytes", "5000");

        ClusterState created = mirror(linked, orders(ID, 1, held));
        ClusterState released =
                mirror(created, orders(ID, 1, Map.of("retention.hold.max.bytes", "5000"), "retention.hold.groups"));

        assertThat(topic(created).overrides()).isEqualTo(held);
        assertThat(topic(released).overrides()).isEqualTo(Map.of("retention.hold.max.bytes", "5000"));
    }

    @Test
    void leadsNoLinkToThisClusterItself() {
        ClusterState state = ClusterState.empty(1)
                .apply(List.of(new BrokerRegistered(new BrokerRegistration(
                        1, List.of(new Endpoint("PLAINTEXT", "west", 9092)), Optional.empty()))));

        Outcome<MirrorLink> outcome = decisions.link(state, link(), random).reply();

        assertThat(outcome.error().message()).contains("west:9092 is a broker of this cluster");
    }

    @Test
    void neverMixesTwoTopicsOfOneName() {
        ClusterState own = linked.apply(controller
                .createTopics(linked, List.of(CreateTopic.withDefaults("orders")), false)
                .changes());
        ClusterState mirrored = mirror(linked, orders(ID, 1, Map.of()));

        assertThat(refusal(own, orders(ID, 1, Map.of()))).contains("not the same topic");
        assertThat(refusal(mirrored, orders(new TopicId(8, 8), 1, Map.of()))).contains("deleted and recreated");
    }

    @Test
    void doesNotBringBackWhatWasDeletedHere() {
        ClusterState mirrored = mirror(linked, orders(ID, 1, Map.of()));
        ClusterState deleted = mirrored.apply(controller
                .deleteTopics(mirrored, List.of(new TopicSelector.ByName("orders")))
                .changes());

        ClusterState again = mirror(deleted, orders(ID, 1, Map.of()));

        assertThat(again.image().topic("orders")).isEmpty();
        assertThat(MirrorDecisions.skipReason(deleted.image(), "west", orders(ID, 1, Map.of())))
                .hasValueSatisfying(why -> assertThat(why).contains("deleted in this cluster"));
    }

    @Test
    void mirrorsADeletedTopicAgainOnlyAfterEveryBrokerHasDeletedItsFiles() {
        List<SourceTopic> orders = List.of(orders(ID, 1, Map.of()));
        ClusterState deleted = mirror(linked, orders.get(0)).apply(List.of(new TopicDeleted(ID, List.of(1, 2))));
        ClusterState pending = deleted.apply(List.of(new DeletedTopicCleared(ID, 1)));
        ClusterState cleared = pending.apply(List.of(new DeletedTopicCleared(ID, 2)));

        var early = decisions.mirror(pending, "west", orders, true);
        var late = decisions.mirror(cleared, "west", orders, true);

        assertThat(early.changes()).isEmpty();
        assertThat(early.reply().get(0).error().message()).contains("not yet been deleted on brokers [2]");
        assertThat(topic(cleared.apply(late.changes())).id()).isEqualTo(ID);
    }

    @Test
    void mirroringARestorableTopicAgainErasesItsKeptLogsFirst() {
        List<SourceTopic> orders = List.of(orders(ID, 1, Map.of()));
        ClusterState mirrored = mirror(linked, orders.get(0));
        ClusterState deleted = mirrored.apply(List.of(
                new MetadataChange.TopicSoftDeleted(ID, Optional.of(new SoftDeletedTopic(topic(mirrored), 1, true, 1))),
                new TopicDeleted(ID, List.of(1))));

        ClusterState next =
                deleted.apply(decisions.mirror(deleted, "west", orders, true).changes());

        assertThat(next.image().topic(ID)).isEmpty();
        assertThat(next.image().deletions().awaitsErasure(ID, 1)).isTrue();
    }

    @Test
    void aMirrorNeverTakesTheLogsOrTheIdOfATopicThatWasRestoredUnderAnotherName() {
        TopicId publicId = new TopicId(8, 8);
        TopicRegistration copy = new TopicRegistration(
                ID,
                "orders-before",
                Map.of(),
                topic(mirror(linked, orders(ID, 1, Map.of()))).partitions());
        ClusterState withOldId = linked.apply(List.of(new TopicCreated(copy)));
        ClusterState renamed = withOldId.apply(
                List.of(new MetadataChange.RestoreStateChanged(ID, RestoreState.renamedAt(List.of(0L), publicId))));
        List<TopicSelector> selected = List.of(new TopicSelector.ByName(copy.name()));
        ClusterState deleted =
                renamed.apply(controller.deleteTopics(renamed, selected).changes());
        ClusterState purged =
                renamed.apply(controller.deleteTopics(renamed, selected, true).changes());

        assertThat(refusal(withOldId, orders(ID, 1, Map.of()))).contains("purge orders-before");
        for (TopicId id : List.of(ID, publicId)) {
            assertThat(refusal(renamed, orders(id, 1, Map.of()))).contains("purge orders-before");
            assertThat(refusal(deleted, orders(id, 1, Map.of()))).contains("purge orders-before");
        }
        ClusterState mirrored = mirror(purged, orders(publicId, 1, Map.of()));
        assertThat(mirrored.image().publicId(topic(mirrored).id())).isEqualTo(publicId);
    }

    @Test
    void aSnapshotKeepsATopicThatAnEarlierVersionMirroredAgainDuringItsDeletion() {
        ClusterState mirrored = mirror(linked, orders(ID, 1, Map.of()));
        ClusterState again =
                mirrored.apply(List.of(new TopicDeleted(ID, List.of(2)), new TopicCreated(topic(mirrored))));

        ClusterState loaded = ClusterState.empty(1).apply(again.toChanges());

        assertThat(loaded.image().topic(ID)).contains(topic(mirrored));
        assertThat(loaded.deletedTopics()).isEqualTo(again.deletedTopics());
    }

    @Test
    void followsTheChangesThatNoPollHasSeenAndKeepsLocalOverrides() {
        ClusterState created = mirror(linked, orders(ID, 1, Map.of("retention.ms", "1000", "segment.ms", "5000")))
                .apply(List.of(new MetadataChange.TopicConfigChanged(
                        ID, Map.of("retention.ms", "1000", "segment.ms", "7000"))));
        ClusterState restarted = mirror(ClusterState.empty(1).apply(created.toChanges()), orders(ID, 1, Map.of()));

        ClusterState synced = mirror(
                restarted,
                orders(ID, 1, Map.of("retention.ms", "-1", "segment.ms", "5000", "retention.hold.groups", "billing")));

        assertThat(topic(synced).overrides())
                .isEqualTo(Map.of("retention.ms", "-1", "segment.ms", "7000", "retention.hold.groups", "billing"));
    }

    @Test
    void raisesTermsToThoseOfTheSourceAndNeverLowersThem() {
        ClusterState state = mirror(linked, orders(ID, 1, Map.of()));

        ClusterState raised =
                state.apply(MirrorDecisions.raiseLeaderEpochs(state, List.of(new SourceLeaderEpoch(ID, 0, 5)))
                        .changes());
        Decision<Integer> older = MirrorDecisions.raiseLeaderEpochs(raised, List.of(new SourceLeaderEpoch(ID, 0, 4)));

        assertThat(topic(raised).partitions().get(0).leaderEpoch()).isEqualTo(5);
        assertThat(older.reply()).isZero();
    }

    @Test
    void makesAMirrorOurOwnInATermFarAboveThoseOfItsSource() {
        ClusterState state = mirror(linked, orders(ID, 1, Map.of()));

        Decision<List<String>> promoted = MirrorDecisions.promote(state, "west", topic -> true);
        ClusterState after = state.apply(promoted.changes());

        assertThat(promoted.reply()).containsExactly("orders");
        assertThat(topic(after).partitions().get(0).leaderEpoch()).isEqualTo(MirrorDecisions.PROMOTION_EPOCH_GAP);
        assertThat(after.image().mirrors().sourceOf(ID)).isEmpty();
        assertThat(mirror(after, orders(ID, 1, Map.of())).image().mirrors().sourceOf(ID))
                .isEmpty();
    }

    @Test
    void endsALinkOnlyWhenNothingFollowsItsSource() {
        ClusterState state = mirror(linked, orders(ID, 1, Map.of()));
        ClusterState promoted = state.apply(
                MirrorDecisions.promote(state, "west", topic -> true).changes());

        assertThat(decisions.unlink(state, "west").reply()).isInstanceOf(Outcome.Refused.class);
        assertThat(promoted.apply(decisions.unlink(promoted, "west").changes())
                        .image()
                        .mirrors())
                .isEqualTo(MirrorImage.NONE);
    }

    @Test
    void goesOnWithProducerIdsFarFromThoseOfOthers() {
        long first = controller.allocateProducerIds(linked, 0).reply();

        assertThat(first).isGreaterThanOrEqualTo(MirrorLink.PRODUCER_ID_RANGE_SIZE);
        assertThat(first).isEqualTo(linked.image().mirrors().firstProducerId());
    }
}
