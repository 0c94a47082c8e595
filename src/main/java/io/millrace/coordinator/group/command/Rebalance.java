package io.millrace.coordinator.group.command;

import java.util.List;
import java.util.Optional;

/**
 * One entry in a group's rebalance history. Immutable.
 *
 * @param generationId the resulting generation or group epoch
 * @param reasons one message per member that joined, left or timed out; only the first ones if there were many
 * @param failureReason the first unplanned reason, such as a lost member; empty if members only joined, left or changed their
 *     subscriptions
 * @param startMs the wall-clock time of the first reason
 * @param durationMs the time from the first reason until every member had its assignment
 * @param memberCount the number of members in the generation
 */
public record Rebalance(
        int generationId,
        List<String> reasons,
        Optional<String> failureReason,
        long startMs,
        long durationMs,
        int memberCount) {
    public Rebalance {
        reasons = List.copyOf(reasons);
    }
}
