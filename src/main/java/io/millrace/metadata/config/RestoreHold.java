package io.millrace.metadata.config;

import io.millrace.common.PartitionId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.DynamicConfigs;
import io.millrace.metadata.MetadataChange;
import java.util.HashMap;
import java.util.Map;

/**
 * The records and committed offsets of a backup that were past their retention when a broker first started from it, and that are
 * kept for a while. Stored as the configs of a reserved broker ID, which older versions keep and ignore. Immutable.
 */
public record RestoreHold(Map<String, String> entries) {
    public static final RestoreHold NONE = new RestoreHold(Map.of());
    public static final long DURATION_MS = 7 * 24 * 3_600_000L;

    /** The key in {@link DynamicConfigs#brokers}. {@link ClusterImage} reserves the others. */
    private static final int KEY = ClusterImage.LOG_DIRECTORIES - 1;

    private static final String STARTED = "started.ms";
    private static final String SUBJECT = "subject";

    public static RestoreHold of(ClusterImage image) {
        return new RestoreHold(image.dynamicConfigs().brokers().getOrDefault(KEY, Map.of()));
    }

    /**
     * Creates a hold.
     *
     * @param subject describes what is kept
     * @param endOffsets the offset after the expired records, for each partition that has some
     */
    public static RestoreHold starting(long nowMs, String subject, Map<PartitionId, Long> endOffsets) {
        Map<String, String> entries = new HashMap<>(Map.of(STARTED, Long.toString(nowMs), SUBJECT, subject));
        endOffsets.forEach((partition, offset) -> entries.put(keyOf(partition), Long.toString(offset)));
        return new RestoreHold(entries);
    }

    private static String keyOf(PartitionId partition) {
        return partition.topicId() + "/" + partition.partition();
    }

    public MetadataChange toChange() {
        return new MetadataChange.BrokerConfigChanged(KEY, entries);
    }

    public boolean isActive(long nowMs) {
        return !entries.isEmpty() && nowMs < untilMs();
    }

    public long untilMs() {
        return number(STARTED) + DURATION_MS;
    }

    public String subject() {
        return entries.getOrDefault(SUBJECT, "");
    }

    /** Returns the offset below which retention must not delete a partition's records now. */
    public long endOffset(PartitionId partition, long nowMs) {
        return isActive(nowMs) ? number(keyOf(partition)) : 0;
    }

    /** Returns whether a committed offset that has expired at this time must not be deleted now. */
    public boolean keepsOffset(long expiresMs, long nowMs) {
        return isActive(nowMs) && expiresMs <= number(STARTED);
    }

    private long number(String key) {
        return Long.parseLong(entries.getOrDefault(key, "0"));
    }
}
