package io.millrace.coordinator.group.consumer;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.WrappingEpoch;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.event.CurrentAssignment;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Validates the member ID and epoch of a request to a consumer group, and returns the member or an error. Stateless.
 */
public final class ConsumerMemberValidator {
    private ConsumerMemberValidator() {}

    /** Validates an offset request, which requires the current member epoch. */
    public static Outcome<ConsumerMember> validateMember(ConsumerGroup group, String memberId, int memberEpoch) {
        Outcome<ConsumerMember> member = requireMember(group, memberId);
        if (member instanceof Outcome.Done<ConsumerMember> known
                && known.value().assignment().memberEpoch() != memberEpoch) {
            boolean classic = known.value().spec().classic().isPresent();
            return Outcome.refused(
                    classic ? Reason.ILLEGAL_GENERATION : Reason.STALE_MEMBER_EPOCH,
                    "Member " + memberId + " of group " + group.groupId() + " sent epoch " + memberEpoch
                            + ", but its current epoch is "
                            + known.value().assignment().memberEpoch()
                            + (classic ? ". The member must rejoin the group." : ". Retry after the next heartbeat."));
        }
        return member;
    }

    /** Validates an offset commit. An earlier epoch is allowed here and then checked per partition. */
    static Outcome<ConsumerMember> validateCommit(ConsumerGroup group, String memberId, int memberEpoch) {
        Outcome<ConsumerMember> member = requireMember(group, memberId);
        return member instanceof Outcome.Done<ConsumerMember> known
                        && WrappingEpoch.isAfter(
                                memberEpoch, known.value().assignment().memberEpoch())
                ? validateMember(group, memberId, memberEpoch)
                : member;
    }

    /** A commit with an earlier epoch is valid for partitions that the member has owned since that epoch. */
    static Optional<OperationError> errorOf(
            ConsumerGroup group, ConsumerMember member, int memberEpoch, OffsetCommit.PartitionOffset position) {
        CurrentAssignment progress = member.assignment();
        OptionalInt since =
                progress.since().of(position.topicId(), position.partition().partition());
        boolean held = since.isPresent() && !WrappingEpoch.isAfter(since.getAsInt(), memberEpoch);
        return held || memberEpoch == progress.memberEpoch()
                ? Optional.empty()
                : errorOf(validateMember(group, member.memberId(), memberEpoch));
    }

    public static Outcome<ConsumerMember> requireMember(ConsumerGroup group, String memberId) {
        return group.member(memberId)
                .map(Outcome::done)
                .orElseGet(() -> new Outcome.Refused<>(GroupErrors.unknownMember(group.groupId(), memberId)));
    }

    /** Validates the member ID and, if present, the instance ID. */
    public static Outcome<ConsumerMember> requireMember(
            ConsumerGroup group, String memberId, Optional<String> instanceId) {
        return instanceId
                .map(instance -> requireStaticMember(group, memberId, instance))
                .orElseGet(() -> requireMember(group, memberId));
    }

    /** Validates a static member that claims to be in the group already. */
    static Outcome<ConsumerMember> requireStaticMember(ConsumerGroup group, String memberId, String instanceId) {
        Optional<ConsumerMember> holder = group.staticMember(instanceId);
        if (holder.isPresent() && !holder.get().memberId().equals(memberId)) {
            return Outcome.refused(
                    Reason.FENCED_INSTANCE_ID,
                    "Static member " + instanceId + " of group " + group.groupId() + " now has member ID "
                            + holder.get().memberId() + ", not " + memberId
                            + ". Two consumers use the same group.instance.id, or the consumer was restarted.");
        }
        return holder.map(Outcome::done)
                .orElseGet(() -> new Outcome.Refused<>(GroupErrors.unknownMember(group.groupId(), memberId)));
    }

    /**
     * Validates the epoch of a heartbeat. The previous epoch is accepted, in case a response was lost, if the member
     * owns only partitions that are assigned to it.
     */
    static Outcome<ConsumerMember> validateEpoch(
            ConsumerMember member, int receivedEpoch, Optional<PartitionSet> owned) {
        CurrentAssignment progress = member.assignment();
        boolean lostAnswer = receivedEpoch == progress.previousEpoch()
                && WrappingEpoch.isAfter(progress.memberEpoch(), receivedEpoch)
                && owned.map(said -> said.minus(progress.assigned()).isEmpty()).orElse(false);
        if (receivedEpoch == progress.memberEpoch() || lostAnswer) {
            return Outcome.done(member);
        }
        return Outcome.refused(
                Reason.FENCED_MEMBER_EPOCH,
                "Member " + member.memberId() + " sent epoch " + receivedEpoch + ", but its current epoch is "
                        + progress.memberEpoch() + ". The member must abandon all its partitions and rejoin.");
    }

    static Optional<OperationError> errorOf(Outcome<ConsumerMember> admission) {
        return admission instanceof Outcome.Refused<ConsumerMember> refused
                ? Optional.of(refused.error())
                : Optional.empty();
    }
}
