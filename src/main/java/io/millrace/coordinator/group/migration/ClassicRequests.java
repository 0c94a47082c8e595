package io.millrace.coordinator.group.migration;

import io.millrace.common.OperationError;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.classic.ClassicGroup;
import io.millrace.coordinator.group.classic.ClassicJoin;
import io.millrace.coordinator.group.classic.ClassicLeave;
import io.millrace.coordinator.group.classic.ClassicRemoval;
import io.millrace.coordinator.group.classic.ClassicSessions;
import io.millrace.coordinator.group.classic.ClassicSync;
import io.millrace.coordinator.group.command.Heartbeat;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.command.LeaveGroup;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.SyncGroup;
import io.millrace.coordinator.group.consumer.ConsumerGroup;
import io.millrace.coordinator.group.consumer.ConsumerLeave;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.common.GroupTimer;
import java.util.Optional;

/**
 * Routes classic protocol requests by the group's current type: to a classic group, or to a consumer group with classic
 * members. Has no state of its own.
 */
public final class ClassicRequests {
    private final Groups groups;
    private final ClassicJoin joins;
    private final ClassicSync syncs;
    private final ClassicSessions sessions;
    private final ClassicLeave leaves;
    private final ProtocolConversion conversion;
    private final ClassicInConsumerGroup guests;
    private final ConsumerLeave consumerLeaves;

    public ClassicRequests(
            Groups groups,
            ClassicJoin joins,
            ClassicSync syncs,
            ClassicRemoval removal,
            ProtocolConversion conversion,
            ClassicInConsumerGroup guests,
            ConsumerLeave consumerLeaves) {
        this.groups = groups;
        this.joins = joins;
        this.syncs = syncs;
        this.sessions = new ClassicSessions(removal);
        this.leaves = new ClassicLeave(removal);
        this.conversion = conversion;
        this.guests = guests;
        this.consumerLeaves = consumerLeaves;
    }

    public void join(JoinGroup join, ReplyToken<JoinGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<ConsumerGroup> inhabited = groups.consumer(join.groupId()).filter(group -> !group.isAbandoned());
        Optional<OperationError> refusal = GroupErrors.ofEmptyId(join.groupId()).or(() -> joins.admit(join));
        if (refusal.isPresent()) {
            decisionBuilder.refuse(replyTo, refusal.get());
        } else if (inhabited.isPresent()) {
            guests.join(inhabited.get(), join, replyTo, decisionBuilder);
        } else {
            joinClassic(join, replyTo, decisionBuilder);
        }
    }

    private void joinClassic(
            JoinGroup join, ReplyToken<JoinGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> refusal = conversion.toClassic(join, decisionBuilder);
        boolean strangerToNobody =
                !join.memberId().isEmpty() && groups.byId(join.groupId()).isEmpty();
        if (refusal.isPresent()) {
            decisionBuilder.refuse(replyTo, refusal.get());
        } else if (strangerToNobody) {
            decisionBuilder.refuse(replyTo, GroupErrors.stranger(join.groupId(), join.memberId()));
        } else {
            joins.join(groups.classicToJoin(join.groupId()), join, replyTo, decisionBuilder);
        }
    }

    public void sync(SyncGroup sync, ReplyToken<SyncGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> refusal = admit(sync.groupId(), sync.memberId());
        refusal.ifPresent(why -> decisionBuilder.refuse(replyTo, why));
        if (refusal.isEmpty()) {
            groups.classic(sync.groupId()).ifPresent(group -> syncs.sync(group, sync, replyTo, decisionBuilder));
            groups.consumer(sync.groupId()).ifPresent(group -> guests.sync(group, sync, replyTo, decisionBuilder));
        }
    }

    public void heartbeat(
            Heartbeat heartbeat, ReplyToken<Heartbeat.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> refusal = admit(heartbeat.groupId(), heartbeat.memberId());
        refusal.ifPresent(why -> decisionBuilder.refuse(replyTo, why));
        if (refusal.isEmpty()) {
            groups.classic(heartbeat.groupId())
                    .ifPresent(group -> sessions.heartbeat(group, heartbeat, replyTo, decisionBuilder));
            groups.consumer(heartbeat.groupId())
                    .ifPresent(group -> guests.heartbeat(group, heartbeat, replyTo, decisionBuilder));
        }
    }

    private Optional<OperationError> admit(String groupId, String memberId) {
        return GroupErrors.ofEmptyId(groupId)
                .or(() -> groups.classic(groupId).isEmpty()
                                && groups.consumer(groupId).isEmpty()
                        ? Optional.of(GroupErrors.stranger(groupId, memberId))
                        : Optional.empty());
    }

    public void leave(
            LeaveGroup leave, ReplyToken<LeaveGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> refusal = GroupErrors.ofEmptyId(leave.groupId());
        Optional<ClassicGroup> group = groups.classic(leave.groupId());
        Optional<ConsumerGroup> consumerGroup = groups.consumer(leave.groupId());
        if (refusal.isPresent()) {
            decisionBuilder.refuse(replyTo, refusal.get());
        } else if (consumerGroup.isPresent()) {
            consumerLeaves.leave(consumerGroup.get(), leave, replyTo, decisionBuilder);
        } else if (group.isPresent()) {
            leaves.leave(group.get(), leave, replyTo, decisionBuilder);
        } else {
            decisionBuilder.answer(replyTo, ClassicLeave.ofUnknownGroup(leave));
        }
    }

    /** An offset commit may count as a heartbeat. */
    public void committed(OffsetCommit commit, DecisionBuilder<GroupEvent> decisionBuilder) {
        groups.classic(commit.groupId()).ifPresent(group -> sessions.committed(group, commit, decisionBuilder));
    }

    public void onSessionOver(GroupTimer.Session session, DecisionBuilder<GroupEvent> decisionBuilder) {
        groups.classic(session.groupId())
                .ifPresent(group -> sessions.onSessionOver(group, session.memberId(), decisionBuilder));
    }

    /** Starts the session of every loaded member, and makes a group that exceeds the size limit shrink. */
    public void loaded(ClassicGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        sessions.loaded(group, decisionBuilder);
        joins.loaded(group, decisionBuilder);
    }
}
