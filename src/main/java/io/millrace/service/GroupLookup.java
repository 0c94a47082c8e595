package io.millrace.service;

import io.millrace.common.InternalGroups;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.ConsumerGroupDescribe;
import io.millrace.coordinator.group.command.DescribeGroup;
import io.millrace.coordinator.group.command.GroupCommand;
import io.millrace.coordinator.group.command.ShareGroupDescribe;
import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.service.GroupService;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds a group of any type on its coordinator, which must be this broker. Immutable. */
public record GroupLookup(GroupService groups) {
    /** Converts the description of a group with the function for its type. */
    public <T> Future<Outcome<T>> describe(
            String groupId,
            Function<ConsumerGroupDescribe.Reply, T> consumer,
            Function<StreamsGroupDescribe.Reply, T> streams,
            Function<ShareGroupDescribe.Reply, T> share,
            Function<DescribeGroup.Reply, T> classic) {
        return groups.submit(groupId, new ConsumerGroupDescribe(groupId))
                .map(outcome -> outcome.map(consumer))
                .compose(orElse(groupId, new StreamsGroupDescribe(groupId), streams))
                .compose(orElse(groupId, new ShareGroupDescribe(groupId), share))
                .compose(orElse(groupId, new DescribeGroup(groupId), classic));
    }

    private <R, T> Function<Outcome<T>, Future<Outcome<T>>> orElse(
            String groupId, GroupCommand<R> next, Function<R, T> convert) {
        return found -> found instanceof Outcome.Done<T>
                ? Future.succeededFuture(found)
                : groups.submit(groupId, next).map(outcome -> outcome.map(convert));
    }

    /** A group without members. */
    public record EmptyGroup(boolean isShareGroup) {}

    /** Guards the changes that members would undo or prevent, in dry runs too. */
    public Future<Outcome<EmptyGroup>> requireEmpty(String groupId) {
        Optional<OperationError> internal = InternalGroups.changeError(groupId);
        if (internal.isPresent()) {
            return Steps.rejected(internal.get());
        }
        return describe(
                        groupId,
                        group -> ifEmpty(groupId, group.members(), false),
                        group -> ifEmpty(groupId, group.members(), false),
                        group -> ifEmpty(groupId, group.members(), true),
                        group -> ifEmpty(groupId, group.members(), false))
                .map(Outcome::flatten);
    }

    private static Outcome<EmptyGroup> ifEmpty(String groupId, List<?> members, boolean isShareGroup) {
        return members.isEmpty() ? Outcome.done(new EmptyGroup(isShareGroup)) : notEmpty(groupId);
    }

    static <T> Outcome<T> notEmpty(String groupId) {
        return Outcome.refused(
                Reason.NON_EMPTY_GROUP,
                "Group '" + groupId
                        + "' has active members, which would continue from their current positions. Stop them first.");
    }
}
