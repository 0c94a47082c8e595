package io.millrace.coordinator.group.service;

import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.RebalanceHistory;
import io.millrace.coordinator.group.monitor.GroupAlert;
import io.millrace.coordinator.group.monitor.GroupLag;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.coordinator.group.monitor.LagSeries;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Lag, rebalance history and alerts of the groups that this broker coordinates. Implementations must be thread-safe.
 */
public interface GroupDiagnostics {
    /** The event bus address for rebalances, in the JSON format of {@code GroupEvents}. */
    String REBALANCES = "millrace.groups.rebalances";

    /** The event bus address for raised and cleared alerts, in the JSON format of {@code GroupEvents}. */
    String ALERTS = "millrace.groups.alerts";

    /** Returns a group's current lag, or NOT_COORDINATOR if another broker coordinates it. */
    Future<Outcome<GroupLag>> lag(String groupId);

    /** Returns a group's recent rebalances, or NOT_COORDINATOR if another broker coordinates it. */
    Future<Outcome<RebalanceHistory.Reply>> rebalanceHistory(String groupId);

    /**
     * Returns a group's lag in the given topics over the recent monitoring rounds; empty if another broker coordinates
     * it.
     */
    Future<LagSeries> lagHistory(String groupId, int mostPartitions, Predicate<String> topics);

    /** The groups that this broker coordinates, by ID, each as of its latest check. A live view; a new group is missing until its first check. */
    Map<String, GroupSummary> summaries();

    /** Returns the active alerts as of the latest monitoring round. */
    List<GroupAlert> alerts();

    /** Sets what earlier coordinators have found: the group alerts that are firing, and the {@link #longCommitIntervalsMs}. */
    void inherit(List<GroupAlert> firing, Map<String, Long> commitIntervalsMs);

    /** Returns the commit intervals of the groups that commit rarely, by group ID. */
    Map<String, Long> longCommitIntervalsMs();

    /** Returns the inherited alerts of this broker's groups that it has neither confirmed nor seen to be gone. */
    List<GroupAlert> undecidedAlerts();
}
