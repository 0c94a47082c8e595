package io.millrace.common.config.topic;

import java.util.Map;

/**
 * The configs of a schedule topic, whose records are delivered to another topic when they are due. Immutable.
 *
 * @param target the topic that receives the records; empty for an ordinary topic
 * @param maxDelayMs how far in the future a record may be due
 * @param deliveryTimeoutMs how long records wait for an unavailable target before they go to the DLQ
 */
public record ScheduleSettings(String target, long maxDelayMs, long deliveryTimeoutMs) {
    public static final String DLQ_SUFFIX = ".dlq";

    /** The header that names a record's partition in the target. */
    public static final String PARTITION_HEADER = "deliver-partition";

    public static final String TARGET_KEY = "schedule.target";
    public static final String PARTITIONER_KEY = "schedule.partitioner";
    public static final String AUTO_PARTITIONER = "auto";
    public static final String MAX_DELAY_KEY = "schedule.max.delay.ms";
    public static final String DELIVERY_TIMEOUT_KEY = "schedule.delivery.timeout.ms";

    /**
     * Replaces the broker's defaults on a schedule topic. Delays count from the append time. Segments are small,
     * because only sealed segments are cleaned, and a broker reads the whole log when it starts.
     */
    public static final Map<String, String> DEFAULTS =
            Map.of("cleanup.policy", "delete", "message.timestamp.type", "LogAppendTime", "segment.bytes", "67108864");

    public boolean enabled() {
        return !target.isEmpty();
    }

    /** Returns the target in a topic's overrides, or an empty string for an ordinary topic. */
    public static String targetOf(Map<String, String> overrides) {
        return overrides.getOrDefault(TARGET_KEY, "").trim();
    }

    /** Returns whether these are the overrides of a schedule topic. */
    public static boolean isEnabled(Map<String, String> overrides) {
        return !targetOf(overrides).isEmpty();
    }

    /** Returns the name of the topic that receives a schedule topic's undeliverable records. */
    public static String deadLetterTopic(String scheduleTopic) {
        return scheduleTopic + DLQ_SUFFIX;
    }
}
