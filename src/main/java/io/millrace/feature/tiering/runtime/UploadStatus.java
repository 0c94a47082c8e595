package io.millrace.feature.tiering.runtime;

import io.millrace.common.Clock;
import io.millrace.common.TopicId;
import io.millrace.feature.tiering.s3.RequestRate;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import java.util.List;
import java.util.Optional;

/** Reports this broker's upload progress for a topic. Thread-safe because it only reads published state. */
public final class UploadStatus {
    private final HostedPartitions directory;
    private final RemoteStorageHealth health;
    private final StallTracker<HostedPartition> stallTracker;
    private final RequestRate requests;
    private final Clock clock;

    /**
     * The status of a partition that this broker leads. Immutable.
     *
     * @param firstOffset the log start offset, whether local or remote
     * @param diskStartOffset the local log start offset
     */
    public record PartitionStatus(
            int partition, long firstOffset, long diskStartOffset, long diskBytes, UploadBacklog next) {}

    /** The duration and cause of a remote storage outage. Immutable. */
    public record Outage(long seconds, String message) {}

    UploadStatus(
            HostedPartitions directory,
            RemoteStorageHealth health,
            StallTracker<HostedPartition> stallTracker,
            RequestRate requests,
            Clock clock) {
        this.requests = requests;
        this.directory = directory;
        this.health = health;
        this.stallTracker = stallTracker;
        this.clock = clock;
    }

    /** Returns this broker's request rate across all topics and backups. */
    public RequestRate requests() {
        return requests;
    }

    public List<PartitionStatus> of(TopicId topic) {
        return directory.ofTopic(topic).stream()
                .filter(hosted -> hosted.snapshot().clientError().isEmpty())
                .map(this::led)
                .toList();
    }

    private PartitionStatus led(HostedPartition hosted) {
        return new PartitionStatus(
                hosted.topicPartition().partition(),
                hosted.firstOffset(),
                hosted.log().logStartOffset(),
                hosted.log().sizeBytes(),
                UploadBacklog.of(hosted, clock.nowMs()));
    }

    /**
     * Returns the outage that affects the topic, or empty while remote storage is reachable and accepts the topic's
     * uploads.
     */
    public Optional<Outage> outage(TopicId topic) {
        return health.outage()
                .map(trouble -> new Outage(health.outageSeconds(), trouble.message()))
                .or(() -> stallTracker
                        .persistentStalls(hosted -> hosted.topicId().equals(topic))
                        .stream()
                        .findFirst()
                        .map(held -> new Outage((clock.monotonicMs() - held.sinceMs()) / 1_000, held.reason())));
    }
}
