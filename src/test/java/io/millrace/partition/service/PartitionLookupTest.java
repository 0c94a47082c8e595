package io.millrace.partition.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.millrace.testkit.GatedDisk;
import io.millrace.testkit.HostedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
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
