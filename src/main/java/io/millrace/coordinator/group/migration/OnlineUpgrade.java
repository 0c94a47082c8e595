package io.millrace.coordinator.group.migration;

import io.millrace.common.Outcome;
import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.classic.ClassicGroup;
import io.millrace.coordinator.group.classic.ClassicMember;
import io.millrace.coordinator.group.classic.ConsumerProtocol;
import io.millrace.coordinator.group.classic.ConsumerSubscription;
import io.millrace.coordinator.group.consumer.ConsumerMember;
import io.millrace.coordinator.group.event.AssignmentEpochs;
import io.millrace.coordinator.group.event.ClassicMemberMetadata;
import io.millrace.coordinator.group.event.ConsumerGroupEvent;
import io.millrace.coordinator.group.event.ConsumerMemberSpec;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.MemberPhase;
import io.millrace.coordinator.group.event.MemberProgress;
import io.millrace.coordinator.group.shared.GroupSettings;
import io.millrace.coordinator.group.shared.GroupTimer;
import io.millrace.coordinator.group.shared.TopicNames;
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
    Optional<Refusal> upgrade(ClassicGroup group, Turn<GroupEvent> turn) {
        List<ConsumerMember> members = new ArrayList<>();
        PartitionSet taken = PartitionSet.EMPTY;
        Optional<Refusal> refusal = admit(group);
        for (ClassicMember member : group.members().all()) {
            Outcome<ConsumerMember> converted =
                    refusal.<Outcome<ConsumerMember>>map(Outcome.Refused::new).orElse(convert(group, member, taken));
            if (converted instanceof Outcome.Refused<ConsumerMember> refused) {
                return Optional.of(refused.refusal());
            } else if (converted instanceof Outcome.Done<ConsumerMember> done) {
                members.add(done.value());
                taken = taken.plus(done.value().target());
            }
        }
        stopClassic(group, turn);
        begin(group, members, turn);
        groups.consumerToJoin(group.groupId()).history().continueFrom(group.history());
        return Optional.empty();
    }

    private Optional<Refusal> admit(ClassicGroup group) {
        if (!settings.migration().upgrades()) {
            return Optional.of(cannot(
                    group,
                    "has members that use the classic protocol, and group.consumer.migration.policy does not"
                            + " allow an online upgrade. Stop those members first"));
        }
        if (!group.protocolType().equals(ConsumerSubscription.PROTOCOL_TYPE)) {
            return Optional.of(
                    cannot(group, "uses the protocol type '" + group.protocolType() + "' instead of 'consumer'"));
        }
        if (group.members().count() > settings.maxSize()) {
            return Optional.of(cannot(group, "has more members than group.consumer.max.size"));
        }
        return Optional.empty();
    }

    private Outcome<ConsumerMember> convert(ClassicGroup group, ClassicMember member, PartitionSet taken) {
        Optional<ConsumerProtocol.Subscription> subscription =
                ConsumerProtocol.subscription(member.protocols().get(0).metadata());
        Optional<ConsumerProtocol.Assignment> assignment = ConsumerProtocol.assignment(member.assignment());
        if (subscription.isEmpty() || assignment.isEmpty()) {
            return new Outcome.Refused<>(
                    cannot(group, "has members whose subscription or assignment cannot be parsed"));
        }
        if (assignment.get().custom()) {
            return new Outcome.Refused<>(cannot(
                    group,
                    "uses an assignor that adds user data to its assignments. Switch to another assignor first"));
        }
        // The client-side assignor may have assigned a partition twice. The first member keeps it.
        PartitionSet own = names.byId(assignment.get().partitions()).minus(taken);
        MemberProgress progress = new MemberProgress(
                group.generationId(),
                group.generationId(),
                MemberPhase.STABLE,
                own,
                PartitionSet.EMPTY,
                AssignmentEpochs.since(group.generationId(), own));
        ConsumerMemberSpec spec = spec(member, subscription.get());
        return Outcome.done(new ConsumerMember(member.id(), spec, progress, own));
    }

    private static Refusal cannot(ClassicGroup group, String why) {
        return new Refusal(
                Reason.GROUP_ID_NOT_FOUND,
                "Cannot upgrade group " + group.groupId() + " to the consumer protocol because it " + why + ".");
    }

    private static void stopClassic(ClassicGroup group, Turn<GroupEvent> turn) {
        String why = "Group " + group.groupId()
                + " is being upgraded to the consumer protocol. The member must rejoin the group.";
        for (ClassicMember member : group.members().all()) {
            member.refuseJoin(Reason.REBALANCE_IN_PROGRESS, why, turn);
            member.refuseSync(Reason.REBALANCE_IN_PROGRESS, why, turn);
        }
        turn.cancel(new GroupTimer.JoinPhase(group.groupId()));
        turn.cancel(new GroupTimer.SyncPhase(group.groupId()));
        group.members()
                .pendingJoins()
                .forEach(memberId -> turn.cancel(new GroupTimer.Session(group.groupId(), memberId)));
        group.forgetting().forEach(turn::emit);
    }

    private static void begin(ClassicGroup group, List<ConsumerMember> members, Turn<GroupEvent> turn) {
        String groupId = group.groupId();
        turn.emit(new ConsumerGroupEvent.GroupEpoch(groupId, group.generationId(), 0));
        for (ConsumerMember member : members) {
            turn.emit(new ConsumerGroupEvent.MemberSpecified(groupId, member.memberId(), member.spec()));
            turn.emit(new ConsumerGroupEvent.TargetAssigned(groupId, member.memberId(), member.target()));
            turn.emit(new ConsumerGroupEvent.MemberProgressed(groupId, member.memberId(), member.progress()));
            turn.schedule(
                    new GroupTimer.Session(groupId, member.memberId()),
                    member.spec().classic().orElseThrow().sessionTimeoutMs());
        }
        turn.emit(new ConsumerGroupEvent.TargetEpoch(groupId, group.generationId(), turn.nowMs()));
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
