package io.millrace.coordinator.group.common;

/**
 * The heartbeat interval, session timeout and assignment interval of consumer groups, which each group can override
 * (KIP-848). Read on every heartbeat, so a change applies from the next one.
 */
public interface ConsumerTimings {
    /** Returns the group's {@code consumer.session.timeout.ms}, or the broker default. */
    int sessionTimeoutMs(String groupId);

    /** Returns the group's {@code consumer.heartbeat.interval.ms}, or the broker default. */
    int heartbeatIntervalMs(String groupId);

    /** Returns the group's {@code consumer.assignment.interval.ms}, or the broker default. */
    int assignmentIntervalMs(String groupId);

    /** Returns fixed timings for all groups, with no minimum interval between assignments. */
    static ConsumerTimings fixed(int sessionTimeoutMs, int heartbeatIntervalMs) {
        return fixed(sessionTimeoutMs, heartbeatIntervalMs, 0);
    }

    /** Returns fixed timings for all groups. */
    static ConsumerTimings fixed(int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs) {
        return new ConsumerTimings() {
            @Override
            public int sessionTimeoutMs(String groupId) {
                return sessionTimeoutMs;
            }

            @Override
            public int heartbeatIntervalMs(String groupId) {
                return heartbeatIntervalMs;
            }

            @Override
            public int assignmentIntervalMs(String groupId) {
                return assignmentIntervalMs;
            }
        };
    }
}
