package io.millrace.monitoring;

import io.millrace.cluster.isrmap.IsrMapWriter;
import io.millrace.cluster.isrmap.ReplicaReport;
import io.millrace.metadata.ClusterImage;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Divides this broker's replicas into the shards of the ISR map, and describes the shards that have changed. A replica
 * stays in its shard, so creating or deleting one changes only that shard. Confined to one task at a time.
 *
 * <p>An unchanged replica costs a few reads of published state and no allocation. Log compaction and moves between log
 * directories publish nothing, so each sample also describes a twelfth of the shards unconditionally.
 */
public final class ReplicaSampler {
    static final int REPLICAS_PER_SHARD = 256;
    static final int SAMPLES_PER_REFRESH = 12;

    private final HostedPartitions partitions;
    private final List<Path> logDirs;
    private final IsrMapWriter writer;
    private final List<Shard> shards = new ArrayList<>();
    private long partitionsVersion = -1;
    private long imageVersion = -1;
    private long samples;
    private long lastSampleNanos;

    private static final class Shard {
        final List<SampledReplica> replicas = new ArrayList<>();
        final int[] replicasByLogDir;
        boolean resized;

        Shard(int logDirs) {
            this.replicasByLogDir = new int[logDirs];
        }
    }

    /** Creates a sampler for the given log directories, in the order of {@code log.dirs}. */
    public ReplicaSampler(HostedPartitions partitions, List<Path> logDirs, IsrMapWriter writer) {
        this.partitions = partitions;
        this.logDirs = List.copyOf(logDirs);
        this.writer = writer;
    }

    /** Stages the shards that have changed since the last sample. */
    public void sample(ClusterImage image, long nowNanos) {
        long version = partitions.version();
        if (version != partitionsVersion) {
            partitionsVersion = version;
            assignShards();
        }
        // The first sample has no interval to compute rates from.
        double perSecond = samples == 0 ? 0 : 1e9 / Math.max(1, nowNanos - lastSampleNanos);
        boolean isNewImage = image.version() != imageVersion;
        for (int index = 0; index < shards.size(); index++) {
            Shard shard = shards.get(index);
            boolean isDue = index % SAMPLES_PER_REFRESH == samples % SAMPLES_PER_REFRESH;
            if (isDue || shard.resized || hasChanged(shard, image, isNewImage)) {
                writer.stage(index, describe(shard, image, perSecond));
            }
        }
        imageVersion = image.version();
        lastSampleNanos = nowNanos;
        samples++;
    }

    /** Returns the number of replicas that the samples have found in a log directory. */
    public int replicasIn(int logDir) {
        return shards.stream().mapToInt(shard -> shard.replicasByLogDir[logDir]).sum();
    }

    private static boolean hasChanged(Shard shard, ClusterImage image, boolean isNewImage) {
        for (SampledReplica replica : shard.replicas) {
            if (replica.hasChanged() || (isNewImage && replica.hasChangedIn(image))) {
                return true;
            }
        }
        return false;
    }

    private List<ReplicaReport> describe(Shard shard, ClusterImage image, double perSecond) {
        List<ReplicaReport> reports = new ArrayList<>();
        Arrays.fill(shard.replicasByLogDir, 0);
        for (SampledReplica replica : shard.replicas) {
            int logDir = logDirs.indexOf(replica.hosted().log().directory().getParent());
            shard.replicasByLogDir[logDir]++;
            reports.add(replica.sample(image, logDir, perSecond));
        }
        shard.resized = false;
        return reports;
    }

    /** Drops the replicas that are no longer hosted, and puts new ones into the first shards with free space. */
    private void assignShards() {
        List<HostedPartition> hosted = partitions.all();
        Set<HostedPartition> unassigned = new HashSet<>(hosted);
        for (Shard shard : shards) {
            shard.resized |= shard.replicas.removeIf(replica -> !unassigned.remove(replica.hosted()));
        }
        int index = 0;
        for (HostedPartition partition : hosted) {
            if (unassigned.contains(partition)) {
                while (index < shards.size() && shards.get(index).replicas.size() == REPLICAS_PER_SHARD) {
                    index++;
                }
                if (index == shards.size()) {
                    shards.add(new Shard(logDirs.size()));
                }
                shards.get(index).replicas.add(new SampledReplica(partition));
                shards.get(index).resized = true;
            }
        }
    }
}
