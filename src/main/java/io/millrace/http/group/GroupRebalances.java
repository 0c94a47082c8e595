package io.millrace.http.group;

import io.millrace.coordinator.group.command.RebalanceHistory;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The recent rebalances of a group, oldest first. */
public record GroupRebalances(
        @Doc("Number of rebalances since the current coordinator loaded the group")
        long count,

        List<Entry> rebalances) {

    /** One completed rebalance. */
    public record Entry(
            int generation,
            long beganMs,
            long tookMs,
            int members,
            List<String> reasons,

            @Doc("Failure that caused the rebalance, if it was unplanned") @Nullable
            String failureReason) {}

    static GroupRebalances of(RebalanceHistory.Reply history) {
        return new GroupRebalances(
                history.count(),
                history.rebalances().stream()
                        .map(each -> new Entry(
                                each.generationId(),
                                each.startMs(),
                                each.durationMs(),
                                each.memberCount(),
                                each.reasons(),
                                each.failureReason().orElse(null)))
                        .toList());
    }
}
