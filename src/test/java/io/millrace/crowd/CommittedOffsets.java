package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapUse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/** Groups that each commit offsets once and are then abandoned. */
final class CommittedOffsets implements Crowd {
    private final String topic;
    private final int groups;
    private final int floor;
    private final int partitions;
    private final String metadata;
    private final Admissions admissions = new Admissions(HeapUse.GROUPS);

    /** Up to {@code groups} groups, of which at least {@code floor} must be accepted. */
    CommittedOffsets(int groups, int floor, int partitions, int metadataBytes) {
        this.topic = "offsets-" + partitions + "-" + metadataBytes;
        this.groups = groups;
        this.floor = floor;
        this.partitions = partitions;
        this.metadata = "m".repeat(metadataBytes);
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(topic, partitions, Map.of());
        // The groups have lag, which the broker watches.
        RecordWriter.fill(cluster, topic, 1, 10, 10);
        CrowdClient.forEach(cluster, groups, admissions::isAtBound, this::commit);
        return admissions.summary(
                floor, String.format(Locale.ROOT, "groups with %,d committed offsets each", partitions));
    }

    private void commit(CrowdClient client, int index) {
        var offsets = IntStream.range(0, partitions)
                .mapToObj(partition -> new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition)
                        .setCommittedOffset(offset(index, partition))
                        .setCommittedMetadata(metadata))
                .toList();
        var request = new OffsetCommitRequestData()
                .setGroupId(groupId(index))
                .setTopics(List.of(new OffsetCommitRequestTopic().setName(topic).setPartitions(offsets)));
        ToIntFunction<OffsetCommitResponseData> error = response -> response.topics().get(0).partitions().stream()
                .mapToInt(OffsetCommitResponsePartition::errorCode)
                .max()
                .orElseThrow();
        var response = client.callCoordinator(
                CoordinatorType.GROUP, groupId(index), 8, request, OffsetCommitResponseData.class, error);
        admissions.record(index, error.applyAsInt(response), null);
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        CrowdClient.forEach(cluster, groups, (client, index) -> {
            if (!admissions.isAccepted(index)) {
                return;
            }
            var request =
                    new OffsetFetchRequestData().setGroupId(groupId(index)).setTopics(null);
            var response = client.callCoordinator(
                    CoordinatorType.GROUP,
                    groupId(index),
                    7,
                    request,
                    OffsetFetchResponseData.class,
                    OffsetFetchResponseData::errorCode);
            assertThat(response.topics()).as(groupId(index)).hasSize(1);
            assertThat(response.topics().get(0).partitions())
                    .hasSize(partitions)
                    .allMatch(each -> each.committedOffset() == offset(index, each.partitionIndex())
                            && metadata.equals(each.metadata()));
        });
    }

    private String groupId(int index) {
        return topic + "-group-" + index;
    }

    private static long offset(int index, int partition) {
        return ((long) index + partition) % 10;
    }
}
