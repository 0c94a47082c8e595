package io.millrace.feature.holds;

import io.millrace.common.Clock;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.common.text.Amounts;
import io.millrace.log.PartitionLog;
import io.millrace.log.RetentionHold;
import io.millrace.log.RetentionHold.OffsetRange;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.retention.PartitionHold;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a partition's expired segments, local and remote, until the topic's {@code retention.hold.groups} have finished them.
 * Only a recently read offset proves that, so a group that is unknown or unavailable holds everything. A follower reads no
 * offsets: its segments are released by the leader's log start offset.
 *
 * <p>Thread-safe because all shared state is published whole. {@link HoldUpdater} supplies the offsets and the disk's state.
 */
final class GroupHold implements PartitionHold {
    private static final Logger log = LoggerFactory.getLogger(GroupHold.class);

    /** An older offset releases nothing, because the group may have been reset since. */
    private static final long OFFSETS_VALID_MS = 5_000;

    private final PartitionLog partitionLog;
    private final Clock clock;
    private final HeldSegments local = new HeldSegments();
    private final HeldSegments remote = new HeldSegments();
    private volatile Offsets offsets = Offsets.NONE;
    private volatile boolean diskFilling;
    private volatile Optional<Loss> loss = Optional.empty();

    private record Offsets(Map<String, Long> byGroup, long readMs) {
        static final Offsets NONE = new Offsets(Map.of(), 0);
    }

    /** The last monotonic time at which the hold gave way. */
    record Loss(String description, long atMs) {}

    GroupHold(PartitionLog partitionLog, Clock clock) {
        this.partitionLog = partitionLog;
        this.clock = clock;
    }

    static GroupHold of(HostedPartition hosted) {
        return hosted.holds().get(GroupHold.class);
    }

    @Override
    public String configKey() {
        return HoldSettings.GROUPS_KEY;
    }

    /** A local segment is not held if the groups can read its records from remote storage. */
    @Override
    public int deletableCount(List<OffsetRange> expired, Optional<RemoteLogRange> range, long nowMs) {
        long uploadedEnd = range.filter(known -> partitionLog.config().tier().enabled() && !known.isTieringDisabled())
                .map(RemoteLogRange::endOffset)
                .orElse(0L);
        return release(local, expired, Math.max(partitionLog.logStartOffset(), uploadedEnd));
    }

    @Override
    public boolean yieldsToDiskSpace() {
        return true;
    }

    @Override
    public void onGivenUp(long endOffset) {
        reportLoss(endOffset, "the disk is low on space");
    }

    @Override
    public RetentionHold newRemoteHold() {
        return (expired, nowMs) -> release(remote, expired, 0);
    }

    private int release(HeldSegments tier, List<OffsetRange> expired, long freeBelow) {
        long nowMs = clock.monotonicMs();
        HoldSettings settings = settings();
        long finished = Math.max(freeBelow, finishedOffset(nowMs));
        HeldSegments.Released released = tier.release(expired, finished, settings.maxBytes(), nowMs);
        List<OffsetRange> unfinished = released.unfinished();
        if (!unfinished.isEmpty()) {
            reportLoss(
                    unfinished.get(unfinished.size() - 1).endOffset(),
                    "they exceeded " + HoldSettings.MAX_BYTES_KEY + " (" + Amounts.bytes(settings.maxBytes()) + ")");
        }
        return released.count();
    }

    private void reportLoss(long endOffset, String reason) {
        if (settings().groups().stream().allMatch(group -> offsetOf(group) >= endOffset)) {
            return;
        }
        String description = "Retention deleted the records of %s before offset %s without waiting for %s, because %s."
                .formatted(partitionLog.topicPartition(), endOffset, HoldSettings.GROUPS_KEY, reason);
        log.warn("{}", description);
        loss = Optional.of(new Loss(description, clock.monotonicMs()));
    }

    /** Returns the offset before which all groups have provably finished. It is unlimited without groups. */
    private long finishedOffset(long nowMs) {
        Offsets latest = offsets;
        Map<String, Long> valid = nowMs - latest.readMs() <= OFFSETS_VALID_MS ? latest.byGroup() : Map.of();
        return settings().groups().stream()
                .mapToLong(group -> valid.getOrDefault(group, 0L))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private long offsetOf(String group) {
        return offsets.byGroup().getOrDefault(group, 0L);
    }

    HoldSettings settings() {
        return partitionLog.config().hold();
    }

    /** Replaces the offsets of all groups. */
    void setOffsets(Map<String, Long> byGroup, long nowMs) {
        offsets = new Offsets(Map.copyOf(byGroup), nowMs);
    }

    /** Returns whether a round of retention would now release local segments that the last one kept. */
    boolean canRelease(long nowMs) {
        long keptBytes = localBytes();
        return keptBytes > 0
                && local.bytesAfter(Math.max(partitionLog.logStartOffset(), finishedOffset(nowMs))) < keptBytes;
    }

    /** See {@code DiskSpaceMonitor.isNearHoldLimit}. */
    void setDiskFilling(boolean filling) {
        diskFilling = filling;
    }

    boolean isDiskFilling() {
        return diskFilling;
    }

    /** Returns the size of the local segments that the last round of retention kept. */
    long localBytes() {
        return local.bytesAfter(0);
    }

    /** Returns the size of the expired segments that a group has not finished, among those from {@code firstOffset} on. */
    long heldBytes(String group, long firstOffset) {
        return bytesAfter(Math.max(offsetOf(group), firstOffset));
    }

    /** Returns the size of the kept segments that have records at or after an offset. */
    long bytesAfter(long offset) {
        return local.bytesAfter(offset) + remote.bytesAfter(offset);
    }

    boolean hasOffset(String group) {
        return offsets.byGroup().containsKey(group);
    }

    Optional<Loss> loss() {
        return loss;
    }
}
