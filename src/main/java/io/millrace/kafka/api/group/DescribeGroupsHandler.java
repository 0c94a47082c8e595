package io.millrace.kafka.api.group;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.GROUP;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.coordinator.group.command.DescribeGroup;
import io.millrace.coordinator.group.command.DescribeGroup.DescribedMember;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.AuthorizedOperations;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import java.util.List;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeGroups (key 15), versions 0-6: v3 adds authorized operations, v4 group instance IDs (KIP-345), v5 is
 * flexible, v6 returns an error for an unknown group (KIP-1043), which earlier versions report as Dead. No known
 * difference from Kafka.
 */
final class DescribeGroupsHandler implements ApiHandler<DescribeGroupsRequestData, DescribeGroupsResponseData> {
    private static final int NOT_FOUND_SINCE = 6;
    private static final String DEAD = "Dead";

    private final GroupService groups;

    DescribeGroupsHandler(GroupService groups) {
        this.groups = groups;
    }

    @Override
    public Future<DescribeGroupsResponseData> handle(RequestContext context, DescribeGroupsRequestData request) {
        List<Future<DescribedGroup>> described = request.groups().stream()
                .map(groupId -> describe(context, groupId, request.includeAuthorizedOperations()))
                .toList();
        return Future.all(described).map(all -> new DescribeGroupsResponseData().setGroups(all.list()));
    }

    private Future<DescribedGroup> describe(RequestContext context, String groupId, boolean withOperations) {
        if (!context.isAuthorized(DESCRIBE, GROUP, groupId)) {
            return Future.succeededFuture(new DescribedGroup()
                    .setGroupId(groupId)
                    .setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code())
                    .setErrorMessage(null));
        }
        int operations = withOperations
                ? AuthorizedOperations.of(context.access(), GROUP, groupId)
                : AuthorizedOperations.OMITTED;
        return groups.submit(groupId, new DescribeGroup(groupId))
                .map(outcome -> outcome.fold(
                        result -> found(result, operations),
                        error -> failed(context.apiVersion(), groupId, operations, error)));
    }

    private static DescribedGroup found(DescribeGroup.Reply group, int operations) {
        return new DescribedGroup()
                .setGroupId(group.groupId())
                .setGroupState(group.state())
                .setProtocolType(group.protocolType())
                .setProtocolData(group.protocolName())
                .setMembers(group.members().stream()
                        .map(DescribeGroupsHandler::member)
                        .toList())
                .setAuthorizedOperations(operations);
    }

    private static DescribedGroupMember member(DescribedMember member) {
        return new DescribedGroupMember()
                .setMemberId(member.memberId())
                .setGroupInstanceId(member.groupInstanceId().orElse(null))
                .setClientId(member.client().clientId())
                .setClientHost(member.client().clientHost())
                .setMemberMetadata(member.metadata().array())
                .setMemberAssignment(member.assignment().array());
    }

    private static DescribedGroup failed(int version, String groupId, int operations, OperationError operationError) {
        DescribedGroup group = new DescribedGroup().setGroupId(groupId);
        if (operationError.reason() != Reason.GROUP_ID_NOT_FOUND) {
            return group.setErrorCode(ErrorCodes.of(operationError.reason()).code());
        }
        group.setGroupState(DEAD);
        return version < NOT_FOUND_SINCE
                ? group.setAuthorizedOperations(operations)
                : group.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code()).setErrorMessage(operationError.message());
    }
}
