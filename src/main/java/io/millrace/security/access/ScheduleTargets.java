package io.millrace.security.access;

/** Finds the topic to which a schedule topic delivers its records. Implementations are thread-safe. */
@FunctionalInterface
public interface ScheduleTargets {
    /** There are no schedule topics. */
    ScheduleTargets NONE = topic -> "";

    /** Returns the topic's current target, or an empty string if it is not a schedule topic. */
    String targetOf(String topic);
}
