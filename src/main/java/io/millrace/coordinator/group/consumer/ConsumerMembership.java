package io.millrace.coordinator.group.consumer;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.command.ConsumerGroupHeartbeat;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.ConsumerGroupEvent;
import io.millrace.coordinator.group.event.ConsumerMemberSpec;
import io.millrace.coordinator.group.event.CurrentAssignment;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ReconciliationState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds, updates and removes the members of a consumer group. Stateless. */
public final class ConsumerMembership {
    private final GroupSettings.Consumer settings;
    private final TopicCatalog catalog;
    private final Downgrade downgrade;

    public ConsumerMembership(GroupSettings.Consumer settings, TopicCatalog catalog, Downgrade downgrade) {
        this.settings = settings;
        this.catalog = catalog;
        this.downgrade = downgrade;
    }

    /** Returns the member that sent a heartbeat, with updated metadata. A joining member is added if it is new. */
    Outcome<ConsumerMember> register(
            ConsumerGroup group,
            ConsumerGroupHeartbeat heartbeat,
            Optional<PartitionSet> owned,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Outcome<ConsumerMember> found = find(group, heartbeat, owned);
        if (found instanceof Outcome.Done<ConsumerMember> known) {
            ConsumerMember member = known.value();
            if (!member.memberId().equals(heartbeat.memberId())
                    || member.assignment().isAway()) {
                return Outcome.done(replaceStaticMember(
                        group, member, heartbeat.memberId(), updatedSpec(member.spec(), heartbeat), decisionBuilder));
            }
            return Outcome.done(update(group, member, updatedSpec(member.spec(), heartbeat), decisionBuilder));
        }
        boolean joins = heartbeat.memberEpoch() == ConsumerValidation.JOIN_EPOCH
                && found.error().reason() == Reason.UNKNOWN_MEMBER_ID;
        return joins ? registerNew(group, heartbeat.memberId(), initialSpec(heartbeat), decisionBuilder) : found;
    }

    private static Outcome<ConsumerMember> find(
            ConsumerGroup group, ConsumerGroupHeartbeat heartbeat, Optional<PartitionSet> owned) {
        boolean joins = heartbeat.memberEpoch() == ConsumerValidation.JOIN_EPOCH;
        if (joins && heartbeat.groupInstanceId().isPresent()) {
            return findInstanceToReplace(group, heartbeat);
        }
        Outcome<ConsumerMember> known =
                ConsumerMemberValidator.requireMember(group, heartbeat.memberId(), heartbeat.groupInstanceId());
        if (known instanceof Outcome.Done<ConsumerMember> member && !joins) {
            return ConsumerMemberValidator.validateEpoch(member.value(), heartbeat.memberEpoch(), owned);
        }
        return known;
    }

    /**
     * A new member ID may replace a static member only after it has left temporarily. Classic members never send such a
     * leave.
     */
    private static Outcome<ConsumerMember> findInstanceToReplace(
            ConsumerGroup group, ConsumerGroupHeartbeat heartbeat) {
        String instanceId = heartbeat.groupInstanceId().orElseThrow();
        Optional<ConsumerMember> holder = group.staticMember(instanceId);
        if (holder.isEmpty()) {
            return new Outcome.Refused<>(GroupErrors.unknownMember(group.groupId(), heartbeat.memberId()));
        }
        boolean released = holder.get().assignment().isAway()
                || holder.get().spec().classic().isPresent()
                || holder.get().memberId().equals(heartbeat.memberId());
        return released
                ? Outcome.done(holder.get())
                : Outcome.refused(
                        Reason.UNRELEASED_INSTANCE_ID,
                        "Instance ID " + instanceId + " of group " + group.groupId() + " is still in use by member "
                                + holder.get().memberId() + ". Stop that member, or wait for its session to expire.");
    }

