package io.millrace.coordinator.group.common;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The effective configs of one streams group, with Kafka's names and units. Immutable.
 *
 * @param standbyReplicas {@code streams.num.standby.replicas}
 * @param initialDelayMs {@code streams.initial.rebalance.delay.ms}, the maximum time that a new group waits for more
 *     members
 * @param initialQuietMs {@code streams.initial.rebalance.quiet.ms}, the time without new members that ends the initial
 *     delay
 * @param rejoinDelayMs {@code group.streams.rejoin.delay.ms}, how long the group waits for the next restarting member
 * @param rackTags {@code streams.rack.aware.assignment.tags}, across whose values standby tasks are spread
 * @param taskOffsetIntervalMs {@code streams.task.offset.interval.ms}
 * @param acceptableRecoveryLag {@code streams.acceptable.recovery.lag}
 */
public record StreamsGroupConfig(
        int sessionTimeoutMs,
        int heartbeatIntervalMs,
        int assignmentIntervalMs,
        int standbyReplicas,
        int initialDelayMs,
        int initialQuietMs,
        int rejoinDelayMs,
        List<String> rackTags,
        int taskOffsetIntervalMs,
        long acceptableRecoveryLag) {
    /** The default configs. */
    public static final StreamsGroupConfig DEFAULTS =
            new StreamsGroupConfig(45_000, 5_000, 1_000, 0, 3_000, 300, 5_000, List.of(), 60_000, 10_000);

    public StreamsGroupConfig {
        rackTags = List.copyOf(rackTags);
    }

    /** Returns the assignment configs in the form that Kafka stores. A change triggers a new assignment. */
    public SortedMap<String, String> assignmentConfigs() {
        SortedMap<String, String> configs = new TreeMap<>();
        configs.put("num.standby.replicas", Integer.toString(standbyReplicas));
        if (!rackTags.isEmpty()) {
            configs.put("rack.aware.assignment.tags", String.join(",", rackTags));
        }
        return configs;
    }
}
