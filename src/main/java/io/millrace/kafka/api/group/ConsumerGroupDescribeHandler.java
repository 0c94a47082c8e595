package io.millrace.kafka.api.group;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError;
import io.millrace.coordinator.group.command.ConsumerGroupDescribe;
import io.millrace.coordinator.group.event.TopicPartitions;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.AuthorizedOperations;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.protocol.Errors;

/**
 * ConsumerGroupDescribe (key 69), versions 0-1 (KIP-848): v1 adds the member type (KIP-1099). Partitions of deleted
 * topics are omitted, because they have no name. No known difference from Kafka.
 */
final class ConsumerGroupDescribeHandler
        implements ApiHandler<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData> {
    private static final byte CLASSIC_MEMBER = 0;
    private static final byte CONSUMER_MEMBER = 1;

    private static final OperationError NO_GROUP_ID =
            new OperationError(OperationError.Reason.INVALID_GROUP_ID, "The group ID must not be empty.");

    private final GroupService groups;
    private final ClusterView cluster;

    ConsumerGroupDescribeHandler(GroupService groups, ClusterView cluster) {
        this.groups = groups;
        this.cluster = cluster;
    }

    @Override
    public Future<ConsumerGroupDescribeResponseData> handle(
            RequestContext context, ConsumerGroupDescribeRequestData request) {
        ClusterImage image = cluster.image();
        List<Future<DescribedGroup>> described = request.groupIds().stream()
                .map(groupId -> describe(context, image, groupId, request.includeAuthorizedOperations()))
                .toList();
        return Future.all(described).map(all -> new ConsumerGroupDescribeResponseData().setGroups(all.list()));
    }

    private Future<DescribedGroup> describe(
            RequestContext context, ClusterImage image, String groupId, boolean withOperations) {
        if (!context.isAuthorized(DESCRIBE, GROUP, groupId)) {
            return Future.succeededFuture(new DescribedGroup()
                    .setGroupId(groupId)
                    .setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code())
                    .setErrorMessage(RequestDeniedException.denialMessage(context, DESCRIBE, GROUP, groupId)));
        }
        if (groupId.isEmpty()) {
            return Future.succeededFuture(failed(groupId, NO_GROUP_ID));
        }
        int operations = withOperations
                ? AuthorizedOperations.of(context.access(), GROUP, groupId)
                : AuthorizedOperations.OMITTED;
        return groups.submit(groupId, new ConsumerGroupDescribe(groupId))
                .map(outcome -> outcome.fold(
                        result -> visible(context, found(result, image, operations)), error -> failed(groupId, error)));
    }

    /** Hides the whole group if its members have topics that the caller may not describe. */
    private static DescribedGroup visible(RequestContext context, DescribedGroup group) {
        boolean seen = group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .allMatch(topic -> context.isAuthorized(DESCRIBE, TOPIC, topic.topicName()));
        return seen
                ? group
                : group.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                        .setErrorMessage(
                                "The group uses topics that " + context.principal() + " is not authorized to describe.")
                        .setMembers(List.of());
    }

    private static DescribedGroup found(ConsumerGroupDescribe.Reply group, ClusterImage image, int operations) {
        return new DescribedGroup()
                .setGroupId(group.groupId())
                .setGroupState(group.state())
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(group.assignorName())
                .setMembers(group.members().stream()
                        .map(member -> member(member, image))
                        .toList())
                .setAuthorizedOperations(operations);
    }

    private static Member member(ConsumerGroupDescribe.DescribedMember member, ClusterImage image) {
        return new Member()
                .setMemberId(member.memberId())
                .setInstanceId(member.groupInstanceId().orElse(null))
                .setRackId(member.rackId().orElse(null))
                .setMemberEpoch(member.memberEpoch())
                .setClientId(member.client().clientId())
                .setClientHost(member.client().clientHost())
                .setSubscribedTopicNames(member.subscribedTopicNames())
                .setSubscribedTopicRegex(member.subscribedTopicRegex())
                .setAssignment(assignment(member.assignment(), image))
                .setTargetAssignment(assignment(member.targetAssignment(), image))
                .setMemberType(member.classic() ? CLASSIC_MEMBER : CONSUMER_MEMBER);
    }

    private static Assignment assignment(List<TopicPartitions> topics, ClusterImage image) {
        return new Assignment()
                .setTopicPartitions(topics.stream()
                        .flatMap(topic -> named(topic, image).stream())
                        .toList());
    }

    private static Optional<ConsumerGroupDescribeResponseData.TopicPartitions> named(
            TopicPartitions topic, ClusterImage image) {
        return image.topic(topic.topicId())
                .map(known -> new ConsumerGroupDescribeResponseData.TopicPartitions()
                        .setTopicId(TopicIds.publicId(image, topic.topicId()))
                        .setTopicName(known.name())
                        .setPartitions(topic.partitions()));
    }

    private static DescribedGroup failed(String groupId, OperationError operationError) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(ErrorCodes.of(operationError.reason()).code())
                .setErrorMessage(operationError.message());
    }
}
