package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.KeptLog;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.DeletedTopicCleared;
import io.millrace.metadata.MetadataChange.TierChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.RestoredPartition;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SoftDeleteDecisionsTest {
    private static final TopicId ID = new TopicId(1, 1);
    private static final RemoteLogRange MARK = new RemoteLogRange(5, 10, 1, 0, 10, 5, 100, 1);
    private static final long DAY_MS = 86_400_000;
    private static final BrokerConfig REMOTE_ONLY = BrokerConfig.defaults().with("deleted.topics.retention.ms", "0");

    private static final ClusterState STATE = ClusterState.empty(1)
            .apply(List.of(
                    new BrokerRegistered(new BrokerRegistration(1, List.of(), Optional.empty())),
                    new TopicCreated(new TopicRegistration(
                            ID,
                            "t",
                            Map.of("retention.ms", "-1"),
                            List.of(new PartitionRegistration(0, 1, 5, 0, List.of(1), List.of(1))))),
                    new TierChanged(ID, 0, Optional.of(MARK))));

    private static final RestoreTopic BY_NAME = new RestoreTopic("t", Optional.empty(), Optional.empty());

    private static ClusterState deleted() {
        List<MetadataChange> changes = new Controller(REMOTE_ONLY, new Random(1))
                .deleteTopics(STATE, List.of(new TopicSelector.ByName("t")))
                .changes();
        return STATE.apply(changes);
    }

    private static final MetadataChange VIEW = new MetadataChange.ViewChanged(
            new ViewRegistration(new TopicId(7, 7), "v", ID, Map.of(ViewRegistration.OF, "t")));

    @Test
    void aDeletedTopicComesBackWithItsIdAndSettingsInANewTerm() {
        ClusterState cleared = deleted().apply(List.of(new DeletedTopicCleared(ID, 1)));

        Decision<Outcome<TopicRestorePlan>> restored = restore(cleared, BY_NAME);

        ClusterState after = cleared.apply(restored.changes());
        TopicRegistration topic = after.image().topic("t").orElseThrow();
        assertThat(topic.id()).isEqualTo(ID);
        assertThat(topic.overrides()).containsEntry("retention.ms", "-1");
        assertThat(topic.partitions().get(0).leaderEpoch()).isEqualTo(6);
        assertThat(after.image().remoteLogRange(ID, 0)).contains(MARK);
        assertThat(after.softDeleted()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"__transaction_state", "__consumer_offsets", "__millrace_audit", "_schemas"})
    void noTopicComesBackAsOneThatNodesKeepForThemselves(String name) {
        ClusterState cleared = deleted().apply(List.of(new DeletedTopicCleared(ID, 1)));

        Decision<Outcome<TopicRestorePlan>> refused =
                restore(cleared, new RestoreTopic("t", Optional.empty(), Optional.of(name)));

        assertThat(refused.changes()).isEmpty();
        assertThat(refused.reply().toString()).contains("reserved for an internal topic");
    }

    /** The accident is noticed when the topic was made again, and perhaps deleted again. */
    @Test
    void anOlderTopicOfTheNameComesBackByItsIdAndUnderAnotherName() {
        TopicId again = new TopicId(2, 2);
        ClusterState both = deleted()
                .apply(List.of(
                        new DeletedTopicCleared(ID, 1),
                        new TopicCreated(new TopicRegistration(
                                again,
                                "t",
                                Map.of(),
                                List.of(new PartitionRegistration(0, 1, 1, 0, List.of(1), List.of(1)))))));

        RestoreTopic wanted = new RestoreTopic("t", Optional.of(ID), Optional.of("t-before"));
        ClusterState after = both.apply(restore(both, wanted).changes());

        assertThat(restore(both, BY_NAME).reply()).isInstanceOf(Outcome.Refused.class);
        assertThat(restore(both, new RestoreTopic("t", Optional.of(again), Optional.empty()))
                        .reply())
                .isInstanceOf(Outcome.Refused.class);
        assertThat(after.image().topic("t-before").orElseThrow().id()).isEqualTo(ID);
        assertThat(after.image().topic("t").orElseThrow().id()).isEqualTo(again);
    }

    @Test
    void waitsUntilItsFilesAreGone() {
        assertThat(restore(deleted(), BY_NAME).reply())
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused ->
                                assertThat(refused.error().message()).contains("not yet been deleted on brokers [1]"));
    }

    @Test
    void objectsGoOnlyWhenTheTopicCannotComeBackAnyMore() {
        ClusterState timed = expire(REMOTE_ONLY, deleted(), 1_000);
        ClusterState early = expire(REMOTE_ONLY, timed, DAY_MS);

        ClusterState over = expire(REMOTE_ONLY, early, 1_000 + DAY_MS);

        assertThat(SoftDeleteDecisions.purgedRanges(early)).isEmpty();
        assertThat(restore(over, BY_NAME).reply()).isInstanceOf(Outcome.Refused.class);
        assertThat(SoftDeleteDecisions.purgedRanges(over)).containsExactly(new PartitionId(ID, 0));
    }

    @Test
    void brokersEraseTheirLogsOnlyOnceTheTopicIsPurged() {
        ClusterState kept = expire(BrokerConfig.defaults(), delete(STATE, "t"), 0);

        ClusterState over = expire(BrokerConfig.defaults(), kept, DAY_MS);

        assertThat(kept.image().deletions().awaitsErasure(ID, 1)).isFalse();
        assertThat(over.image().deletions().awaitsErasure(ID, 1)).isTrue();
        assertThat(over.image().deletions().purged()).containsOnlyKeys(ID);
    }

    @Test
    void theRemoteRecordsStayRestorableAfterTheLogsAreErasedForSpace() {
        ClusterState kept = delete(STATE, "t");

        ClusterState erased = kept.apply(SoftDeleteDecisions.eraseLogs(kept, ID));

        assertThat(erased.image().deletions().awaitsErasure(ID, 1)).isTrue();
        assertThat(SoftDeleteDecisions.purgedRanges(erased)).isEmpty();
    }

    @Test
    void purgesTheOldestTopicsBeyondTheLimitOnPartitions() {
        BrokerConfig config = BrokerConfig.defaults().with("deleted.topics.max.partitions", "2");
        Controller controller = new Controller(config, new Random(1));
        ClusterState state = STATE;
        for (String name : List.of("c", "a", "b")) {
            state = delete(
                    state.apply(controller
                            .createTopics(state, List.of(CreateTopic.withDefaults(name)), false)
                            .changes()),
                    name);
        }

        ClusterState after = expire(config, expire(config, state, 0), 1);

        assertThat(after.softDeleted().values())
                .extracting(deleted -> deleted.topic().name())
                .containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void everyNewNameHasANewPublicIdAndEarlierOnesFindNothing() {
        ClusterState kept = delete(STATE, "t");
        ClusterState renamed = ClusterState.empty(1)
                .apply(kept.apply(restore(kept, "t2").changes()).toChanges());
        TopicId second = renamed.image().publicId(ID);
        ClusterState keptAgain = delete(renamed, "t2");

        ClusterImage sameName =
                keptAgain.apply(restore(keptAgain, "t2", "t2").changes()).image();
        ClusterImage firstName =
                keptAgain.apply(restore(keptAgain, "t2", "t").changes()).image();

        assertThat(sameName.publicId(ID)).isEqualTo(second).isNotEqualTo(ID);
        assertThat(firstName.topic(firstName.storageId(firstName.publicId(ID)))).isPresent();
        for (TopicId earlier : List.of(ID, second)) {
            assertThat(firstName.topic(firstName.storageId(earlier))).isEmpty();
            assertThat(firstName.publicId(firstName.storageId(earlier))).isEqualTo(earlier);
        }
    }

    @Test
    void viewsFollowTheirTopicUnlessTheirNamesAreInUse() {
        ClusterState kept = ClusterState.empty(1)
                .apply(delete(STATE.apply(List.of(VIEW)), "t").toChanges());

        ClusterImage renamed = kept.apply(restore(kept, "t2").changes()).image();

        assertThat(kept.image().topic("v")).isEmpty();
        assertThat(renamed.views().of(ID))
                .singleElement()
                .extracting(ViewRegistration::topic)
                .isEqualTo("t2");
        assertThat(restore(kept, "v").reply().orElseThrow().warnings())
                .containsExactly("The view v is not restored, because its name is in use.");
    }

    @Test
    void aReplicaThatLacksACommitMarkerIsNotInTheRestoredIsr() {
        List<Integer> brokers = List.of(1, 2, 3);
        List<MetadataChange> changes = new ArrayList<>();
        brokers.forEach(
                node -> changes.add(new BrokerRegistered(new BrokerRegistration(node, List.of(), Optional.empty()))));
        changes.add(new TopicCreated(new TopicRegistration(
                ID, "t", Map.of(), List.of(new PartitionRegistration(0, 1, 5, 0, brokers, brokers)))));
        ClusterState kept = delete(ClusterState.empty(1).apply(changes), "t");
        KeptLog committed = new KeptLog(new PartitionId(ID, 0), 0, 2, 1, 5, 100, -1, true);
        KeptLog open = new KeptLog(new PartitionId(ID, 0), 0, 1, 1, 5, 50, 0, true);
        Map<Integer, List<KeptLog>> logs = Map.of(1, List.of(committed), 2, List.of(open), 3, List.of(committed));

        TopicRestorePlan plan = restore(kept, new RestoreTopic("t", Optional.empty(), Optional.empty(), logs, false))
                .reply()
                .orElseThrow();

        assertThat(plan.topic().partitions().get(0).isr()).containsExactly(1, 3);
    }

    @Test
    void aSnapshotKeepsTheEpochOfTheDeletionUntilTheTopicIsDeletedAgain() {
        ClusterState kept = delete(STATE, "t");
        ClusterState restored = kept.apply(restore(kept, "t").changes());

        ClusterState reloaded = ClusterState.empty(1).apply(restored.toChanges());

        assertThat(reloaded.image()
                        .deletions()
                        .restoredPartition(
                                ID,
                                reloaded.image()
                                        .topic(ID)
                                        .orElseThrow()
                                        .partitions()
                                        .get(0)))
                .map(RestoredPartition::deletedEpoch)
                .contains(5);
        assertThat(reloaded.softDeleted()).isEmpty();
        assertThat(delete(reloaded, "t").image().deletions().restored()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"t, false", "t-before, false", "copy, false", "other, true"})
    void theNewNameGetsTheDenyAclsThatItLacks(String newName, boolean copies) {
        ClusterState kept =
                delete(STATE, "t").apply(List.of(deny("t", true, Operation.READ), deny("copy", false, Operation.ALL)));

        Decision<Outcome<TopicRestorePlan>> restored = restore(kept, newName);

        assertThat(restored.changes())
                .filteredOn(MetadataChange.AclsChanged.class::isInstance)
                .isEqualTo(copies ? List.of(deny(newName, false, Operation.READ)) : List.of());
        assertThat(restored.reply().orElseThrow().warnings())
                .hasSize(copies ? 1 : 0)
                .allSatisfy(warning -> assertThat(warning).contains("DENY", "User:eve", newName));
    }

    @Test
    void theNewNameKeepsItsOwnAclsAndGetsThoseOfTheMaskedView() {
        ClusterState kept = delete(STATE, "t")
                .apply(List.of(
                        deny("t", false, Operation.READ),
                        deny("masked:t", false, Operation.READ),
                        deny("other", false, Operation.WRITE)));

        var acls =
                kept.apply(restore(kept, "other").changes()).image().security().acls();

        assertThat(acls.of(new ResourcePattern(ResourceKind.TOPIC, "other", false)))
                .extracting(AclEntry::operation)
                .containsExactlyInAnyOrder(Operation.READ, Operation.WRITE);
        assertThat(acls.of(new ResourcePattern(ResourceKind.TOPIC, "masked:other", false)))
                .extracting(AclEntry::operation)
                .containsExactly(Operation.READ);
    }

    private static MetadataChange deny(String name, boolean prefixed, Operation operation) {
        ResourcePattern pattern = new ResourcePattern(ResourceKind.TOPIC, name, prefixed);
        return new MetadataChange.AclsChanged(
                pattern, List.of(new AclEntry(pattern, "User:eve", "*", operation, false)));
    }

    private static Decision<Outcome<TopicRestorePlan>> restore(ClusterState state, String newName) {
        return restore(state, "t", newName);
    }

    private static Decision<Outcome<TopicRestorePlan>> restore(ClusterState state, String name, String newName) {
        return restore(state, new RestoreTopic(name, Optional.empty(), Optional.of(newName), Map.of(), true));
    }

    private static Decision<Outcome<TopicRestorePlan>> restore(ClusterState state, RestoreTopic command) {
        return new RestoreDecisions(new TopicNameIndex()).restore(state, command);
    }

    private static ClusterState delete(ClusterState state, String name) {
        return state.apply(new Controller(BrokerConfig.defaults(), new Random(1))
                .deleteTopics(state, List.of(new TopicSelector.ByName(name)))
                .changes());
    }

    private static ClusterState expire(BrokerConfig config, ClusterState state, long nowMs) {
        return state.apply(SoftDeleteDecisions.expire(config, state, nowMs).changes());
    }
}
