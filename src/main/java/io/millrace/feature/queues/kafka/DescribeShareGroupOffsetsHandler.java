package io.millrace.feature.queues.kafka;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError;
import io.millrace.common.TopicPartition;
import io.millrace.feature.queues.state.ShareOffsets;
import io.millrace.feature.queues.state.ShareOffsets.PartitionOffset;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** DescribeShareGroupOffsets (key 90), versions 0-1 (KIP-932): v1 adds the lag (KIP-1226). */
final class DescribeShareGroupOffsetsHandler
        implements ApiHandler<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> {
    private final ShareOffsets offsets;
    private final ClusterView cluster;

    DescribeShareGroupOffsetsHandler(ShareOffsets offsets, ClusterView cluster) {
        this.cluster = cluster;
        this.offsets = offsets;
    }

    @Override
    public Future<DescribeShareGroupOffsetsResponseData> handle(
            RequestContext context, DescribeShareGroupOffsetsRequestData request) {
        List<Future<DescribeShareGroupOffsetsResponseGroup>> groups = request.groups().stream()
                .map(group -> describe(context, group, request.groups().size() == 1))
                .toList();
        return Future.all(groups).map(all -> new DescribeShareGroupOffsetsResponseData().setGroups(all.list()));
    }

    /** @param withPages only a request for one group gets pages, which bounds the response */
    private Future<DescribeShareGroupOffsetsResponseGroup> describe(
            RequestContext context, DescribeShareGroupOffsetsRequestGroup group, boolean withPages) {
        if (!context.isAuthorized(DESCRIBE, GROUP, group.groupId())) {
            return Future.succeededFuture(new DescribeShareGroupOffsetsResponseGroup()
                    .setGroupId(group.groupId())
                    .setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code()));
        }
        if (group.topics() == null) {
            return offsets.all(group.groupId())
                    .map(outcome -> outcome.fold(
                            result -> toResponse(group.groupId(), visible(context, result), List.of()),
                            error -> errorResponse(group.groupId(), error)));
        }
        List<TopicPartition> wanted = new ArrayList<>();
        RequestedPages pages = new RequestedPages();
        List<DescribeShareGroupOffsetsResponseTopic> hidden = new ArrayList<>();
        for (DescribeShareGroupOffsetsRequestTopic topic : group.topics()) {
            if (context.isAuthorized(DESCRIBE, TOPIC, topic.topicName())) {
                topic.partitions().forEach(partition -> wanted.add(new TopicPartition(topic.topicName(), partition)));
                pages.add(topic);
            } else {
                hidden.add(hidden(topic));
            }
        }
        return offsets.of(group.groupId(), wanted)
                .map(positions -> toResponse(group.groupId(), positions, hidden))
                .compose(response ->
                        withPages ? pages.addTo(response, offsets, cluster.image()) : Future.succeededFuture(response));
    }

    private static List<PartitionOffset> visible(RequestContext context, List<PartitionOffset> positions) {
        return positions.stream()
                .filter(position -> context.isAuthorized(
                        DESCRIBE, TOPIC, position.partition().topic()))
                .toList();
    }

    private static DescribeShareGroupOffsetsResponseTopic hidden(DescribeShareGroupOffsetsRequestTopic topic) {
        return new DescribeShareGroupOffsetsResponseTopic()
                .setTopicName(topic.topicName())
                .setPartitions(topic.partitions().stream()
                        .map(partition -> new DescribeShareGroupOffsetsResponsePartition()
                                .setPartitionIndex(partition)
                                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()))
                        .toList());
    }

    /** As in Kafka, a group that does not exist has no offsets. */
    private DescribeShareGroupOffsetsResponseGroup errorResponse(String groupId, OperationError operationError) {
        if (operationError.reason() == OperationError.Reason.GROUP_ID_NOT_FOUND) {
            return toResponse(groupId, List.of(), List.of());
        }
        return new DescribeShareGroupOffsetsResponseGroup()
                .setGroupId(groupId)
                .setErrorCode(ErrorCodes.of(operationError.reason()).code())
                .setErrorMessage(operationError.message());
    }

    private DescribeShareGroupOffsetsResponseGroup toResponse(
            String groupId, List<PartitionOffset> positions, List<DescribeShareGroupOffsetsResponseTopic> hidden) {
        Map<String, DescribeShareGroupOffsetsResponseTopic> topics = new LinkedHashMap<>();
        for (PartitionOffset position : positions) {
            topics.computeIfAbsent(
                            position.partition().topic(),
                            name -> new DescribeShareGroupOffsetsResponseTopic()
                                    .setTopicName(name)
                                    .setTopicId(TopicIds.publicId(cluster.image(), position.topicId())))
                    .partitions()
                    .add(new DescribeShareGroupOffsetsResponsePartition()
                            .setPartitionIndex(position.partition().partition())
                            .setStartOffset(position.startOffset())
                            .setLeaderEpoch(position.leaderEpoch())
                            .setLag(position.lag()));
        }
        List<DescribeShareGroupOffsetsResponseTopic> all = new ArrayList<>(topics.values());
        all.addAll(hidden);
        return new DescribeShareGroupOffsetsResponseGroup().setGroupId(groupId).setTopics(all);
    }
}
