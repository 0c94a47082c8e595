package io.millrace.feature.queues.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.log.file.FileOpener;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.millrace.testkit.HostedNode;
import io.millrace.testkit.ManualClock;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShareStateTrimmerTest {
    @Test
    void trimsAPartitionThatIsLongOrHasOldRecords(@TempDir Path directory) throws Exception {
        try (HostedNode node = new HostedNode(directory, 1, FileOpener.SYSTEM)) {
            TopicId topic = node.createTopic("states", 1, Map.of());
            PartitionRef partition = HostedNode.ref(topic, 0);
            node.appended(topic, 0);
            long writtenMs = HostedNode.value(HostedNode.await(
                            node.offsets.find(partition, new OffsetQuery.MaxTimestamp(FetchIsolation.HIGH_WATERMARK))))
                    .timestampMs();
            long dueMs = writtenMs + ShareStateTrimmer.MAX_AGE_MS + 1;

            assertThat(endIfDue(node, partition, dueMs - 1, 1)).isEmpty();
            assertThat(endIfDue(node, partition, dueMs - 1, 0)).hasValue(1);
            assertThat(endIfDue(node, partition, dueMs, 1)).hasValue(1);

            HostedNode.value(HostedNode.await(node.offsets.deleteRecords(partition, 1, 60_000)));
            assertThat(endIfDue(node, partition, dueMs, 1)).isEmpty();
        }
    }

    private static OptionalLong endIfDue(HostedNode node, PartitionRef partition, long nowMs, long maxRecords) {
        return HostedNode.await(
                new ShareStateTrimmer(new CoordinatorDirectory<>(), node.offsets, new ManualClock(nowMs), maxRecords)
                        .endIfDue(partition));
    }
}
