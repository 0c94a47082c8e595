package io.millrace.tiering;

import io.millrace.common.Clock;
import io.millrace.common.TopicId;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.PartitionDirectory;
import io.millrace.store.s3.RequestRate;
import java.util.List;
import java.util.Optional;

/** How far this node is with the copies of a topic. Thread-safe because it reads what others publish. */
public final class StoreStanding {
    private final PartitionDirectory directory;
    private final StoreHealth health;
    private final Holdups<HostedPartition> holdups;
    private final RequestRate requests;
    private final Clock clock;

    /**
     * A partition that is led here. Immutable.
     *
     * @param firstOffset wherever it is
     * @param diskStartOffset first offset on the disk
     */
    public record Led(int partition, long firstOffset, long diskStartOffset, long diskBytes, NextCopy next) {}

    /** For how long the store cannot be used, and why. Immutable. */
    public record Away(long seconds, String sentence) {}

    StoreStanding(
            PartitionDirectory directory,
            StoreHealth health,
            Holdups<HostedPartition> holdups,
            RequestRate requests,
            Clock clock) {
        this.requests = requests;
        this.directory = directory;
        this.health = health;
        this.holdups = holdups;
        this.clock = clock;
    }

    /** The requests of this node for all topics and backups. */
    public RequestRate requests() {
        return requests;
    }

    public List<Led> of(TopicId topic) {
        return directory.ofTopic(topic).stream()
                .filter(hosted -> hosted.snapshot().closed().isEmpty())
                .map(this::led)
                .toList();
    }

    private Led led(HostedPartition hosted) {
        return new Led(
                hosted.topicPartition().partition(),
                hosted.firstOffset(),
                hosted.log().logStartOffset(),
                hosted.log().sizeBytes(),
                NextCopy.of(hosted, clock.nowMs()));
    }

    /** Empty while the store answers this node, and takes what it sends of a topic. */
    public Optional<Away> away(TopicId topic) {
        return health.trouble()
                .map(trouble -> new Away(health.awaySeconds(), trouble.sentence()))
                .or(() -> holdups.lasting(hosted -> hosted.topicId().equals(topic)).stream()
                        .findFirst()
                        .map(held -> new Away((clock.monotonicMs() - held.sinceMs()) / 1_000, held.why())));
    }
}
