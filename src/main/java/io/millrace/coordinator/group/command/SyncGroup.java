package io.millrace.coordinator.group.command;

import io.millrace.common.ClientKeys;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.OpaqueBytes;
import java.util.Map;
import java.util.Optional;

/**
 * Requests a member's assignment. The leader's request carries the assignments of all members, and completes the
 * others. Immutable.
 *
 * @param protocolType validated against the group's if present (v5)
 * @param protocolName validated against the group's if present (v5)
 * @param assignments by member ID; empty except for the leader
 */
public record SyncGroup(
        String groupId,
        String memberId,
        Optional<String> groupInstanceId,
        int generationId,
        Optional<String> protocolType,
        Optional<String> protocolName,
        Map<String, OpaqueBytes> assignments)
        implements GroupCommand<SyncGroup.Reply> {

    public SyncGroup {
        assignments = ClientKeys.copyOf(assignments);
    }

    /** The member's assignment. */
    public record Reply(String protocolType, String protocolName, OpaqueBytes assignment) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.sync(this, replyTo, decisionBuilder);
    }
}
