package io.millrace.common.config.group;

import java.util.List;

/**
 * Typed configs of one streams group (KIP-1071). Immutable.
 *
 * @param standbyReplicas {@code streams.num.standby.replicas}
 * @param initialDelayMs {@code streams.initial.rebalance.delay.ms}
 * @param initialQuietMs {@code streams.initial.rebalance.quiet.ms}
 * @param rejoinDelayMs {@code group.streams.rejoin.delay.ms}, how long the group waits for the next restarting member
 * @param rackTags {@code streams.rack.aware.assignment.tags}
 * @param taskOffsetIntervalMs {@code streams.task.offset.interval.ms}
 * @param acceptableRecoveryLag {@code streams.acceptable.recovery.lag}
 */
public record StreamsConfig(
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
    public StreamsConfig {
        rackTags = List.copyOf(rackTags);
    }
}