    private Outcome<ConsumerMember> registerNew(
            ConsumerGroup group,
            String memberId,
            ConsumerMemberSpec spec,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        if (group.members().size() >= settings.maxSize()) {
            return Outcome.refused(
                    Reason.GROUP_MAX_SIZE_REACHED,
                    "Group " + group.groupId() + " has reached its maximum size of " + settings.maxSize()
                            + " members (group.consumer.max.size).");
        }
        boolean rebalances = affectsAssignment(group, spec);
        storeSpec(group, memberId, spec, decisionBuilder);
        if (rebalances) {
            bumpGroupEpoch(group, group.departures().onJoin(memberId), decisionBuilder);
        }
        return ConsumerMemberValidator.requireMember(group, memberId);
    }

    /** A new member without a subscription matters only if it is the first, or requests another assignor. */
    private static boolean affectsAssignment(ConsumerGroup group, ConsumerMemberSpec spec) {
        return !spec.topicNames().isEmpty()
                || spec.topicRegex().isPresent()
                || group.members().isEmpty()
                || spec.serverAssignor()
                        .filter(name ->
                                !name.equals(TargetAssignments.assignorOf(group).name()))
                        .isPresent();
    }

    private ConsumerMember update(
            ConsumerGroup group,
            ConsumerMember member,
            ConsumerMemberSpec next,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        if (!next.equals(member.spec())) {
            storeSpec(group, member.memberId(), next, decisionBuilder);
            if (member.spec().changesAssignment(next)) {
                bumpGroupEpoch(
                        group,
                        RebalanceCause.requested("member " + member.memberId() + " changed its subscription"),
                        decisionBuilder);
            }
        }
        return group.member(member.memberId()).orElseThrow();
    }

    /** A returning static member inherits its target assignment and partitions, without affecting other members. */
    private ConsumerMember replaceStaticMember(
            ConsumerGroup group,
            ConsumerMember old,
            String memberId,
            ConsumerMemberSpec spec,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        drop(group, old.memberId(), decisionBuilder);
        storeSpec(group, memberId, spec, decisionBuilder);
        decisionBuilder.emit(new ConsumerGroupEvent.TargetAssigned(group.groupId(), memberId, old.target()));
        decisionBuilder.emit(new ConsumerGroupEvent.MemberProgressed(
                group.groupId(),
                memberId,
                new CurrentAssignment(
                        0,
                        0,
                        ReconciliationState.STABLE,
                        old.assignment().assigned(),
                        PartitionSet.EMPTY,
                        old.assignment().since())));
        if (old.spec().changesAssignment(spec)) {
            bumpGroupEpoch(
                    group,
                    RebalanceCause.requested("static member " + memberId + " changed its subscription"),
                    decisionBuilder);
        }
        return group.member(memberId).orElseThrow();
    }

    private static void storeSpec(
            ConsumerGroup group,
            String memberId,
            ConsumerMemberSpec spec,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.emit(new ConsumerGroupEvent.MemberSpecified(group.groupId(), memberId, spec));
    }

    /** Adds or updates a member that joins with the classic protocol. The caller generates the ID of a new member. */
    public Outcome<ConsumerMember> registerClassic(
            ConsumerGroup group,
            String memberId,
            boolean stranger,
            ConsumerMemberSpec spec,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<ConsumerMember> incarnation =
                stranger ? spec.instanceId().flatMap(group::staticMember) : Optional.empty();
        if (incarnation.isPresent()) {
            return Outcome.done(replaceStaticMember(group, incarnation.get(), memberId, spec, decisionBuilder));
        }
        Outcome<ConsumerMember> known = ConsumerMemberValidator.requireMember(group, memberId, spec.instanceId());
        if (known instanceof Outcome.Done<ConsumerMember> member) {
            return Outcome.done(update(group, member.value(), spec, decisionBuilder));
        }
        boolean mayBeNew = stranger || spec.instanceId().isEmpty();
        return mayBeNew ? registerNew(group, memberId, spec, decisionBuilder) : known;
    }

