package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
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
        /** Groups that have members or had some recently. */
        ACTIVE,
        /** Empty groups that have changed since they were last returned. */
        CHANGED,
        IDLE
    }

    /**
     * The due groups, and the groups that the caller must stop tracking.
     *
     * @param removed the groups deleted since the last response
     * @param loaded all groups of the shard, in the first response after a load; any other group no longer exists
     * @param due the queues that have more groups for this round
     */
    public record Reply(List<GroupView> groups, List<String> removed, Optional<Set<String>> loaded, Set<Queue> due) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.viewNext(this, replyTo, decisionBuilder);
    }
}
