package io.millrace.coordinator.group.migration;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.WrappingEpoch;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.classic.ConsumerProtocol;
import io.millrace.coordinator.group.classic.ConsumerSubscription;
import io.millrace.coordinator.group.classic.ProtocolVotes;
import io.millrace.coordinator.group.command.Heartbeat;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.command.SyncGroup;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.common.MemberIds;
import io.millrace.coordinator.group.common.MigrationPolicy;
import io.millrace.coordinator.group.common.TopicNames;
import io.millrace.coordinator.group.consumer.ConsumerGroup;
import io.millrace.coordinator.group.consumer.ConsumerHeartbeats;
import io.millrace.coordinator.group.consumer.ConsumerMember;
import io.millrace.coordinator.group.consumer.ConsumerMemberValidator;
import io.millrace.coordinator.group.consumer.ConsumerMembership;
import io.millrace.coordinator.group.consumer.ConsumerSessions;
import io.millrace.coordinator.group.event.ClassicMemberMetadata;
import io.millrace.coordinator.group.event.ConsumerMemberSpec;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ReconciliationState;
import java.util.List;
import java.util.Optional;

/**
 * Serves classic protocol members in a consumer group. JoinGroup reports the subscription and owned partitions,
 * SyncGroup returns the assignment, and Heartbeat asks the member to rejoin when its next reconciliation step is due.
 * There is no leader; the coordinator assigns. Stateless; mutates the groups of its worker.
 */
public final class ClassicInConsumerGroup {
    private final MigrationPolicy policy;
    private final ConsumerHeartbeats consumers;
    private final ConsumerMembership membership;
    private final ConsumerSessions sessions;
    private final MemberIds memberIds;
    private final TopicNames names;

    public ClassicInConsumerGroup(
            MigrationPolicy policy,
            ConsumerHeartbeats consumers,
            ConsumerMembership membership,
            ConsumerSessions sessions,
            MemberIds memberIds,
            TopicNames names) {
        this.policy = policy;
        this.consumers = consumers;
        this.membership = membership;
        this.sessions = sessions;
        this.memberIds = memberIds;
        this.names = names;
    }

    void join(
            ConsumerGroup group,
            JoinGroup join,
            ReplyToken<JoinGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        if (policy == MigrationPolicy.DISABLED && group.member(join.memberId()).isEmpty()) {
            decisionBuilder.reject(
                    replyTo,
                    Reason.INCONSISTENT_GROUP_PROTOCOL,
                    "Group " + group.groupId()
                            + " is a consumer group. Members that use the classic protocol cannot join it because"
                            + " group.consumer.migration.policy=disabled.");
        } else if (!usesConsumerProtocolType(join) || !hasCommonProtocol(group, join)) {
            decisionBuilder.reject(replyTo, stranger(group));
        } else if (join.memberId().isEmpty()
                && join.memberIdRequired()
                && join.groupInstanceId().isEmpty()) {
            decisionBuilder.respond(replyTo, new JoinGroup.MemberIdAssigned(newId(join)));
        } else {
            ConsumerProtocol.subscription(join.protocols().get(0).metadata())
                    .ifPresentOrElse(
                            subscription -> registerMember(group, join, subscription, replyTo, decisionBuilder),
                            () -> decisionBuilder.reject(replyTo, stranger(group)));
        }
    }

    private static boolean usesConsumerProtocolType(JoinGroup join) {
        return join.protocolType().equals(ConsumerSubscription.PROTOCOL_TYPE)
                && !join.protocols().isEmpty();
    }

    private static OperationError stranger(ConsumerGroup group) {
        return new OperationError(
                Reason.INCONSISTENT_GROUP_PROTOCOL,
                "Group " + group.groupId()
                        + " is a consumer group. Only consumers that have an assignor in common with its classic"
                        + " members can join it.");
    }

    /** The group may be downgraded later, and its members then need a common protocol. */
    private static boolean hasCommonProtocol(ConsumerGroup group, JoinGroup join) {
        return ProtocolVotes.hasCommonProtocol(
                group.members().stream()
                        .filter(member -> !member.memberId().equals(join.memberId()))
                        .flatMap(member -> member.spec().classic().stream())
                        .map(ClassicMemberMetadata::protocols),
                join.protocols());
    }

    private String newId(JoinGroup join) {
        return memberIds.next(
                join.groupInstanceId().orElseGet(() -> join.client().clientId()));
    }

    private void registerMember(
            ConsumerGroup group,
            JoinGroup join,
            ConsumerProtocol.Subscription subscription,
            ReplyToken<JoinGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Outcome<ConsumerMember> enrolled = membership.registerClassic(
                group,
                join.memberId().isEmpty() ? newId(join) : join.memberId(),
                join.memberId().isEmpty(),
                spec(join, subscription),
                decisionBuilder);
        switch (enrolled) {
            case Outcome.Refused<ConsumerMember> refused -> decisionBuilder.reject(replyTo, refused.error());
            case Outcome.Done<ConsumerMember> member -> {
                PartitionSet owned = names.byId(subscription.owned());
                ConsumerMember after = consumers.reconcile(group, member.value(), Optional.of(owned), decisionBuilder);
                ConsumerSessions.scheduleSyncTimeout(group, after, decisionBuilder);
                decisionBuilder.respond(replyTo, joinResponse(after));
                membership.downgradeIfDue(group, decisionBuilder);
            }
        }
    }

