package io.millrace.common.config;

import io.millrace.common.text.Amounts;
import java.time.Instant;

/**
 * How old the timestamp of a new record may be before its topic's retention deletes it at the next check. Immutable.
 *
 * @param maxAgeMs {@link Long#MAX_VALUE} if the topic ignores a record's own timestamp, or deletes nothing by time
 */
public record TimestampRetention(String topic, long maxAgeMs) {
    public static TimestampRetention of(String topic, TopicConfig config) {
        return of(topic, config.cleanupDelete(), config.retentionMs(), config.logAppendTime());
    }

    public static TimestampRetention of(String topic, boolean deletes, long retentionMs, boolean logAppendTime) {
        return new TimestampRetention(
                topic, deletes && retentionMs >= 0 && !logAppendTime ? retentionMs : Long.MAX_VALUE);
    }

    public boolean hasExpired(long timestampMs, long nowMs) {
        return nowMs - timestampMs > maxAgeMs;
    }

    /** Describes what would happen to a record that has expired. */
    public String describe(long timestampMs) {
        return "The timestamp " + Instant.ofEpochMilli(timestampMs) + " is older than the retention of " + topic
                + ", which is " + Amounts.duration(maxAgeMs) + ", so the record can be deleted within minutes.";
    }
}
