package io.millrace.coordinator.group.streams;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.WrappingEpoch;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the member ID and epoch of a request to a streams group, and returns the member or an error. Stateless. */
final class StreamsMemberValidator {
    private StreamsMemberValidator() {}

    static Outcome<StreamsMember> requireMember(StreamsGroup group, String memberId) {
        return group.member(memberId)
                .map(Outcome::done)
                .orElseGet(() -> new Outcome.Refused<>(GroupErrors.unknownMember(group.groupId(), memberId)));
    }

    /** Validates the member ID and, if present, the instance ID. */
    static Outcome<StreamsMember> requireMember(StreamsGroup group, String memberId, Optional<String> instanceId) {
        if (instanceId.isEmpty()) {
            return requireMember(group, memberId);
        }
        Optional<StreamsMember> holder = group.staticMember(instanceId.get());
        if (holder.isPresent() && !holder.get().memberId().equals(memberId)) {
            return Outcome.refused(
                    Reason.FENCED_INSTANCE_ID,
                    "Static member " + instanceId.get() + " of group " + group.groupId() + " now has member ID "
                            + holder.get().memberId() + ", not " + memberId
                            + ". Two instances use the same group.instance.id, or the instance was restarted.");
        }
        return holder.map(Outcome::done)
                .orElseGet(() -> new Outcome.Refused<>(GroupErrors.unknownMember(group.groupId(), memberId)));
    }

    /**
     * Validates the epoch of a heartbeat. The previous epoch is accepted, in case a response was lost, if the member
     * runs only tasks that are assigned to it.
     */
    static Outcome<StreamsMember> validateEpoch(StreamsMember member, StreamsGroupHeartbeat heartbeat) {
        int received = heartbeat.memberEpoch();
        int epoch = member.assignment().memberEpoch();
        boolean lostAnswer = WrappingEpoch.isAfter(epoch, received)
                && received == member.assignment().previousEpoch()
                && heartbeat
                        .owned()
                        .map(tasks -> member.assignment().assigned().hasAllOf(tasks))
                        .orElse(false);
        return received == epoch || lostAnswer
                ? Outcome.done(member)
                : Outcome.refused(
                        Reason.FENCED_MEMBER_EPOCH,
                        "Member " + member.memberId() + " sent epoch " + received + ", but its current epoch is "
                                + epoch + ". The member must abandon all its tasks and rejoin.");
    }

    static Optional<OperationError> validate(StreamsGroup group, OffsetCommit commit) {
        boolean ofNobody = commit.generationId() < 0
                && commit.memberId().isEmpty()
                && commit.groupInstanceId().isEmpty();
        if ((commit.generationId() < 0 && group.members().isEmpty())
                || (ofNobody && commit.transaction().isPresent())) {
            return Optional.empty(); // Old versions of TxnOffsetCommit carry no member ID.
        }
        Optional<StreamsMember> member = group.member(commit.memberId());
        if (member.isEmpty()) {
            return Optional.of(GroupErrors.unknownMember(group.groupId(), commit.memberId()));
        }
        if (!commit.supportsMemberEpochs() && commit.transaction().isEmpty()) {
            return Optional.of(new OperationError(
                    Reason.UNSUPPORTED_VERSION,
                    "Members of streams group " + group.groupId() + " must use OffsetCommit version 9 or later."));
        }
        return WrappingEpoch.isAfter(
                        commit.generationId(), member.get().assignment().memberEpoch())
                ? Optional.of(staleEpochError(member.get(), commit.generationId()))
                : Optional.empty();
    }

    /** A commit with an earlier epoch is valid for tasks that the member has owned since that epoch. */
    static Optional<OperationError> validate(
            StreamsGroup group, OffsetCommit commit, OffsetCommit.PartitionOffset position) {
        Optional<StreamsMember> member = group.member(commit.memberId());
        if (member.isEmpty()
                || commit.generationId() == member.get().assignment().memberEpoch()) {
            return Optional.empty();
        }
        boolean held = group.topology()
                .map(StreamsTopology::readers)
                .flatMap(readers ->
                        Optional.ofNullable(readers.get(position.partition().topic())))
                .map(part -> new TaskId(part.id(), position.partition().partition()))
                .flatMap(task ->
                        Optional.ofNullable(member.get().assignment().since().get(task)))
                .filter(since -> !WrappingEpoch.isAfter(since, commit.generationId()))
                .isPresent();
        return held ? Optional.empty() : Optional.of(staleEpochError(member.get(), commit.generationId()));
    }

    static Optional<OperationError> validate(StreamsGroup group, OffsetFetch fetch) {
        if (fetch.memberId().isEmpty() && fetch.memberEpoch() < 0) {
            return Optional.empty();
        }
        String memberId = fetch.memberId().orElse("");
        Optional<StreamsMember> member = group.member(memberId);
        if (member.isEmpty()) {
            return Optional.of(GroupErrors.unknownMember(group.groupId(), memberId));
        }
        return member.get().assignment().memberEpoch() == fetch.memberEpoch()
                ? Optional.empty()
                : Optional.of(staleEpochError(member.get(), fetch.memberEpoch()));
    }

    private static OperationError staleEpochError(StreamsMember member, int epoch) {
        return new OperationError(
                Reason.STALE_MEMBER_EPOCH,
                "Member " + member.memberId() + " sent epoch " + epoch + ", but its current epoch is "
                        + member.assignment().memberEpoch() + ". Retry after the next heartbeat.");
    }

    /** Rejects tasks that are not in the topology. */
    static Optional<OperationError> validate(TopologyPlan plan, Optional<Tasks> owned) {
        return !plan.isReady()
                ? Optional.empty()
                : owned.flatMap(tasks -> Stream.of(tasks.active(), tasks.standby(), tasks.warmup())
                        .flatMap(Collection::stream)
                        .filter(task -> !plan.tasks().has(task))
                        .findFirst()
                        .map(task -> new OperationError(
                                Reason.INVALID_REQUEST, "Task " + task + " does not exist in the topology.")));
    }
}
