package io.millrace.metadata.service;

import io.millrace.common.config.SegmentLimits;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.text.Amounts;
import java.util.Optional;
import java.util.Set;

/** Checks whether a broker's disks can hold a topic up to its size limit. Stateless. */
public final class RetentionCapacity {
    /** The topic configs whose change calls for a check. */
    public static final Set<String> KEYS = Set.of("retention.bytes", "local.retention.bytes", "segment.bytes");

    private RetentionCapacity() {}

    /** Returns whether retention limits the size of a topic's local logs. */
    public static boolean isLimited(TopicConfig config) {
        return config.tier().localRetentionBytes(config) >= 0
                && (config.cleanupDelete() || config.tier().enabled());
    }

    /**
     * Returns a warning if the disks fill up before retention deletes anything. It deletes whole segments, so a log exceeds its limit by up to one.
     *
     * @param availableBytes the space that the topic has on the broker, plus what producers may still use
     */
    public static Optional<String> warning(
            String topic, TopicConfig config, int nodeId, long replicas, long availableBytes) {
        long limitBytes = config.tier().localRetentionBytes(config);
        int segmentBytes = SegmentLimits.maxBytes(config);
        double neededBytes = replicas * ((double) limitBytes + segmentBytes);
        if (!isLimited(config) || neededBytes <= availableBytes) {
            return Optional.empty();
        }
        String key = limitBytes == config.retentionBytes() ? "retention.bytes" : "local.retention.bytes";
        return Optional.of(
                "Broker " + nodeId + " can run out of disk space before " + key + " limits topic " + topic + ". It has "
                        + Amounts.bytes(availableBytes) + " for " + Amounts.count(replicas, "replica")
                        + ", and each can grow to " + key + " ("
                        + Amounts.bytes(limitBytes) + ") plus one segment (" + Amounts.bytes(segmentBytes)
                        + "). Reduce " + key + " or segment.bytes, or enlarge the disk.");
    }
}
