package io.millrace.service;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.rejectIf;
import static io.millrace.common.concurrent.UseCases.require;

import io.millrace.common.InternalGroups;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.UseCases;
import io.millrace.coordinator.group.command.ConsumerGroupDescribe;
import io.millrace.coordinator.group.command.DeleteGroup;
import io.millrace.coordinator.group.command.DescribeGroup;
import io.millrace.coordinator.group.command.GroupCommand;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.ShareGroupDescribe;
import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.service.ShareStartOffsets;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes and deletes a group of any type on its coordinator, which must be this broker. Immutable. */
public record GroupAdminService(Vertx vertx, GroupService groups, ShareStartOffsets shareOffsets) {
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

    /**
     * Deletes a group without members.
     *
     * @param confirm makes the result from the group's offsets, or throws to keep the group. A group has no ID, but one that is used
     *     or created again has other offsets.
     */
    public <T> Future<Outcome<T>> delete(String groupId, boolean dryRun, Function<List<String>, T> confirm) {
        return UseCases.attempt(vertx, () -> {
            Stream<String> offsets = require(findEmpty(groupId)).isShareGroup()
                    ? require(shareOffsets.startOffsets(groupId)).entrySet().stream()
                            .map(String::valueOf)
                    : committedOffsets(groupId, Optional.empty()).stream()
                            .map(one -> one.partition() + ":" + one.offset());
            T result = confirm.apply(offsets.sorted().toList());
            if (!dryRun) {
                require(groups.submit(groupId, new DeleteGroup(groupId)));
            }
            return result;
        });
    }

    /** A step of a use case. Without partitions, it returns all offsets. */
    List<OffsetFetch.FetchedOffset> committedOffsets(String groupId, Optional<List<TopicPartition>> partitions) {
        return require(groups.submit(groupId, new OffsetFetch(groupId, Optional.empty(), -1, false, partitions)))
                .offsets();
    }

    /** A group without members. */
    record EmptyGroup(boolean isShareGroup) {}

    /** Guards the changes that members would undo or prevent, in dry runs too. A step of a use case. */
    Outcome<EmptyGroup> findEmpty(String groupId) {
        rejectIf(InternalGroups.changeError(groupId));
        return Outcome.flatten(await(describe(
                groupId,
                group -> ifEmpty(groupId, group.members(), false),
                group -> ifEmpty(groupId, group.members(), false),
                group -> ifEmpty(groupId, group.members(), true),
                group -> ifEmpty(groupId, group.members(), false))));
    }

    private static Outcome<EmptyGroup> ifEmpty(String groupId, List<?> members, boolean isShareGroup) {
        return members.isEmpty()
                ? Outcome.done(new EmptyGroup(isShareGroup))
                : new Outcome.Refused<>(notEmptyError(groupId));
    }

    static OperationError notEmptyError(String groupId) {
        return new OperationError(
                Reason.NON_EMPTY_GROUP,
                "Group '" + groupId
                        + "' has active members, which would continue from their current positions. Stop them first.");
    }
}
