package io.millrace.model.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;

/** The partitions and the cleanup rules of a topic, from its creation to its deletion. Owned by the thread of its sequence. */
public final class TopicModel {
    /** No record or marker of this test takes more space, with its batch header. */
    private static final int MAX_BYTES_PER_OFFSET = 300;

    private final List<PartitionModel> partitions = new ArrayList<>();
    private final Map<String, String> configs = new HashMap<>();
    private long lowestRetentionMs = Long.MAX_VALUE;
    private long lowestRetentionBytes = Long.MAX_VALUE;

    public int partitionCount() {
        return partitions.size();
    }

    public PartitionModel partition(int index) {
        return partitions.get(index);
    }

    public List<PartitionModel> partitions() {
        return partitions;
    }

    public void growTo(int count) {
        while (partitions.size() < count) {
            PartitionModel added = new PartitionModel();
            added.holdFrom(isHeld() ? 0 : Long.MAX_VALUE);
            partitions.add(added);
        }
        configure(Map.of());
    }

    public void configure(Map<String, String> changed) {
        boolean wasHeld = isHeld();
        configs.putAll(changed);
        if (isHeld() != wasHeld) {
            // A hold comes too late for the records that retention may be deleting.
            boolean mayHaveExpired = Math.min(lowestRetentionMs, lowestRetentionBytes) < Long.MAX_VALUE;
            partitions.forEach(
                    partition -> partition.holdFrom(wasHeld ? Long.MAX_VALUE : mayHaveExpired ? partition.end() : 0));
        }
        partitions.forEach(partition -> partition.setCompacted(hasPolicy("compact")));
        if (hasPolicy("delete")) {
            lowestRetentionMs = Math.min(lowestRetentionMs, limit("retention.ms"));
            lowestRetentionBytes = Math.min(lowestRetentionBytes, limit("retention.bytes"));
        }
    }

    /** Returns the value of a retention config, or {@code Long.MAX_VALUE} if it is unlimited. */
    public long limit(String key) {
        long value = Long.parseLong(configs.getOrDefault(key, "-1"));
        return value < 0 ? Long.MAX_VALUE : value;
    }

    public boolean hasPolicy(String policy) {
        return configs.getOrDefault("cleanup.policy", "delete").contains(policy);
    }

    public boolean isHeld() {
        return !holdingGroup().isEmpty();
    }

    public String holdingGroup() {
        return configs.getOrDefault("retention.hold.groups", "");
    }

    public boolean isTiered() {
        return Boolean.parseBoolean(configs.get("remote.storage.enable"));
    }

    /** Takes the log start offset of a replica, and checks that retention explains it. */
    public void observeStart(int partition, long start, long end, long nowMs) {
        partition(partition).observeStart(start, entry -> isExpired(entry, end - start, nowMs));
    }

    boolean isVisible(PartitionModel.Entry entry, IsolationLevel isolation, long nowMs) {
        PartitionModel partition = partition(entry.message().partition());
        return partition.isVisible(entry, isolation, open -> isExpired(open, partition.end() - open.offset(), nowMs));
    }

    private boolean isExpired(PartitionModel.Entry entry, long laterOffsets, long nowMs) {
        return entry.offset() < partition(entry.message().partition()).heldFrom()
                && (nowMs - entry.timestampMs() > lowestRetentionMs
                        || laterOffsets * MAX_BYTES_PER_OFFSET >= lowestRetentionBytes);
    }
}
