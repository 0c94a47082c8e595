package io.millrace.feature.tiering.runtime;

import io.millrace.common.config.TierSettings;
import io.millrace.log.PartitionLog;
import io.millrace.log.RetentionHold.OffsetRange;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.retention.PartitionHold;
import java.util.List;
import java.util.Optional;

/**
 * Retains a partition's local segments until this broker has freshly verified that they exist in tiered storage. The
 * metadata proves only that an upload once succeeded, to the bucket that the leader used at the time.
 *
 * <p>Thread-safe because each offset has a single writer: the partition's owner sets what it wants to delete, and the
 * verifier sets what it has found.
 */
public final class TieredRetentionHold implements PartitionHold {
    private final PartitionLog log;
    private volatile long requestedEnd;
    private volatile long verifiedEnd;

    public TieredRetentionHold(PartitionLog log) {
        this.log = log;
    }

    public static TieredRetentionHold of(HostedPartition hosted) {
        return hosted.holds().get(TieredRetentionHold.class);
    }

    @Override
    public String configKey() {
        return TierSettings.ENABLE_KEY;
    }

    /** If uploads are disabled, local retention ignores tiering, but only once the older remote data is gone. */
    @Override
    public long copiedEndOffset(Optional<RemoteLogRange> remote) {
        boolean nothingOlder = remote.isEmpty() || remote.get().isEmpty();
        return log.config().tier().copyDisabled() && nothingOlder
                ? Long.MAX_VALUE
                : remote.filter(range -> !range.isTieringDisabled())
                        .map(RemoteLogRange::endOffset)
                        .orElse(0L);
    }

    /** Releases the verified segments, and requests verification of the others. */
    @Override
    public int deletableCount(List<OffsetRange> expired, Optional<RemoteLogRange> remote, long nowMs) {
        if (remote.isEmpty() || remote.get().isEmpty() || !log.config().tier().enabled()) {
            return expired.size();
        }
        requestedEnd = expired.isEmpty() ? 0 : expired.get(expired.size() - 1).endOffset();
        long safeEnd = Math.max(verifiedEnd, remote.get().startOffset());
        return (int) expired.stream()
                .takeWhile(segment -> segment.endOffset() <= safeEnd)
                .count();
    }

    /** Returns the end offset of the segments that can be deleted once their uploads are verified. */
    public long requestedEnd() {
        return requestedEnd;
    }

    /** Returns the end offset of the verified uploads. */
    public long verifiedEnd() {
        return verifiedEnd;
    }

    void markVerified(long endOffset) {
        verifiedEnd = endOffset;
    }
}
