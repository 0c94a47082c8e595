package io.millrace.monitoring.clients;

import org.jspecify.annotations.Nullable;

/**
 * When a topic was last used, as far as one broker or several have seen. Immutable.
 *
 * @param trackedSinceMs earlier use may be unknown
 */
public record TopicTimes(
        long trackedSinceMs,
        @Nullable Long lastWriteMs,
        @Nullable Long lastReadMs) {
    /** A broker that began tracking later may have replaced one whose observations are lost, so the later start counts. */
    public TopicTimes merge(TopicTimes other) {
        return new TopicTimes(
                Math.max(trackedSinceMs, other.trackedSinceMs),
                latest(lastWriteMs, other.lastWriteMs),
                latest(lastReadMs, other.lastReadMs));
    }

    /** The time since which the topic is known to be unused. */
    public long idleSinceMs() {
        Long lastUseMs = latest(lastWriteMs, lastReadMs);
        return lastUseMs == null ? trackedSinceMs : Math.max(trackedSinceMs, lastUseMs);
    }

    static @Nullable Long latest(@Nullable Long one, @Nullable Long other) {
        return one == null || (other != null && other > one) ? other : one;
    }

    static @Nullable Long orNull(long timeMs) {
        return timeMs < 0 ? null : timeMs;
    }
}
