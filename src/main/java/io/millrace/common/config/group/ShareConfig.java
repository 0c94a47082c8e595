package io.millrace.common.config.group;

import java.time.Duration;
import java.util.Optional;

/**
 * Typed configs of one share group (KIP-932). Immutable.
 *
 * @param lockMs {@code share.record.lock.duration.ms}
 * @param maxDeliveries {@code share.delivery.count.limit}
 * @param maxLocks {@code share.partition.max.record.locks}
 * @param autoOffsetReset {@code share.auto.offset.reset}
 * @param readCommitted {@code share.isolation.level}
 * @param orderedByKey {@code share.ordering}
 * @param renews {@code share.renew.acknowledge.enable}
 * @param backoffMs {@code share.retry.backoff.ms}
 * @param backoffMultiplier {@code share.retry.backoff.multiplier}
 * @param backoffMaxMs {@code share.retry.backoff.max.ms}
 * @param maxDeadLettersPerMinute {@code share.deadletter.max.per.minute}
 */
public record ShareConfig(
        int sessionTimeoutMs,
        int heartbeatIntervalMs,
        int assignmentIntervalMs,
        int lockMs,
        int maxDeliveries,
        int maxLocks,
        String autoOffsetReset,
        boolean readCommitted,
        boolean orderedByKey,
        boolean renews,
        int backoffMs,
        int backoffMultiplier,
        int backoffMaxMs,
        int maxDeadLettersPerMinute,
        DeadLetterConfig deadLetters) {
    private static final String BY_DURATION = "by_duration:";

    /** Whether a new group starts at the earliest offset. */
    public boolean resetsToEarliest() {
        return autoOffsetReset.equals("earliest");
    }

    /** How far back in time a new group starts; empty if it starts at the earliest or latest offset. */
    public Optional<Duration> resetByDuration() {
        return autoOffsetReset.startsWith(BY_DURATION)
                ? Optional.of(Duration.parse(autoOffsetReset.substring(BY_DURATION.length())))
                : Optional.empty();
    }
}
