package io.millrace.kafka.api.group;

import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.LeaveGroup;
import io.millrace.coordinator.group.command.LeaveGroup.LeavingMember;
import io.millrace.coordinator.group.command.LeaveGroup.MemberResult;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;

/**
 * LeaveGroup (key 13), versions 0-5: v3 accepts multiple members, also by group instance ID (KIP-345), v4 is flexible,
 * v5 adds reasons (KIP-800). Before v3 the single member's error is the top-level error. No known difference from
 * Kafka.
 */
final class LeaveGroupHandler implements ApiHandler<LeaveGroupRequestData, LeaveGroupResponseData> {
    private static final int BATCHED_SINCE = 3;

    private final GroupService groups;

    LeaveGroupHandler(GroupService groups) {
        this.groups = groups;
    }

    @Override
    public Future<LeaveGroupResponseData> handle(RequestContext context, LeaveGroupRequestData request) {
        boolean many = context.apiVersion() >= BATCHED_SINCE;
        LeaveGroup leave = new LeaveGroup(request.groupId(), many ? members(request) : member(request));
        return groups.submit(request.groupId(), leave).map(outcome -> {
            LeaveGroupResponseData response = new LeaveGroupResponseData();
            if (outcome instanceof Outcome.Done<LeaveGroup.Reply> done) {
                List<MemberResult> left = done.value().members();
                return many
                        ? response.setMembers(
                                left.stream().map(LeaveGroupHandler::member).toList())
                        : response.setErrorCode(
                                ErrorCodes.of(left.get(0).error()).code());
            }
            return response.setErrorCode(ErrorCodes.of(outcome).code());
        });
    }

    private static List<LeavingMember> members(LeaveGroupRequestData request) {
        return request.members().stream()
                .map(member -> new LeavingMember(
                        member.memberId(),
                        Optional.ofNullable(member.groupInstanceId()),
                        Objects.requireNonNullElse(member.reason(), "")))
                .toList();
    }

    private static List<LeavingMember> member(LeaveGroupRequestData request) {
        return List.of(new LeavingMember(request.memberId(), Optional.empty(), ""));
    }

    private static MemberResponse member(MemberResult left) {
        return new MemberResponse()
                .setMemberId(left.memberId())
                .setGroupInstanceId(left.groupInstanceId().orElse(null))
                .setErrorCode(ErrorCodes.of(left.error()).code());
    }
}
