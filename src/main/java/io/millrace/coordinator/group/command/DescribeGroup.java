package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.OpaqueBytes;
import java.util.List;
import java.util.Optional;

/** Describes a classic group. Fails with GROUP_ID_NOT_FOUND if there is none. Immutable. */
public record DescribeGroup(String groupId) implements GroupCommand<DescribeGroup.Reply> {

    /**
     * The group description.
     *
     * @param state Kafka's name for the state, such as {@code Stable}
     * @param protocolName empty unless the group is stable
     */
    public record Reply(
            String groupId, String state, String protocolType, String protocolName, List<DescribedMember> members) {}

    /** A member; metadata and assignment are empty unless the group is stable. */
    public record DescribedMember(
            String memberId,
            Optional<String> groupInstanceId,
            ClientIdentity client,
            OpaqueBytes metadata,
            OpaqueBytes assignment) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.describe(this, replyTo, decisionBuilder);
    }
}
