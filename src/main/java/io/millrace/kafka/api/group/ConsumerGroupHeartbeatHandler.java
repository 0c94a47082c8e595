package io.millrace.kafka.api.group;

import io.millrace.common.OperationError;
import io.millrace.coordinator.group.command.ConsumerGroupHeartbeat;
import io.millrace.coordinator.group.event.TopicPartitions;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterView;
import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;

/**
 * ConsumerGroupHeartbeat (key 68), versions 0-1 (KIP-848): v1 adds regex subscriptions and client-generated member IDs
 * (KIP-1082); in v0 a member that joins without an ID is assigned one. Classic protocol members may be in the same
 * group, subject to {@code group.consumer.migration.policy}.
 */
final class ConsumerGroupHeartbeatHandler
        implements ApiHandler<ConsumerGroupHeartbeatRequestData, ConsumerGroupHeartbeatResponseData> {
    private static final int OWN_MEMBER_ID_SINCE = 1;

    private final GroupService groups;
    private final ClusterView cluster;

    ConsumerGroupHeartbeatHandler(GroupService groups, ClusterView cluster) {
        this.cluster = cluster;
        this.groups = groups;
    }

    @Override
    public Future<ConsumerGroupHeartbeatResponseData> handle(
            RequestContext context, ConsumerGroupHeartbeatRequestData request) {
        return groups.submit(request.groupId(), command(context, request))
                .map(outcome -> outcome.fold(this::toResponse, ConsumerGroupHeartbeatHandler::errorResponse));
    }

    private ConsumerGroupHeartbeat command(RequestContext context, ConsumerGroupHeartbeatRequestData request) {
        Access access = context.access();
        return new ConsumerGroupHeartbeat(
                request.groupId(),
                memberId(context.apiVersion(), request),
                request.memberEpoch(),
                Optional.ofNullable(request.instanceId()),
                Optional.ofNullable(request.rackId()),
                request.rebalanceTimeoutMs(),
                ClientIdentities.of(context),
                Optional.ofNullable(request.subscribedTopicNames()),
                Optional.ofNullable(request.subscribedTopicRegex()),
                Optional.ofNullable(request.serverAssignor()),
                Optional.ofNullable(request.topicPartitions()).map(this::owned),
                topic -> access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, topic));
    }

    private static String memberId(int version, ConsumerGroupHeartbeatRequestData request) {
        // As in Kafka, a temporary leave without an ID is valid in v0, and fails because no member has the new ID.
        boolean mayOmit = request.memberEpoch() == 0
                || request.memberEpoch() == ConsumerGroupHeartbeatRequest.LEAVE_GROUP_STATIC_MEMBER_EPOCH;
        boolean needsOne = version < OWN_MEMBER_ID_SINCE && request.memberId().isEmpty() && mayOmit;
        return needsOne ? Uuid.randomUuid().toString() : request.memberId();
    }

    private List<TopicPartitions> owned(List<ConsumerGroupHeartbeatRequestData.TopicPartitions> topics) {
        return topics.stream()
                .map(topic ->
                        new TopicPartitions(TopicIds.storageId(cluster.image(), topic.topicId()), topic.partitions()))
                .toList();
    }

    private ConsumerGroupHeartbeatResponseData toResponse(ConsumerGroupHeartbeat.Reply reply) {
        ConsumerGroupHeartbeatResponseData response = new ConsumerGroupHeartbeatResponseData()
                .setMemberId(reply.memberId())
                .setMemberEpoch(reply.memberEpoch())
                .setHeartbeatIntervalMs(reply.heartbeatIntervalMs());
        reply.assignment()
                .ifPresent(topics -> response.setAssignment(new Assignment()
                        .setTopicPartitions(topics.stream().map(this::toWire).toList())));
        return response;
    }

    private ConsumerGroupHeartbeatResponseData.TopicPartitions toWire(TopicPartitions topic) {
        return new ConsumerGroupHeartbeatResponseData.TopicPartitions()
                .setTopicId(TopicIds.publicId(cluster.image(), topic.topicId()))
                .setPartitions(topic.partitions());
    }

    private static ConsumerGroupHeartbeatResponseData errorResponse(OperationError operationError) {
        return new ConsumerGroupHeartbeatResponseData()
                .setErrorCode(ErrorCodes.of(operationError.reason()).code())
                .setErrorMessage(operationError.message());
    }
}
