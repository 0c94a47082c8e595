package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapUse;
import io.millrace.crowd.Admissions;
import io.millrace.crowd.Crowd;
import io.millrace.crowd.CrowdClient;
import io.millrace.crowd.CrowdCluster;
import io.millrace.crowd.RecordWriter;
import io.millrace.testkit.Clients;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/** Share groups that each acquire records from every partition of a topic and never acknowledge them. */
final class ManyShareGroups implements Crowd {
    private static final String TOPIC = "queue";
    private static final int PARTITIONS = 50;

    private final int groups;
    private final int floor;
    private final Admissions admissions = new Admissions(HeapUse.SHARES);

    ManyShareGroups(int groups, int floor) {
        this.groups = groups;
        this.floor = floor;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, Map.of());
        RecordWriter.fill(cluster, TOPIC, 1, 5, 10);
        Uuid topicId = cluster.describe(TOPIC).topicId();
        Map<Integer, List<Integer>> leaders = cluster.partitionsByLeader(TOPIC);
        CrowdClient.forEach(cluster, groups, admissions::isAtBound, (client, index) -> {
            var offsets = new AlterShareGroupOffsetsRequestTopic().setTopicName(TOPIC);
            IntStream.range(0, PARTITIONS)
                    .forEach(partition -> offsets.partitions()
                            .add(new AlterShareGroupOffsetsRequestPartition()
                                    .setPartitionIndex(partition)
                                    .setStartOffset(1)));
            var request = new AlterShareGroupOffsetsRequestData().setGroupId(groupId(index));
            request.topics().add(offsets);
            var response = client.callCoordinator(
                    CoordinatorType.GROUP,
                    groupId(index),
                    0,
                    request,
                    AlterShareGroupOffsetsResponseData.class,
                    AlterShareGroupOffsetsResponseData::errorCode);
            var failed = response.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(each -> each.errorCode() != 0)
                    .findFirst();
            if (failed.isPresent()) {
                admissions.record(index, failed.get().errorCode(), failed.get().errorMessage());
            } else {
                admissions.record(index, response.errorCode(), response.errorMessage());
            }
            if (admissions.isAccepted(index)) {
                leaders.forEach((nodeId, partitions) ->
                        client.call(nodeId, 1, fetch(index, topicId, partitions), ShareFetchResponseData.class));
            }
        });
        return admissions.summary(floor, "share groups with " + PARTITIONS + " partitions");
    }

    private static ShareFetchRequestData fetch(int index, Uuid topicId, List<Integer> partitions) {
        var topic = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        partitions.forEach(partition ->
                topic.partitions().add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(partition)));
        var request = new ShareFetchRequestData()
                .setGroupId(groupId(index))
                .setMemberId(new Uuid(2, index).toString())
                .setMaxWaitMs(100)
                .setMinBytes(1)
                .setMaxBytes(1 << 20)
                .setMaxRecords(500)
                .setBatchSize(500);
        request.topics().add(topic);
        return request;
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            CrowdClient.forEach(cluster, groups, (client, index) -> {
                if (admissions.isAccepted(index)) {
                    var offsets = admin.listShareGroupOffsets(Map.of(groupId(index), new ListShareGroupOffsetsSpec()))
                            .partitionsToOffsetInfo(groupId(index))
                            .get();
                    assertThat(offsets.values())
                            .hasSize(PARTITIONS)
                            .allMatch(each -> each != null && each.startOffset() == 1);
                }
            });
        }
    }

    private static String groupId(int index) {
        return "queue-" + index;
    }
}
