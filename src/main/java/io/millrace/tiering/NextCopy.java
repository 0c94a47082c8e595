package io.millrace.tiering;

import io.millrace.cluster.TierMark;
import io.millrace.config.TierSettings;
import io.millrace.partition.HostedPartition;
import io.millrace.storage.PartitionLog;
import java.util.OptionalLong;

/**
 * What of a partition is still to go to the object store. Immutable.
 *
 * @param waitingSegments that are full and not copied
 * @param waitingBytes of those
 * @param dueInMs until the next segment is full by its age, and ends with the next write, as it may before by its size; 0 while full ones wait, empty where nothing does
 */
public record NextCopy(int waitingSegments, long waitingBytes, OptionalLong dueInMs) {
    private static final NextCopy NONE = new NextCopy(0, 0, OptionalLong.empty());

    /** As its leader sees it. Any thread. */
    public static NextCopy of(HostedPartition hosted, long nowMs) {
        PartitionLog log = hosted.log();
        TierSettings tier = log.config().tier();
        long copiedEnd = hosted.tier().map(TierMark::endOffset).orElse(0L);
        if (!tier.enabled() || tier.copyDisabled() || log.logEnd().offset() <= copiedEnd) {
            return NONE;
        }
        int segments = log.fullSegmentsFrom(copiedEnd);
        long dueInMs = segments > 0 ? 0 : Math.max(0, log.activeUntilMs() - nowMs);
        return new NextCopy(segments, log.fullBytesFrom(copiedEnd), OptionalLong.of(dueInMs));
    }
}
