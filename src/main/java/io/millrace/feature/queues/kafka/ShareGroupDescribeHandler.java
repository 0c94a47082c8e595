package io.millrace.feature.queues.kafka;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError;
import io.millrace.coordinator.group.command.ShareGroupDescribe;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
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
import java.util.stream.Stream;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.protocol.Errors;

/** ShareGroupDescribe (key 77), version 1 (KIP-932). Partitions of deleted topics are omitted. */
final class ShareGroupDescribeHandler
        implements ApiHandler<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> {
    private static final OperationError NO_GROUP_ID =
            new OperationError(OperationError.Reason.INVALID_GROUP_ID, "The group ID must not be empty.");

    private final GroupService groups;
    private final ClusterView cluster;

    ShareGroupDescribeHandler(GroupService groups, ClusterView cluster) {
        this.groups = groups;
        this.cluster = cluster;
    }

    @Override
    public Future<ShareGroupDescribeResponseData> handle(
            RequestContext context, ShareGroupDescribeRequestData request) {
        ClusterImage image = cluster.image();
        List<Future<DescribedGroup>> described = request.groupIds().stream()
                .map(groupId -> describe(context, image, groupId, request.includeAuthorizedOperations()))
                .toList();
        return Future.all(described).map(all -> new ShareGroupDescribeResponseData().setGroups(all.list()));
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
        return groups.submit(groupId, new ShareGroupDescribe(groupId))
                .map(outcome -> outcome.fold(
                        result -> visible(context, found(result, image).setAuthorizedOperations(operations)),
                        error -> failed(groupId, error)));
    }

    /** Hides the whole group if its members have topics that the caller may not describe. */
    private static DescribedGroup visible(RequestContext context, DescribedGroup group) {
        boolean seen = group.members().stream()
                .flatMap(ShareGroupDescribeHandler::topicsOf)
                .allMatch(topic -> context.isAuthorized(DESCRIBE, TOPIC, topic));
        return seen
                ? group
                : group.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                        .setErrorMessage(
                                "The group uses topics that " + context.principal() + " is not authorized to describe.")
                        .setMembers(List.of());
    }

    /** The member ID of HTTP workers names their topic, whether or not its partitions are assigned. */
    private static Stream<String> topicsOf(Member member) {
        return member.memberId().startsWith(ShareGroupHeartbeat.SESSIONLESS_PREFIX)
                ? member.subscribedTopicNames().stream()
                : member.assignment().topicPartitions().stream().map(topic -> topic.topicName());
    }

    private static DescribedGroup found(ShareGroupDescribe.Reply group, ClusterImage image) {
        return new DescribedGroup()
                .setGroupId(group.groupId())
                .setGroupState(group.state())
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(group.assignorName())
                .setMembers(group.members().stream()
                        .map(member -> member(member, image))
                        .toList());
    }

    private static Member member(ShareGroupDescribe.DescribedMember member, ClusterImage image) {
        return new Member()
                .setMemberId(member.memberId())
                .setRackId(member.rackId().orElse(null))
                .setMemberEpoch(member.memberEpoch())
                .setClientId(member.client().clientId())
                .setClientHost(member.client().clientHost())
                .setSubscribedTopicNames(member.subscribedTopicNames())
                .setAssignment(new Assignment()
                        .setTopicPartitions(member.assignment().stream()
                                .flatMap(topic -> image.topic(topic.topicId()).stream()
                                        .map(known -> named(image, topic, known.name())))
                                .toList()));
    }

    private static ShareGroupDescribeResponseData.TopicPartitions named(
            ClusterImage image, TopicPartitions topic, String name) {
        return new ShareGroupDescribeResponseData.TopicPartitions()
                .setTopicId(TopicIds.publicId(image, topic.topicId()))
                .setTopicName(name)
                .setPartitions(topic.partitions());
    }

    private static DescribedGroup failed(String groupId, OperationError operationError) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(ErrorCodes.of(operationError.reason()).code())
                .setErrorMessage(operationError.message());
    }
}
