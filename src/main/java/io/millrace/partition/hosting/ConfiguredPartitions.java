package io.millrace.partition.hosting;

import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import java.util.List;
import java.util.function.Predicate;

/**
 * The hosted partitions whose topic config meets a condition. It searches again only after a change, so that a periodic task
 * costs nothing on a broker that has no such partitions. Thread-safe because each search is published whole.
 */
public final class ConfiguredPartitions {
    private final ClusterView cluster;
    private final HostedPartitions partitions;
    private final Predicate<TopicConfig> condition;
    private volatile Search lastSearch = new Search(-1, -1, List.of());

    private record Search(long imageVersion, long partitionsVersion, List<HostedPartition> found) {}

    public ConfiguredPartitions(ClusterView cluster, HostedPartitions partitions, Predicate<TopicConfig> condition) {
        this.cluster = cluster;
        this.partitions = partitions;
        this.condition = condition;
    }

    /** The partitions have applied an image's configs before it is published. */
    public List<HostedPartition> all() {
        long imageVersion = cluster.image().version();
        long partitionsVersion = partitions.version();
        Search search = lastSearch;
        if (imageVersion != search.imageVersion() || partitionsVersion != search.partitionsVersion()) {
            search = new Search(
                    imageVersion,
                    partitionsVersion,
                    partitions.all().stream()
                            .filter(hosted -> condition.test(hosted.log().config()))
                            .toList());
            lastSearch = search;
        }
        return search.found();
    }
}
