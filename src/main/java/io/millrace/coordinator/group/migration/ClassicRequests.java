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
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.consumer.ConsumerGroup;
import io.millrace.coordinator.group.consumer.ConsumerLeave;
import io.millrace.coordinator.group.event.GroupEvent;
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
    private final ClassicInConsumerGroup inConsumerGroup;
    private final ConsumerLeave consumerLeaves;

    public ClassicRequests(
            Groups groups,
            ClassicJoin joins,
            ClassicSync syncs,
            ClassicRemoval removal,
            ProtocolConversion conversion,
            ClassicInConsumerGroup inConsumerGroup,
            ConsumerLeave consumerLeaves) {
        this.groups = groups;
        this.joins = joins;
        this.syncs = syncs;
        this.sessions = new ClassicSessions(removal);
        this.leaves = new ClassicLeave(removal);
        this.conversion = conversion;
        this.inConsumerGroup = inConsumerGroup;
        this.consumerLeaves = consumerLeaves;
    }

    public void join(JoinGroup join, ReplyToken<JoinGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<ConsumerGroup> inhabited = groups.consumer(join.groupId()).filter(group -> !group.isAbandoned());
        Optional<OperationError> refusal =
                GroupErrors.validateGroupId(join.groupId()).or(() -> joins.validate(join));
        if (refusal.isPresent()) {
            decisionBuilder.reject(replyTo, refusal.get());
        } else if (inhabited.isPresent()) {
            inConsumerGroup.join(inhabited.get(), join, replyTo, decisionBuilder);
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
            decisionBuilder.reject(replyTo, refusal.get());
        } else if (strangerToNobody) {
            decisionBuilder.reject(replyTo, GroupErrors.unknownMember(join.groupId(), join.memberId()));
        } else {
            joins.join(groups.classicToJoin(join.groupId()), join, replyTo, decisionBuilder);
        }
    }

    public void sync(SyncGroup sync, ReplyToken<SyncGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> refusal = admit(sync.groupId(), sync.memberId());
        refusal.ifPresent(why -> decisionBuilder.reject(replyTo, why));
        if (refusal.isEmpty()) {
            groups.classic(sync.groupId()).ifPresent(group -> syncs.sync(group, sync, replyTo, decisionBuilder));
            groups.consumer(sync.groupId())
                    .ifPresent(group -> inConsumerGroup.sync(group, sync, replyTo, decisionBuilder));
        }
    }

    public void heartbeat(
            Heartbeat heartbeat, ReplyToken<Heartbeat.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> refusal = admit(heartbeat.groupId(), heartbeat.memberId());
        refusal.ifPresent(why -> decisionBuilder.reject(replyTo, why));
        if (refusal.isEmpty()) {
            groups.classic(heartbeat.groupId())
                    .ifPresent(group -> sessions.heartbeat(group, heartbeat, replyTo, decisionBuilder));
            groups.consumer(heartbeat.groupId())
                    .ifPresent(group -> inConsumerGroup.heartbeat(group, heartbeat, replyTo, decisionBuilder));
        }
    }

    private Optional<OperationError> admit(String groupId, String memberId) {
        return GroupErrors.validateGroupId(groupId)
                .or(() -> groups.classic(groupId).isEmpty()
                                && groups.consumer(groupId).isEmpty()
                        ? Optional.of(GroupErrors.unknownMember(groupId, memberId))
                        : Optional.empty());
    }

    public void leave(
            LeaveGroup leave, ReplyToken<LeaveGroup.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> refusal = GroupErrors.validateGroupId(leave.groupId());
        Optional<ClassicGroup> group = groups.classic(leave.groupId());
        Optional<ConsumerGroup> consumerGroup = groups.consumer(leave.groupId());
        if (refusal.isPresent()) {
            decisionBuilder.reject(replyTo, refusal.get());
        } else if (consumerGroup.isPresent()) {
            consumerLeaves.leave(consumerGroup.get(), leave, replyTo, decisionBuilder);
        } else if (group.isPresent()) {
            leaves.leave(group.get(), leave, replyTo, decisionBuilder);
        } else {
            decisionBuilder.respond(replyTo, ClassicLeave.unknownGroupResponse(leave));
        }
    }

    /** An offset commit may count as a heartbeat. */
    public void onOffsetCommit(OffsetCommit commit, DecisionBuilder<GroupEvent> decisionBuilder) {
        groups.classic(commit.groupId()).ifPresent(group -> sessions.onOffsetCommit(group, commit, decisionBuilder));
    }

    public void onSessionTimeout(GroupTimer.Session session, DecisionBuilder<GroupEvent> decisionBuilder) {
        groups.classic(session.groupId())
                .ifPresent(group -> sessions.onSessionTimeout(group, session.memberId(), decisionBuilder));
    }

    /** Starts the session of every loaded member, and makes a group that exceeds the size limit shrink. */
    public void onLoaded(ClassicGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        sessions.onLoaded(group, decisionBuilder);
        joins.onLoaded(group, decisionBuilder);
    }
}
