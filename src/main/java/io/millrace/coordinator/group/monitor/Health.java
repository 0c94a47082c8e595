package io.millrace.coordinator.group.monitor;

import java.util.Comparator;
import java.util.Optional;

/**
 * The health of a group in one or more partitions. Immutable.
 *
 * @param progress the status without regard to retention
 * @param waitingMs how long a stalled or stopped partition has had lag without progress
 * @param catchUpMs the estimated time until there is no lag, while catching up
 * @param lossInMs the estimated time until retention deletes unconsumed records, if that is imminent
 * @param isObserved false if the progress is unknown, which {@link HealthStatus#FAILING} would otherwise hide
 */
public record Health(
        HealthStatus progress, long waitingMs, Optional<Long> catchUpMs, Optional<Long> lossInMs, boolean isObserved) {
    public static final Health KEEPING_UP = of(HealthStatus.KEEPING_UP, 0);
    public static final Health UNKNOWN = of(HealthStatus.UNKNOWN, 0);
    static final Health FALLING_BEHIND = of(HealthStatus.FALLING_BEHIND, 0);

    /** Orders from best to worst. */
    static final Comparator<Health> BY_SEVERITY = Comparator.comparing(Health::status)
            .thenComparingLong(health -> -health.lossInMs.orElse(0L))
            .thenComparingLong(health -> health.catchUpMs.orElse(0L))
            .thenComparingLong(Health::waitingMs);

    static Health of(HealthStatus progress, long waitingMs) {
        return new Health(progress, waitingMs, Optional.empty(), Optional.empty(), progress != HealthStatus.UNKNOWN);
    }

    /**
     * Returns the health of a group apart from its partitions. Kafka Connect's group of workers, for example, has none.
     *
     * @param allHidden whether it has partitions, and the caller may see none of them
     */
    static Health ofMembership(boolean rebalanceBlocked, boolean allHidden) {
        if (rebalanceBlocked) {
            return of(HealthStatus.STALLED, 0);
        }
        return allHidden ? UNKNOWN : KEEPING_UP;
    }

    static Health catchingUp(long leftMs) {
        return new Health(HealthStatus.CATCHING_UP, 0, Optional.of(leftMs), Optional.empty(), true);
    }

    Health losingRecordsIn(long leftMs) {
        return new Health(progress, waitingMs, catchUpMs, Optional.of(leftMs), isObserved);
    }

    /** Returns a health that is at best {@link HealthStatus#FAILING}. */
    Health failing() {
        return worse(this, new Health(HealthStatus.FAILING, 0, Optional.empty(), Optional.empty(), isObserved));
    }

    public HealthStatus status() {
        return lossInMs.isPresent() ? HealthStatus.LOSING_RECORDS : progress;
    }

    static Health worse(Health one, Health other) {
        return BY_SEVERITY.compare(one, other) >= 0 ? one : other;
    }
}
