package io.millrace.coordinator.group.classic;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.common.MemberIds;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.Optional;

/** Handles JoinGroup for classic groups, from new and existing members. Stateless; mutates the groups of its worker. */
public final class ClassicJoin {
    /**
     * How long a new member's first join may stay pending. Without this timeout, a client that has gone away would
     * never be detected.
     */
    public static final int NEW_MEMBER_JOIN_TIMEOUT_MS = 300_000;

    private final GroupSettings.Classic settings;
    private final ClassicRebalance rebalance;
    private final MemberIds memberIds;
    private final StaticMemberReplacement staticReplacement;

    public ClassicJoin(GroupSettings.Classic settings, ClassicRebalance rebalance, MemberIds memberIds) {
        this.settings = settings;
        this.rebalance = rebalance;
        this.memberIds = memberIds;
        this.staticReplacement = new StaticMemberReplacement(rebalance);
    }

    public void join(
            ClassicGroup group,
            JoinGroup join,
            ReplyToken<JoinGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        if (!acceptsMember(group, join.memberId())) {
            decisionBuilder.reject(
                    replyTo,
                    Reason.GROUP_MAX_SIZE_REACHED,
                    "Group " + group.groupId() + " has " + group.members().count() + " members, and the maximum is "
                            + settings.maxSize() + " (group.max.size).");
        } else if (!group.supportsProtocols(join.protocolType(), join.protocols())) {
            decisionBuilder.reject(
                    replyTo,
                    Reason.INCONSISTENT_GROUP_PROTOCOL,
                    "The member's protocols are incompatible with those of the existing members of group "
                            + group.groupId()
                            + ". All members must use the same protocol type and have an assignor in common.");
        } else if (join.memberId().isEmpty()) {
            joinNewMember(group, join, replyTo, decisionBuilder);
        } else {
            joinExistingMember(group, join, replyTo, decisionBuilder);
        }
    }

    /** Rejects a request that is invalid for any group. */
    public Optional<OperationError> validate(JoinGroup join) {
        boolean inRange = join.sessionTimeoutMs() >= settings.minSessionTimeoutMs()
                && join.sessionTimeoutMs() <= settings.maxSessionTimeoutMs();
        if (inRange) {
            return Optional.empty();
        }
        return Optional.of(new OperationError(
                Reason.INVALID_SESSION_TIMEOUT,
                "session.timeout.ms is " + join.sessionTimeoutMs() + ", but must be between "
                        + settings.minSessionTimeoutMs() + " and " + settings.maxSessionTimeoutMs()
                        + " (group.min.session.timeout.ms, group.max.session.timeout.ms)."));
    }

    /** During a rebalance the first members to join are kept, so that an oversized group shrinks to the limit. */
    private boolean acceptsMember(ClassicGroup group, String memberId) {
        Optional<ClassicMember> known = group.members().byId(memberId);
        return switch (group.state()) {
            case EMPTY -> true;
            case PREPARING_REBALANCE ->
                known.map(ClassicMember::hasJoined).orElse(false)
                        || group.members().joinedCount() < settings.maxSize();
            case COMPLETING_REBALANCE, STABLE ->
                known.isPresent() || group.members().count() < settings.maxSize();
        };
    }

    /** Starts a rebalance to shrink a loaded group that exceeds the maximum size. */
    public void onLoaded(ClassicGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        int count = group.members().count();
        if (count > settings.maxSize()) {
            rebalance.membershipChanged(
                    group,
                    RebalanceCause.requested(
                            "the group size of " + count + " exceeds group.max.size (" + settings.maxSize() + ")"),
                    decisionBuilder);
        }
    }

    private void joinNewMember(
            ClassicGroup group,
            JoinGroup join,
            ReplyToken<JoinGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        String memberId = memberIds.next(
                join.groupInstanceId().orElseGet(() -> join.client().clientId()));
        Optional<ClassicMember> incarnation = join.groupInstanceId().flatMap(group.members()::byInstance);
        if (incarnation.isPresent()) {
            staticReplacement.rejoin(group, incarnation.get(), memberId, join, replyTo, decisionBuilder);
        } else if (join.groupInstanceId().isEmpty() && join.memberIdRequired()) {
            group.members().addPending(memberId);
            decisionBuilder.schedule(new GroupTimer.Session(group.groupId(), memberId), join.sessionTimeoutMs());
            decisionBuilder.respond(replyTo, new JoinGroup.MemberIdAssigned(memberId));
        } else {
            add(group, memberId, join, replyTo, decisionBuilder);
        }
    }

    private void joinExistingMember(
            ClassicGroup group,
            JoinGroup join,
            ReplyToken<JoinGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        if (group.members().pendingJoins().contains(join.memberId())) {
            add(group, join.memberId(), join, replyTo, decisionBuilder);
            return;
        }
        Outcome<ClassicMember> admission =
                ClassicMemberValidator.validateMember(group, join.memberId(), join.groupInstanceId());
        switch (admission) {
            case Outcome.Done<ClassicMember> known -> rejoin(group, known.value(), join, replyTo, decisionBuilder);
            case Outcome.Refused<ClassicMember> refused -> decisionBuilder.reject(replyTo, refused.error());
        }
    }

    private void add(
            ClassicGroup group,
            String memberId,
            JoinGroup join,
            ReplyToken<JoinGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        ClassicMember member = ClassicMember.joining(memberId, join);
        group.add(member, join.protocolType());
        member.deferJoin(replyTo, decisionBuilder);
        member.markSeen(decisionBuilder.nowMs());
        decisionBuilder.schedule(new GroupTimer.Session(group.groupId(), memberId), NEW_MEMBER_JOIN_TIMEOUT_MS);
        rebalance.membershipChanged(group, rebalanceCause("member " + memberId + " joined", join), decisionBuilder);
    }

    /**
     * Either returns the current generation to the member or starts a rebalance. A leader that rejoins a stable group
     * always triggers one, because it has seen a change unknown to the coordinator, such as new partitions.
     */
    private void rejoin(
            ClassicGroup group,
            ClassicMember member,
            JoinGroup join,
            ReplyToken<JoinGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        boolean unchanged = member.protocols().equals(join.protocols());
        boolean answersNow = switch (group.state()) {
            case COMPLETING_REBALANCE -> unchanged;
            case STABLE -> unchanged && !group.members().isLeader(member);
            case EMPTY, PREPARING_REBALANCE -> false;
        };
        if (answersNow) {
            decisionBuilder.respond(replyTo, ClassicRebalance.joinResponse(group, member, false));
            return;
        }
        group.members().update(member, join);
        member.deferJoin(replyTo, decisionBuilder);
        String what = unchanged ? " rejoined" : " changed its subscription";
        rebalance.membershipChanged(group, rebalanceCause("member " + member.id() + what, join), decisionBuilder);
    }

    static RebalanceCause rebalanceCause(String what, JoinGroup join) {
        return RebalanceCause.requested(join.reason().isEmpty() ? what : what + " (" + join.reason() + ")");
    }
}