    private static JoinGroup.Joined joinResponse(ConsumerMember member) {
        return new JoinGroup.Joined(
                member.assignment().memberEpoch(),
                ConsumerSubscription.PROTOCOL_TYPE,
                protocolName(member),
                "",
                false,
                member.memberId(),
                List.of());
    }

    private static String protocolName(ConsumerMember member) {
        return member.spec().classic().orElseThrow().protocols().get(0).name();
    }

    void sync(
            ConsumerGroup group,
            SyncGroup sync,
            ReplyToken<SyncGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Outcome<ConsumerMember> admission =
                validateMember(group, sync.memberId(), sync.groupInstanceId(), sync.generationId());
        switch (admission) {
            case Outcome.Refused<ConsumerMember> refused -> decisionBuilder.reject(replyTo, refused.error());
            case Outcome.Done<ConsumerMember> member -> sync(group, member.value(), sync, replyTo, decisionBuilder);
        }
    }

    private void sync(
            ConsumerGroup group,
            ConsumerMember member,
            SyncGroup sync,
            ReplyToken<SyncGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        boolean inProtocol = sync.protocolType()
                        .map(ConsumerSubscription.PROTOCOL_TYPE::equals)
                        .orElse(true)
                && sync.protocolName().map(protocolName(member)::equals).orElse(true);
        if (!inProtocol) {
            decisionBuilder.reject(
                    replyTo,
                    Reason.INCONSISTENT_GROUP_PROTOCOL,
                    "Member " + member.memberId() + " of group " + group.groupId() + " uses protocol "
                            + protocolName(member) + ", which does not match the SyncGroup request.");
        } else if (isBehind(group, member)) {
            requestRejoin(group, member, replyTo, decisionBuilder);
        } else {
            ConsumerSessions.onSynced(group, member, decisionBuilder);
            sessions.start(group, member, decisionBuilder);
            decisionBuilder.respond(
                    replyTo,
                    new SyncGroup.Reply(
                            ConsumerSubscription.PROTOCOL_TYPE,
                            protocolName(member),
                            ConsumerProtocol.assignment(
                                    names.byName(member.assignment().assigned()))));
        }
    }

    void heartbeat(
            ConsumerGroup group,
            Heartbeat heartbeat,
            ReplyToken<Heartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Outcome<ConsumerMember> admission =
                validateMember(group, heartbeat.memberId(), heartbeat.groupInstanceId(), heartbeat.generationId());
        if (admission instanceof Outcome.Refused<ConsumerMember> refused) {
            decisionBuilder.reject(replyTo, refused.error());
        } else if (admission instanceof Outcome.Done<ConsumerMember> member) {
            sessions.start(group, member.value(), decisionBuilder);
            if (mustRejoin(group, member.value())) {
                requestRejoin(group, member.value(), replyTo, decisionBuilder);
            } else {
                decisionBuilder.respond(replyTo, new Heartbeat.Reply());
            }
        }
    }

    /** A member that has just joined and must first revoke partitions is not behind: it rejoins after revoking them. */
    private static boolean isBehind(ConsumerGroup group, ConsumerMember member) {
        return WrappingEpoch.isAfter(group.groupEpoch(), member.assignment().memberEpoch())
                && member.assignment().phase() != ReconciliationState.UNREVOKED_PARTITIONS;
    }

    private static boolean mustRejoin(ConsumerGroup group, ConsumerMember member) {
        return isBehind(group, member)
                || switch (member.assignment().phase()) {
                    case UNREVOKED_PARTITIONS -> true;
                    case STABLE -> false;
                    case UNRELEASED_PARTITIONS -> arePendingPartitionsFree(group, member);
                };
    }

    /** Rejoining is more expensive than a heartbeat, so it is requested only once all awaited partitions are free. */
    private static boolean arePendingPartitionsFree(ConsumerGroup group, ConsumerMember member) {
        return member.target()
                .filter((topic, partition) -> !group.isFreeFor(member.memberId(), topic, partition))
                .isEmpty();
    }

    private static void requestRejoin(
            ConsumerGroup group,
            ConsumerMember member,
            ReplyToken<?> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        ConsumerSessions.scheduleJoinTimeout(group, member, decisionBuilder);
        decisionBuilder.reject(
                replyTo,
                new OperationError(
                        Reason.REBALANCE_IN_PROGRESS,
                        "Group " + group.groupId() + " is rebalancing. The member must rejoin the group."));
    }

    private static Outcome<ConsumerMember> validateMember(
            ConsumerGroup group, String memberId, Optional<String> instanceId, int generationId) {
        Outcome<ConsumerMember> known = ConsumerMemberValidator.requireMember(group, memberId, instanceId);
        boolean classic = known instanceof Outcome.Done<ConsumerMember> member
                && member.value().spec().classic().isPresent();
        if (classic) {
            return ConsumerMemberValidator.validateMember(group, memberId, generationId);
        }
        return known instanceof Outcome.Refused<ConsumerMember>
                ? known
                : new Outcome.Refused<>(GroupErrors.unknownMember(group.groupId(), memberId));
    }

    /** Returns the member metadata of a classic join request. */
    private static ConsumerMemberSpec spec(JoinGroup join, ConsumerProtocol.Subscription subscription) {
        return new ConsumerMemberSpec(
                join.groupInstanceId(),
                subscription.rackId(),
                join.client(),
                subscription.topics(),
                Optional.empty(),
                join.rebalanceTimeoutMs(),
                Optional.empty(),
                Optional.of(new ClassicMemberMetadata(join.sessionTimeoutMs(), join.protocols())));
    }
}
