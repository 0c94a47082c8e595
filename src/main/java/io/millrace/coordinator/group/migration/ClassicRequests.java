package io.millrace.coordinator.group.migration;

import io.millrace.common.Refusal;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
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
import io.millrace.coordinator.group.shared.GroupRefusals;
import io.millrace.coordinator.group.shared.GroupTimer;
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

    public void join(JoinGroup join, ReplyToken<JoinGroup.Reply> replyTo, Turn<GroupEvent> turn) {
        Optional<ConsumerGroup> inhabited = groups.consumer(join.groupId()).filter(group -> !group.isAbandoned());
        Optional<Refusal> refusal = GroupRefusals.ofEmptyId(join.groupId()).or(() -> joins.admit(join));
        if (refusal.isPresent()) {
            turn.refuse(replyTo, refusal.get());
        } else if (inhabited.isPresent()) {
            guests.join(inhabited.get(), join, replyTo, turn);
        } else {
            joinClassic(join, replyTo, turn);
        }
    }

    private void joinClassic(JoinGroup join, ReplyToken<JoinGroup.Reply> replyTo, Turn<GroupEvent> turn) {
        Optional<Refusal> refusal = conversion.toClassic(join, turn);
        boolean strangerToNobody =
                !join.memberId().isEmpty() && groups.byId(join.groupId()).isEmpty();
        if (refusal.isPresent()) {
            turn.refuse(replyTo, refusal.get());
        } else if (strangerToNobody) {
            turn.refuse(replyTo, GroupRefusals.stranger(join.groupId(), join.memberId()));
        } else {
            joins.join(groups.classicToJoin(join.groupId()), join, replyTo, turn);
        }
    }

    public void sync(SyncGroup sync, ReplyToken<SyncGroup.Reply> replyTo, Turn<GroupEvent> turn) {
        Optional<Refusal> refusal = admit(sync.groupId(), sync.memberId());
        refusal.ifPresent(why -> turn.refuse(replyTo, why));
        if (refusal.isEmpty()) {
            groups.classic(sync.groupId()).ifPresent(group -> syncs.sync(group, sync, replyTo, turn));
            groups.consumer(sync.groupId()).ifPresent(group -> guests.sync(group, sync, replyTo, turn));
        }
    }

    public void heartbeat(Heartbeat heartbeat, ReplyToken<Heartbeat.Reply> replyTo, Turn<GroupEvent> turn) {
        Optional<Refusal> refusal = admit(heartbeat.groupId(), heartbeat.memberId());
        refusal.ifPresent(why -> turn.refuse(replyTo, why));
        if (refusal.isEmpty()) {
            groups.classic(heartbeat.groupId()).ifPresent(group -> sessions.heartbeat(group, heartbeat, replyTo, turn));
            groups.consumer(heartbeat.groupId()).ifPresent(group -> guests.heartbeat(group, heartbeat, replyTo, turn));
        }
    }

    private Optional<Refusal> admit(String groupId, String memberId) {
        return GroupRefusals.ofEmptyId(groupId)
                .or(() -> groups.classic(groupId).isEmpty()
                                && groups.consumer(groupId).isEmpty()
                        ? Optional.of(GroupRefusals.stranger(groupId, memberId))
                        : Optional.empty());
    }

    public void leave(LeaveGroup leave, ReplyToken<LeaveGroup.Reply> replyTo, Turn<GroupEvent> turn) {
        Optional<Refusal> refusal = GroupRefusals.ofEmptyId(leave.groupId());
        Optional<ClassicGroup> group = groups.classic(leave.groupId());
        Optional<ConsumerGroup> consumerGroup = groups.consumer(leave.groupId());
        if (refusal.isPresent()) {
            turn.refuse(replyTo, refusal.get());
        } else if (consumerGroup.isPresent()) {
            consumerLeaves.leave(consumerGroup.get(), leave, replyTo, turn);
        } else if (group.isPresent()) {
            leaves.leave(group.get(), leave, replyTo, turn);
        } else {
            turn.answer(replyTo, ClassicLeave.ofUnknownGroup(leave));
        }
    }

    /** An offset commit may count as a heartbeat. */
    public void committed(OffsetCommit commit, Turn<GroupEvent> turn) {
        groups.classic(commit.groupId()).ifPresent(group -> sessions.committed(group, commit, turn));
    }

    public void onSessionOver(GroupTimer.Session session, Turn<GroupEvent> turn) {
        groups.classic(session.groupId()).ifPresent(group -> sessions.onSessionOver(group, session.memberId(), turn));
    }

    /** Starts the session of every loaded member, and makes a group that exceeds the size limit shrink. */
    public void loaded(ClassicGroup group, Turn<GroupEvent> turn) {
        sessions.loaded(group, turn);
        joins.loaded(group, turn);
    }
}