    /** Bumps the group epoch, so that a new target assignment is computed. */
    void bumpGroupEpoch(ConsumerGroup group, RebalanceCause cause, DecisionBuilder<GroupEvent> decisionBuilder) {
        group.history().recordCause(cause, decisionBuilder.nowMs());
        emitNextEpoch(group, decisionBuilder);
    }

    private void emitNextEpoch(ConsumerGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        group.topics().refresh(catalog, decisionBuilder.nowMs());
        long hash = group.topics().metadataHash(catalog);
        decisionBuilder.emit(new ConsumerGroupEvent.GroupEpoch(group.groupId(), group.nextEpoch(), hash));
    }

    /**
     * Removes members and has their partitions reassigned. This may downgrade the group to a classic group.
     *
     * @param causes the reason for each removal, by member ID
     */
    void remove(ConsumerGroup group, Map<String, RebalanceCause> causes, DecisionBuilder<GroupEvent> decisionBuilder) {
        causes.forEach((memberId, cause) -> {
            drop(group, memberId, decisionBuilder);
            group.history().recordCause(cause, decisionBuilder.nowMs());
        });
        if (!downgradeIfDue(group, decisionBuilder)) {
            emitNextEpoch(group, decisionBuilder);
            if (group.members().isEmpty()) {
                // The timestamp starts the retention of the group's offsets.
                decisionBuilder.emit(new ConsumerGroupEvent.TargetEpoch(
                        group.groupId(), group.groupEpoch(), decisionBuilder.nowMs()));
            }
        }
    }

    /** Downgrades the group if only classic members remain, and returns whether it did. */
    @CanIgnoreReturnValue
    public boolean downgradeIfDue(ConsumerGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        boolean due = downgrade.isDue(group);
        if (due) {
            downgrade.downgrade(group, "the last member using the consumer protocol left", decisionBuilder);
        }
        return due;
    }

    /** Removes a member and cancels its timers, without any other effect. */
    public static void drop(ConsumerGroup group, String memberId, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.emit(new ConsumerGroupEvent.MemberProgressForgotten(group.groupId(), memberId));
        decisionBuilder.emit(new ConsumerGroupEvent.MemberTargetForgotten(group.groupId(), memberId));
        decisionBuilder.emit(new ConsumerGroupEvent.MemberForgotten(group.groupId(), memberId));
        decisionBuilder.cancel(new GroupTimer.Session(group.groupId(), memberId));
        decisionBuilder.cancel(new GroupTimer.Revocation(group.groupId(), memberId));
        decisionBuilder.cancel(new GroupTimer.Rejoin(group.groupId(), memberId));
    }

    /** Returns the metadata of a new member. */
    private static ConsumerMemberSpec initialSpec(ConsumerGroupHeartbeat heartbeat) {
        return new ConsumerMemberSpec(
                heartbeat.groupInstanceId(),
                heartbeat.rackId(),
                heartbeat.client(),
                heartbeat.subscribedTopicNames().orElse(List.of()),
                heartbeat.subscribedTopicRegex(),
                heartbeat.rebalanceTimeoutMs(),
                heartbeat.serverAssignor(),
                Optional.empty());
    }

    /**
     * Merges a heartbeat into the member's metadata. A member that sends this heartbeat no longer uses the classic
     * protocol.
     */
    private static ConsumerMemberSpec updatedSpec(ConsumerMemberSpec spec, ConsumerGroupHeartbeat heartbeat) {
        return new ConsumerMemberSpec(
                heartbeat.groupInstanceId().or(() -> spec.instanceId()),
                heartbeat.rackId().or(() -> spec.rackId()),
                heartbeat.client(),
                heartbeat.subscribedTopicNames().orElse(spec.topicNames()),
                heartbeat.subscribedTopicRegex().or(() -> spec.topicRegex()),
                heartbeat.rebalanceTimeoutMs() < 0 ? spec.rebalanceTimeoutMs() : heartbeat.rebalanceTimeoutMs(),
                heartbeat.serverAssignor().or(() -> spec.serverAssignor()),
                Optional.empty());
    }
}
