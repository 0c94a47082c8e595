package io.millrace.metadata.balance;

/**
 * The balancer's mode and thresholds. Immutable.
 *
 * @param deadBrokerDelayMs how long a broker must be down before its replicas are replaced
 * @param maxReportAgeMs the age above which a report is not used
 * @param diskHighPercent the disk usage above which replicas must leave a log directory
 * @param diskLowPercent the disk usage at which they stop leaving, and up to which a directory receives replicas
 * @param startPercent how far a broker must be from the mean for balancing to start
 * @param stopPercent how close to the mean balancing brings the brokers; well below {@code startPercent}
 * @param minGainPercent how far below the source's former load, in percent of the mean, a move must leave its target
 * @param minBytesPerSecond a lower mean traffic per broker counts as this much, so that small differences are ignored
 * @param persistMs how long an imbalance must last before it counts; a jump in a partition's load takes twice as long
 * @param loadWindowMs the period over which load is averaged, and for which balancing continues once it has started
 * @param cooldownMs how long a partition is left alone after a move, unless it must move
 * @param maxMovesPerBroker how many replicas a broker may receive at a time, and how many it may send
 * @param maxBytesPerBroker the total size of those replicas; one replica that is larger may move in addition
 */
public record BalanceSettings(
        Mode mode,
        long deadBrokerDelayMs,
        long maxReportAgeMs,
        int diskHighPercent,
        int diskLowPercent,
        int startPercent,
        int stopPercent,
        int minGainPercent,
        long minBytesPerSecond,
        long persistMs,
        long loadWindowMs,
        long cooldownMs,
        int maxMovesPerBroker,
        long maxBytesPerBroker) {
    private static final long MINUTE_MS = 60_000;

    /** Which moves are made. */
    public enum Mode {
        /** None. */
        OFF,
        /** Only those whose reason is {@linkplain Move.Reason#required required}. */
        MUST,
        /** Also those that even out load, disk usage and counts. */
        ON
    }

    /** Returns the default thresholds, with which the fleet simulation runs. */
    public static BalanceSettings defaults(Mode mode) {
        return new BalanceSettings(
                mode,
                15 * MINUTE_MS,
                MINUTE_MS,
                85,
                75,
                25,
                10,
                5,
                1 << 20,
                10 * MINUTE_MS,
                24 * 60 * MINUTE_MS,
                60 * MINUTE_MS,
                50,
                1L << 30);
    }
}
