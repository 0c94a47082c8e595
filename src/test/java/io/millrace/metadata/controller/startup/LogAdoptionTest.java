package io.millrace.metadata.controller.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.DeletedTopicForgotten;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.startup.LogAdoption.FoundLog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogAdoptionTest {
    private static final TopicId ORDERS = new TopicId(1, 1);
    private static final TopicId FRESH = new TopicId(9, 9);

    private final ClusterState empty = ClusterState.empty(1);

    @Test
    void adoptsAKafkaTopicWithItsIdInAnEpochAboveAllThatWasWritten() {
        List<FoundLog> found =
                List.of(new FoundLog(ORDERS, "orders", 2, 7, -1, 0), new FoundLog(ORDERS, "orders", 0, 3, -1, 0));

        Decision<List<String>> decision = LogAdoption.decide(empty, found, 1, () -> FRESH);

        TopicRegistration adopted =
                empty.apply(decision.changes()).image().topic("orders").orElseThrow();
        assertThat(decision.reply()).containsExactly("orders");
        assertThat(adopted.id()).isEqualTo(ORDERS);
        assertThat(adopted.partitions()).hasSize(3).allMatch(partition -> partition.leaderEpoch() == 8);
    }

    @Test
    void givesATopicWithoutIdAFreshOneAndLeavesTheMetadataLogOfKafkaAlone() {
        List<FoundLog> found = List.of(
                new FoundLog(TopicId.ZERO, "old", 0, -1, -1, 0),
                new FoundLog(ORDERS, "__cluster_metadata", 0, 1, -1, 0));

        ClusterState after =
                empty.apply(LogAdoption.decide(empty, found, 1, () -> FRESH).changes());

        assertThat(after.image().topicsByName()).containsOnlyKeys("old");
        assertThat(after.image().topic(FRESH)).isPresent();
    }

    @Test
    void keepsAllRecordsOfTopicsWhoseSettingsNobodyKnows() {
        List<FoundLog> found = List.of(
                new FoundLog(ORDERS, "orders", 0, 1, -1, 0),
                new FoundLog(new TopicId(3, 3), "__share_group_state", 0, 1, -1, 0),
                new FoundLog(new TopicId(4, 4), "__millrace_audit", 0, 1, -1, 0),
                new FoundLog(new TopicId(2, 2), "__consumer_offsets", 0, 1, -1, 0));

        ClusterImage after = empty.apply(
                        LogAdoption.decide(empty, found, 1, () -> FRESH).changes())
                .image();

        for (String topic : List.of("orders", "__share_group_state", "__millrace_audit")) {
            assertThat(after.topic(topic).orElseThrow().overrides())
                    .isEqualTo(Map.of("retention.ms", "-1", "retention.bytes", "-1"));
        }
        assertThat(after.topic("__consumer_offsets").orElseThrow().overrides())
                .isEqualTo(Map.of("cleanup.policy", "compact"));
    }

    @Test
    void aLogThatKafkaHadDeletedIsNeverTakenForATopic() {
        List<FoundLog> found = List.of(new FoundLog(ORDERS, "orders", 0, 1, -1, 0));

        Decision<List<String>> strays = LogAdoption.leaveStrays(empty, found, 1);

        assertThat(strays.reply()).containsExactly("orders");
        assertThat(LogAdoption.decide(empty.apply(strays.changes()), found, 1, () -> FRESH)
                        .changes())
                .isEmpty();
    }

    @Test
    void knownTopicsStayAsTheyAre() {
        ClusterState state = empty.apply(List.of(new TopicCreated(new TopicRegistration(
                ORDERS, "orders", Map.of(), List.of(new PartitionRegistration(0, 1, 0, 0, List.of(1), List.of(1)))))));

        assertThat(LogAdoption.decide(state, List.of(new FoundLog(ORDERS, "orders", 0, 3, -1, 0)), 1, () -> FRESH)
                        .changes())
                .isEmpty();
    }

    @Test
    void aDeletedTopicDoesNotComeBackWhileItsLogIsStillThere() {
        ClusterState state = empty.apply(List.of(new TopicDeleted(ORDERS, List.of(1))));

        assertThat(LogAdoption.decide(state, List.of(new FoundLog(ORDERS, "orders", 0, 3, -1, 0)), 1, () -> FRESH)
                        .changes())
                .isEmpty();
        assertThat(LogAdoption.decide(state, List.of(), 1, () -> FRESH).changes())
                .containsExactly(new DeletedTopicForgotten(ORDERS));
    }
}
