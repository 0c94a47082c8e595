package io.millrace.feature.queues.kafka;

import io.millrace.common.OperationError;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.TopicIds;
import io.millrace.kafka.api.group.ClientIdentities;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.Optional;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.TopicPartitions;

/**
 * ShareGroupHeartbeat (key 76), version 1 (KIP-932). Differs from Kafka: a member without partitions gets a heartbeat
 * interval of 100 ms, so that it receives its first records immediately instead of after 5 seconds.
 */
final class ShareGroupHeartbeatHandler
        implements ApiHandler<ShareGroupHeartbeatRequestData, ShareGroupHeartbeatResponseData> {
    private final GroupService groups;
    private final ClusterView cluster;

    ShareGroupHeartbeatHandler(GroupService groups, ClusterView cluster) {
        this.cluster = cluster;
        this.groups = groups;
    }

    @Override
    public Future<ShareGroupHeartbeatResponseData> handle(
            RequestContext context, ShareGroupHeartbeatRequestData request) {
        ShareGroupHeartbeat command = new ShareGroupHeartbeat(
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                Optional.ofNullable(request.rackId()),
                ClientIdentities.of(context),
                Optional.ofNullable(request.subscribedTopicNames()));
        return groups.submit(request.groupId(), command)
                .map(outcome -> outcome.fold(this::toResponse, ShareGroupHeartbeatHandler::errorResponse));
    }

    private ShareGroupHeartbeatResponseData toResponse(ShareGroupHeartbeat.Reply reply) {
        ShareGroupHeartbeatResponseData response = new ShareGroupHeartbeatResponseData()
                .setMemberId(reply.memberId())
                .setMemberEpoch(reply.memberEpoch())
                .setHeartbeatIntervalMs(reply.heartbeatIntervalMs());
        reply.assignment()
                .ifPresent(topics -> response.setAssignment(new Assignment()
                        .setTopicPartitions(topics.stream()
                                .map(topic -> new TopicPartitions()
                                        .setTopicId(TopicIds.publicId(cluster.image(), topic.topicId()))
                                        .setPartitions(topic.partitions()))
                                .toList())));
        return response;
    }

    private static ShareGroupHeartbeatResponseData errorResponse(OperationError operationError) {
        return new ShareGroupHeartbeatResponseData()
                .setErrorCode(ErrorCodes.of(operationError.reason()).code())
                .setErrorMessage(operationError.message());
    }
}
