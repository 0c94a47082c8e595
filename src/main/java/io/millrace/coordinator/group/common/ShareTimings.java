package io.millrace.coordinator.group.common;

/**
 * The timings of share groups, which each group can override. Read on every heartbeat, so a change applies from the
 * next one.
 */
public interface ShareTimings {
    /** Returns the group's {@code share.session.timeout.ms}, or the broker default. */
    int sessionTimeoutMs(String groupId);

    /** Returns the group's {@code share.heartbeat.interval.ms}, or the broker default. */
    int heartbeatIntervalMs(String groupId);

    /** Returns the group's {@code share.assignment.interval.ms}, or the broker default. */
    int assignmentIntervalMs(String groupId);

    /** Returns fixed timings for all groups. */
    static ShareTimings fixed(int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs) {
        return new ShareTimings() {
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
