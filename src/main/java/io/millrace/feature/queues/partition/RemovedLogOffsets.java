package io.millrace.feature.queues.partition;

import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.RemovedOffsets;
import io.millrace.log.PartitionLog;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ViewRegistration;
import io.millrace.partition.HostedPartition;
import java.util.Optional;

/** Asks the leader's log about removed offsets. Immutable. */
record RemovedLogOffsets(ShareServices services, PartitionId id) implements RemovedOffsets {
    private Optional<PartitionLog> log() {
        ClusterImage image = services.cluster().image();
        return image.topic(id.topicId())
                .flatMap(topic -> services.hosted().find(image.logIdOf(topic), id.partition()))
                .map(HostedPartition::log);
    }

    /** A filter may have left out any record. */
    @Override
    public long minJobCount(long first, long last) {
        long size = last - first + 1;
        return view().filter(view -> !view.filter().isEmpty() && !view.emitsTombstones())
                        .isPresent()
                ? 0
                : log().map(log -> size - log.producers().skippedOffsets().maxCount(first, last))
                        .orElse(0L);
    }

    @Override
    public long maxJobCount(long first, long last) {
        long skipped = log().map(log -> log.producers().skippedOffsets().countListed(first, last))
                .orElse(0L);
        return last - first + 1 - skipped;
    }

    /** The gaps of a view are the records that its filter leaves out. */
    @Override
    public boolean areGapsJobs() {
        return view().isEmpty()
                && log().filter(log ->
                                log.config().cleanupCompact() || log.swap().compactedBelow() > 0)
                        .isPresent();
    }

    @Override
    public long compactedBelow() {
        return log().map(log -> log.swap().compactedBelow()).orElse(0L);
    }

    private Optional<ViewRegistration> view() {
        return Optional.ofNullable(services.cluster().image().views().byId().get(id.topicId()));
    }
}
