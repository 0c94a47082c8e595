package io.millrace.coordinator.group.monitor;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The health of a group or of one of its partitions, from best to worst. A group has the worst status of its partitions. */
public enum HealthStatus {
    /** There is no lag, or records are consumed shortly after they are produced. */
    KEEPING_UP,

    /** The lag is unknown, or has not been observed for long enough. */
    UNKNOWN,

    /** There is a backlog, and it is shrinking. */
    CATCHING_UP,

    /** Most of the jobs that a share group has finished lately have failed. */
    FAILING,

    /** The consumers make progress, but the backlog is growing, or is large and not shrinking. */
    FALLING_BEHIND,

    /** There is no consumer. */
    STOPPED,

    /** There is a consumer and lag, but no progress. */
    STALLED,

    /** Retention is about to delete unconsumed records, or has deleted some. */
    LOSING_RECORDS;

    private final String label = name().toLowerCase(Locale.ROOT);

    /** Returns the name used in the HTTP API, the CLI and metrics. */
    public String label() {
        return label;
    }

    /** Returns the status with a label, or {@link #UNKNOWN} if none has it. */
    public static HealthStatus ofLabel(@Nullable String label) {
        return Arrays.stream(values())
                .filter(status -> status.label.equals(label))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** Returns whether this status needs attention. */
    public boolean isUnhealthy() {
        return compareTo(FAILING) >= 0;
    }
}
