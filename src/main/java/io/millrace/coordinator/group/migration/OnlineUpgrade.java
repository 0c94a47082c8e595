package io.millrace.coordinator.group.migration;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.classic.ClassicGroup;
import io.millrace.coordinator.group.classic.ClassicMember;
import io.millrace.coordinator.group.classic.ConsumerProtocol;
import io.millrace.coordinator.group.classic.ConsumerSubscription;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.common.TopicNames;
import io.millrace.coordinator.group.consumer.ConsumerMember;
import io.millrace.coordinator.group.event.AssignmentEpochs;
import io.millrace.coordinator.group.event.ClassicMemberMetadata;
import io.millrace.coordinator.group.event.ConsumerGroupEvent;
import io.millrace.coordinator.group.event.ConsumerMemberSpec;
import io.millrace.coordinator.group.event.CurrentAssignment;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ReconciliationState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts a live classic group to a consumer group when the first consumer protocol member joins. The other members
 * keep their partitions and use the classic protocol until they are restarted. Has no state of its own.
 */
public final class OnlineUpgrade {
    private final GroupSettings.Consumer settings;
    private final Groups groups;
    private final TopicNames names;

    public OnlineUpgrade(GroupSettings.Consumer settings, Groups groups, TopicNames names) {
        this.settings = settings;
        this.groups = groups;
        this.names = names;
    }

    /** Emits the converted group, or returns an error and emits nothing. */
    Optional<OperationError> upgrade(ClassicGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        List<ConsumerMember> members = new ArrayList<>();
        PartitionSet taken = PartitionSet.EMPTY;
        Optional<OperationError> refusal = validateUpgrade(group);
        for (ClassicMember member : group.members().all()) {
            Outcome<ConsumerMember> converted =
                    refusal.<Outcome<ConsumerMember>>map(Outcome.Refused::new).orElse(convert(group, member, taken));
            switch (converted) {
                case Outcome.Refused<ConsumerMember> refused -> {
                    return Optional.of(refused.error());
                }
                case Outcome.Done<ConsumerMember> done -> {
                    members.add(done.value());
                    taken = taken.plus(done.value().target());
                }
            }
        }
        stopClassic(group, decisionBuilder);
        begin(group, members, decisionBuilder);
        groups.consumerToJoin(group.groupId()).history().continueFrom(group.history());
        return Optional.empty();
    }

    private Optional<OperationError> validateUpgrade(ClassicGroup group) {
        if (!settings.migration().allowsUpgrade()) {
            return Optional.of(upgradeError(
                    group,
                    "has members that use the classic protocol, and group.consumer.migration.policy does not"
                            + " allow an online upgrade. Stop those members first"));
        }
        if (!group.protocolType().equals(ConsumerSubscription.PROTOCOL_TYPE)) {
            return Optional.of(
                    upgradeError(group, "uses the protocol type '" + group.protocolType() + "' instead of 'consumer'"));
        }
        if (group.members().count() > settings.maxSize()) {
            return Optional.of(upgradeError(group, "has more members than group.consumer.max.size"));
        }
        return Optional.empty();
    }

    private Outcome<ConsumerMember> convert(ClassicGroup group, ClassicMember member, PartitionSet taken) {
        Optional<ConsumerProtocol.Subscription> subscription =
                ConsumerProtocol.subscription(member.protocols().get(0).metadata());
        Optional<ConsumerProtocol.Assignment> assignment = ConsumerProtocol.assignment(member.assignment());
        if (subscription.isEmpty() || assignment.isEmpty()) {
            return new Outcome.Refused<>(
                    upgradeError(group, "has members whose subscription or assignment cannot be parsed"));
        }
        if (assignment.get().custom()) {
            return new Outcome.Refused<>(upgradeError(
                    group,
                    "uses an assignor that adds user data to its assignments. Switch to another assignor first"));
        }
        // The client-side assignor may have assigned a partition twice. The first member keeps it.
        PartitionSet own = names.byId(assignment.get().partitions()).minus(taken);
        CurrentAssignment progress = new CurrentAssignment(
                group.generationId(),
                group.generationId(),
                ReconciliationState.STABLE,
                own,
                PartitionSet.EMPTY,
                AssignmentEpochs.since(group.generationId(), own));
        ConsumerMemberSpec spec = spec(member, subscription.get());
        return Outcome.done(new ConsumerMember(member.id(), spec, progress, own));
    }

    private static OperationError upgradeError(ClassicGroup group, String why) {
        return new OperationError(
                Reason.GROUP_ID_NOT_FOUND,
                "Cannot upgrade group " + group.groupId() + " to the consumer protocol because it " + why + ".");
    }

    private static void stopClassic(ClassicGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        String why = "Group " + group.groupId()
                + " is being upgraded to the consumer protocol. The member must rejoin the group.";
        for (ClassicMember member : group.members().all()) {
            member.rejectJoin(Reason.REBALANCE_IN_PROGRESS, why, decisionBuilder);
            member.rejectSync(Reason.REBALANCE_IN_PROGRESS, why, decisionBuilder);
        }
        decisionBuilder.cancel(new GroupTimer.JoinPhase(group.groupId()));
        decisionBuilder.cancel(new GroupTimer.SyncPhase(group.groupId()));
        group.members()
                .pendingJoins()
                .forEach(memberId -> decisionBuilder.cancel(new GroupTimer.Session(group.groupId(), memberId)));
        group.tombstones().forEach(decisionBuilder::emit);
    }

    private static void begin(
            ClassicGroup group, List<ConsumerMember> members, DecisionBuilder<GroupEvent> decisionBuilder) {
        String groupId = group.groupId();
        decisionBuilder.emit(new ConsumerGroupEvent.GroupEpoch(groupId, group.generationId(), 0));
        for (ConsumerMember member : members) {
            decisionBuilder.emit(new ConsumerGroupEvent.MemberSpecified(groupId, member.memberId(), member.spec()));
            decisionBuilder.emit(new ConsumerGroupEvent.TargetAssigned(groupId, member.memberId(), member.target()));
            decisionBuilder.emit(
                    new ConsumerGroupEvent.MemberProgressed(groupId, member.memberId(), member.assignment()));
            decisionBuilder.schedule(
                    new GroupTimer.Session(groupId, member.memberId()),
                    member.spec().classic().orElseThrow().sessionTimeoutMs());
        }
        decisionBuilder.emit(
                new ConsumerGroupEvent.TargetEpoch(groupId, group.generationId(), decisionBuilder.nowMs()));
    }

    /** Converts the metadata of a classic member for the consumer group. */
    private static ConsumerMemberSpec spec(ClassicMember member, ConsumerProtocol.Subscription subscription) {
        return new ConsumerMemberSpec(
                member.instanceId(),
                subscription.rackId(),
                member.client(),
                subscription.topics(),
                Optional.empty(),
                member.rebalanceTimeoutMs(),
                Optional.empty(),
                Optional.of(new ClassicMemberMetadata(member.sessionTimeoutMs(), member.protocols())));
    }
}
