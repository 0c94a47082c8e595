package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.MemberProtocol;
import io.millrace.coordinator.group.event.OpaqueBytes;
import java.util.List;
import java.util.Optional;

/**
 * Joins the next generation of a classic group. Completes when the generation starts. Immutable.
 *
 * @param memberId empty if the member has no ID yet
 * @param groupInstanceId present for a static member (KIP-345)
 * @param rebalanceTimeoutMs how long the group waits for this member to rejoin; the session timeout before v1
 * @param protocols in the member's order of preference
 * @param memberIdRequired whether a new member must repeat the request with its assigned ID (KIP-394, v4)
 * @param canSkipAssignment whether a leader may be told to skip the assignment (KIP-814, v9)
 * @param reason the client's reason for joining (KIP-800), or empty
 */
public record JoinGroup(
        String groupId,
        String memberId,
        Optional<String> groupInstanceId,
        ClientIdentity client,
        int sessionTimeoutMs,
        int rebalanceTimeoutMs,
        String protocolType,
        List<MemberProtocol> protocols,
        boolean memberIdRequired,
        boolean canSkipAssignment,
        String reason)
        implements GroupCommand<JoinGroup.Reply> {

    public JoinGroup {
        protocols = List.copyOf(protocols);
    }

    /** The result of an accepted join. */
    public sealed interface Reply {}

    /**
     * The member has joined the generation.
     *
     * @param skipAssignment whether the leader must skip the assignment and send an empty sync
     * @param members for the leader, all members with their metadata for the selected protocol; otherwise empty
     */
    public record Joined(
            int generationId,
            String protocolType,
            String protocolName,
            String leaderId,
            boolean skipAssignment,
            String memberId,
            List<JoinedMember> members)
            implements Reply {}

    /** The member was assigned an ID and must rejoin with it (MEMBER_ID_REQUIRED). */
    public record MemberIdAssigned(String memberId) implements Reply {}

    /** A member as its group's leader sees it. */
    public record JoinedMember(String memberId, Optional<String> groupInstanceId, OpaqueBytes metadata) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.join(this, replyTo, decisionBuilder);
    }
}
