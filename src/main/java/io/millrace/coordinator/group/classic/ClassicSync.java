package io.millrace.coordinator.group.classic;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.text.Amounts;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.command.SyncGroup;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The sync phase of a classic rebalance. Members wait until the leader provides the assignment, which is persisted
 * before any member receives it. Stateless; mutates the groups of its worker.
 */
public final class ClassicSync {
    private final ClassicRebalance rebalance;
    private final ClassicRemoval removal;

    public ClassicSync(ClassicRebalance rebalance, ClassicRemoval removal) {
        this.rebalance = rebalance;
        this.removal = removal;
    }

    public void sync(
            ClassicGroup group,
            SyncGroup sync,
            ReplyToken<SyncGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Outcome<ClassicMember> admission = ClassicMemberValidator.validateMember(
                group, sync.memberId(), sync.groupInstanceId(), sync.generationId());
        switch (admission) {
            case Outcome.Done<ClassicMember> known -> {
                if (!matchesProtocol(group, sync)) {
                    decisionBuilder.reject(
                            replyTo,
                            Reason.INCONSISTENT_GROUP_PROTOCOL,
                            "Group " + group.groupId() + " uses protocol " + group.protocolType() + "/"
                                    + group.protocolName() + ", which does not match the SyncGroup request.");
                } else {
                    syncMember(group, known.value(), sync, replyTo, decisionBuilder);
                }
            }
            case Outcome.Refused<ClassicMember> refused -> decisionBuilder.reject(replyTo, refused.error());
        }
    }

    private static boolean matchesProtocol(ClassicGroup group, SyncGroup sync) {
        return matches(sync.protocolType(), group.protocolType()) && matches(sync.protocolName(), group.protocolName());
    }

    private static boolean matches(Optional<String> said, String actual) {
        return said.isEmpty() || said.get().equals(actual);
    }

    private void syncMember(
            ClassicGroup group,
            ClassicMember member,
            SyncGroup sync,
            ReplyToken<SyncGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        switch (group.state()) {
            case EMPTY -> decisionBuilder.reject(replyTo, GroupErrors.unknownMember(group.groupId(), sync.memberId()));
            case PREPARING_REBALANCE ->
                decisionBuilder.reject(
                        replyTo,
                        Reason.REBALANCE_IN_PROGRESS,
                        "Group " + group.groupId() + " started another rebalance. The member must rejoin the group.");
            case COMPLETING_REBALANCE -> {
                member.deferSync(replyTo, decisionBuilder);
                markSynced(group, member, decisionBuilder);
                if (group.members().isLeader(member)) {
                    storeAssignment(group, sync, decisionBuilder);
                }
            }
            case STABLE -> {
                markSynced(group, member, decisionBuilder);
                decisionBuilder.respond(replyTo, assignmentOf(group, member));
                ClassicRebalance.startSession(group, member, decisionBuilder);
            }
        }
    }

    private static void markSynced(
            ClassicGroup group, ClassicMember member, DecisionBuilder<GroupEvent> decisionBuilder) {
        Set<String> pending = group.members().pendingSyncs();
        if (pending.remove(member.id()) && pending.isEmpty()) {
            decisionBuilder.cancel(new GroupTimer.SyncPhase(group.groupId()));
        }
    }

    private static void storeAssignment(
            ClassicGroup group, SyncGroup sync, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.emit(new GroupEvent.ClassicGroupStored(
                group.groupId(), group.snapshot(sync.assignments(), decisionBuilder.nowMs())));
        group.history().finish(group.generationId(), group.members().count(), decisionBuilder.nowMs());
        for (ClassicMember member : group.members().all()) {
            if (member.completeSync(assignmentOf(group, member), decisionBuilder)) {
                ClassicRebalance.startSession(group, member, decisionBuilder);
            }
        }
    }

    private static SyncGroup.Reply assignmentOf(ClassicGroup group, ClassicMember member) {
        return new SyncGroup.Reply(group.protocolType(), group.protocolName(), member.assignment());
    }

    /** Handles the expiry of the sync phase by removing the members that have not sent SyncGroup. */
    public void onSyncTimeout(ClassicGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        List<ClassicMember> absent = group.members().all().stream()
                .filter(member -> group.members().pendingSyncs().contains(member.id()))
                .toList();
        if (absent.isEmpty()) {
            return;
        }
        for (ClassicMember member : absent) {
            group.history()
                    .recordCause(
                            RebalanceCause.failure(
                                    "member " + member.id() + " did not send a SyncGroup request in time"),
                            decisionBuilder.nowMs());
            removal.detach(group, member, decisionBuilder);
        }
        rebalance.membershipChanged(
                group,
                RebalanceCause.failure(
                        Amounts.count(absent.size(), "member") + " did not send a SyncGroup request in time and "
                                + (absent.size() == 1 ? "was" : "were") + " removed"),
                decisionBuilder);
    }
}
