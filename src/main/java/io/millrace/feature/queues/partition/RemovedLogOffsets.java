package io.millrace.feature.queues.partition;

import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.RemovedOffsets;
import io.millrace.log.PartitionLog;
import io.millrace.metadata.ClusterImage;
import io.millrace.partition.HostedPartition;
import java.util.Optional;

/**
 * Asks the leader's log about removed offsets. The gaps that compaction had left before a group started held no jobs of that group.
 * A later compaction or another load makes them indistinguishable from lost jobs, so all gaps count from then on. Immutable.
 */
final class RemovedLogOffsets implements RemovedOffsets {
    private final ShareServices services;
    private final PartitionId id;

    /** The log's count of swaps when the group started, or -1 if that was before this load. */
    private final long swapsAtStart;

    RemovedLogOffsets(ShareServices services, PartitionId id, boolean startsNow) {
        this.services = services;
        this.id = id;
        this.swapsAtStart = startsNow ? log().map(log -> log.swap().swapCount()).orElse(0L) : -1;
    }

    private Optional<PartitionLog> log() {
        ClusterImage image = services.cluster().image();
        return image.topic(id.topicId())
                .flatMap(topic -> services.hosted().find(image.logIdOf(topic), id.partition()))
                .map(HostedPartition::log);
    }

    @Override
    public long jobCount(long first, long last) {
        long skipped = log().map(log -> log.producers().skippedOffsets().count(first, last))
                .orElse(0L);
        return last - first + 1 - skipped;
    }

    /** The gaps of a view are the records that its filter leaves out. */
    @Override
    public boolean areGapsJobs() {
        return !services.cluster().image().views().byId().containsKey(id.topicId())
                && log().filter(log ->
                                log.config().cleanupCompact() || log.swap().firstDirtyOffset() > 0)
                        .filter(log -> log.swap().swapCount() != swapsAtStart)
                        .isPresent();
    }
}
