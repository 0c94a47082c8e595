package io.millrace.coordinator.group.command;

import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The next groups of one shard that are due for monitoring. The shard keeps every group in one of three queues and rotates them, so
 * the cost of a round does not depend on the number of groups. There is one caller for each shard. Immutable.
 *
 * @param round a group is returned at most once in a round
 * @param maxWeight the response ends with the group that reaches this {@linkplain GroupView#weight weight}
 * @param retry groups whose lag could not be determined. They are treated as changed
 */
public record ViewNextGroups(long round, Queue queue, int maxWeight, List<String> retry)
        implements GroupCommand<ViewNextGroups.Reply> {

    /** The queues, most urgent first. */
    public enum Queue {
        /** Groups that have members, or had some a short time ago. */
        ACTIVE,
        /** Groups without members that have changed since they were last returned. */
        CHANGED,
        IDLE
    }

    /**
     * The groups, and what the caller is to forget.
     *
     * @param removed groups that were deleted since the last response
     * @param loaded in the first response after the shard was loaded, all of its groups: any other group is gone
     * @param due the queues that have more groups for this round
     */
    public record Reply(List<GroupView> groups, List<String> removed, Optional<Set<String>> loaded, Set<Queue> due) {}

    @Override
    public void decideOn(GroupDecisions decisions, ReplyToken<Reply> replyTo, Turn<GroupEvent> turn) {
        decisions.viewNext(this, replyTo, turn);
    }
}
