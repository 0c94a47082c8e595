package io.millrace.coordinator.group.service;

import io.millrace.common.InternalGroups;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.GroupCommand;
import io.millrace.coordinator.group.command.ListGroups;
import io.vertx.core.Future;

/** Operations on the consumer groups that this broker coordinates, and on their offsets. */
public interface GroupService {
    /**
     * Submits a command to the group's coordinator. The command must name the same group.
     *
     * @return the result, once the state it depends on is committed; NOT_COORDINATOR if another broker coordinates the
     *     group. A join or sync may take as long as the rebalance
     */
    <R> Future<Outcome<R>> submit(String groupId, GroupCommand<R> command);

    /** Lists the groups that this broker coordinates. Fails while any shard is loading. */
    Future<Outcome<ListGroups.Reply>> list(ListGroups command);

    /** Makes retention wait for a share group's new start offset, as it does for a committed offset. */
    default void onShareOffsetReset(String groupId, TopicPartition partition, long offset) {}

    /** Returns the service for the broker's own commands, which may also change {@link InternalGroups}. */
    default GroupService internal() {
        return this;
    }
}
