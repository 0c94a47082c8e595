package io.millrace.partition.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange.RestoreStateChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicSoftDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RestoreState;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.millrace.testkit.GatedDisk;
import io.millrace.testkit.HostedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionLookupTest {
    private static final int TERM = 3;

    @ParameterizedTest
    @CsvSource({
        "-1, NOT_LEADER, NOT_LEADER",
        "3, NOT_LEADER, NOT_LEADER",
        "2, NOT_LEADER, FENCED_LEADER_EPOCH",
        "4, NOT_LEADER, UNKNOWN_LEADER_EPOCH",
        "2, STORAGE_ERROR, STORAGE_ERROR",
    })
    void aFollowerComparesTheEpochBeforeItPointsToTheLeader(
            int clientsEpoch, Reason closed, Reason expected, @TempDir Path dir) throws IOException {
        try (HostedNode node = new HostedNode(dir, 1, new GatedDisk())) {
            TopicId topic = node.register("orders", new TopicId(1, 1), 1, TERM, Map.of());
            HostedPartition partition = node.directory.find(topic, 0).orElseThrow();

            Optional<OperationError> refusal =
                    PartitionLookup.leaderError(partition, closedFor(partition.snapshot(), closed), clientsEpoch);

            assertThat(refusal.map(OperationError::reason)).contains(expected);
        }
    }

    @Test
    void theOldIdAndNameDoNotReachARenamedTopicWhileItsImageIsBeingApplied(@TempDir Path dir) throws IOException {
        TopicId id = new TopicId(1, 1);
        ClusterImage original = withTopic(id, "orders").image();
        ClusterImage deleted = ClusterState.empty(1).image();
        ClusterImage renamed = withTopic(id, "orders-before")
                .apply(List.of(new RestoreStateChanged(id, RestoreState.renamedAt(List.of(0L), new TopicId(2, 2)))))
                .image();
        try (HostedNode node = new HostedNode(dir, 1, new GatedDisk())) {
            node.register("orders-before", id, 1, TERM, Map.of());

            for (ClusterImage published : List.of(original, deleted)) {
                PartitionLookup applying = new PartitionLookup(node.directory, new Images(published, renamed));
                assertThat(applying.hosted(published.storageId(id), "", 0)).isEmpty();
                assertThat(applying.hosted(id, "orders", 0)).isEmpty();
                assertThat(applying.hosted(TopicId.ZERO, "orders", 0)).isEmpty();
            }
            PartitionLookup applied = new PartitionLookup(node.directory, () -> renamed);
            assertThat(applied.hosted(id, "orders", 0)).isEmpty();
            assertThat(applied.hosted(id, "", 0)).isPresent();
            assertThat(applied.hosted(TopicId.ZERO, "orders-before", 0)).isPresent();
        }
    }

    @Test
    void aRestoredTopicIsNotFoundByIdBeforeItsNameCanBeAuthorized(@TempDir Path dir) throws IOException {
        TopicId id = new TopicId(1, 1);
        ClusterImage restored = withTopic(id, "orders").image();
        SoftDeletedTopic kept = new SoftDeletedTopic(restored.topic(id).orElseThrow(), 0, true, 1);
        ClusterImage deleted = ClusterState.empty(1)
                .apply(List.of(new TopicSoftDeleted(id, Optional.of(kept))))
                .image();
        try (HostedNode node = new HostedNode(dir, 1, new GatedDisk())) {
            node.register("orders", id, 1, TERM, Map.of());

            assertThat(new PartitionLookup(node.directory, new Images(deleted, restored)).hosted(id, "", 0))
                    .isEmpty();
        }
    }

    private record Images(ClusterImage image, ClusterImage newestImage) implements ClusterView {}

    private static ClusterState withTopic(TopicId id, String name) {
        PartitionRegistration partition = new PartitionRegistration(0, 1, TERM, TERM, List.of(1), List.of(1));
        return ClusterState.empty(1)
                .apply(List.of(new TopicCreated(new TopicRegistration(id, name, Map.of(), List.of(partition)))));
    }

    private static PartitionSnapshot closedFor(PartitionSnapshot open, Reason reason) {
        return new PartitionSnapshot(
                open.leaderEpoch(),
                open.epochStartOffset(),
                open.logStartOffset(),
                open.highWatermark(),
                open.lastStable(),
                open.logEnd(),
                Optional.of(new OperationError(reason, "not here")));
    }
}
