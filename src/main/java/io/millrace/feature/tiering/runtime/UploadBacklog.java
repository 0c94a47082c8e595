package io.millrace.feature.tiering.runtime;

import io.millrace.common.config.TierSettings;
import io.millrace.log.PartitionLog;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.HostedPartition;
import java.util.OptionalLong;

/**
 * The part of a partition that is not yet uploaded to remote storage. Immutable.
 *
 * @param waitingSegments the number of closed segments that are not uploaded
 * @param waitingBytes the total size of those segments
 * @param dueInMs the time until the active segment is old enough to roll on the next write (it may roll earlier by
 *     size); 0 while closed segments are waiting, empty if no upload is pending
 */
public record UploadBacklog(int waitingSegments, long waitingBytes, OptionalLong dueInMs) {
    private static final UploadBacklog NONE = new UploadBacklog(0, 0, OptionalLong.empty());

    /** Computes the backlog as seen by the leader. May be called from any thread. */
    public static UploadBacklog of(HostedPartition hosted, long nowMs) {
        PartitionLog log = hosted.log();
        TierSettings tier = log.config().tier();
        long copiedEnd = hosted.remoteRange().map(RemoteLogRange::endOffset).orElse(0L);
        if (!tier.enabled() || tier.copyDisabled() || log.logEnd().offset() <= copiedEnd) {
            return NONE;
        }
        int segments = log.sealedSegmentsFrom(copiedEnd);
        long dueInMs = segments > 0 ? 0 : Math.max(0, log.rollDeadlineMs() - nowMs);
        return new UploadBacklog(segments, log.sealedBytesFrom(copiedEnd), OptionalLong.of(dueInMs));
    }
}
