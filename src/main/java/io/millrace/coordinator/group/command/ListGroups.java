package io.millrace.coordinator.group.command;

import io.millrace.common.ClientKeys;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;
import java.util.Set;

/**
 * Lists the groups of one shard. Immutable.
 *
 * @param states a case-insensitive filter, such as {@code Stable}; empty for all
 * @param types a case-insensitive filter, such as {@code classic}; empty for all
 */
public record ListGroups(Set<String> states, Set<String> types) implements GroupCommand<ListGroups.Reply> {

    public ListGroups {
        states = ClientKeys.copyOf(states);
        types = ClientKeys.copyOf(types);
    }

    /** The groups, in no particular order. */
    public record Reply(List<ListedGroup> groups) {}

    /** A listed group. State and type use Kafka's names. */
    public record ListedGroup(String groupId, String protocolType, String state, String type) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.list(this, replyTo, decisionBuilder);
    }
}
