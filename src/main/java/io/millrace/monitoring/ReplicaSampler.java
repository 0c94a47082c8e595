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
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Divides this broker's replicas into the shards of the ISR map, and describes the shards that have changed. A replica
 * stays in its shard, so creating or deleting one changes only that shard. Confined to one task at a time.
 *
 * <p>Replicas mark their shard when they change, so a sample does not visit idle ones. What changes without a mark,
 * such as the start of the log in remote storage, is found by a refresh of each shard every five minutes.
 */
public final class ReplicaSampler {
    static final int REPLICAS_PER_SHARD = 256;
    static final int SAMPLES_PER_REFRESH = 60;

    private final HostedPartitions partitions;
    private final List<Path> logDirs;
    private final IsrMapWriter writer;
    private final List<Shard> shards = new ArrayList<>();
    private long partitionsVersion = -1;
    private long samples;
    private long lastSampleNanos;

    private static final class Shard {
        final List<SampledReplica> replicas = new ArrayList<>();
        final int[] replicasByLogDir;
        final AtomicBoolean changed = new AtomicBoolean();
        final Runnable markChanged = () -> {
            if (!changed.get()) {
                changed.set(true);
            }
        };
        boolean changedBefore;

        Shard(int logDirs) {
            this.replicasByLogDir = new int[logDirs];
        }

        /** A mark counts for two samples: rates must return to zero, and a mark can precede its change. */
        boolean takeChange() {
            boolean wasChanged = changedBefore;
            changedBefore = changed.getAndSet(false);
            return wasChanged || changedBefore;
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
        for (int index = 0; index < shards.size(); index++) {
            Shard shard = shards.get(index);
            boolean isDue = index % SAMPLES_PER_REFRESH == samples % SAMPLES_PER_REFRESH;
            if (shard.takeChange() || isDue) {
                writer.stage(index, describe(shard, image, perSecond));
            }
        }
        lastSampleNanos = nowNanos;
        samples++;
    }

    /** Returns the number of replicas that the samples have found in a log directory. */
    public int replicasIn(int logDir) {
        return shards.stream().mapToInt(shard -> shard.replicasByLogDir[logDir]).sum();
    }

    private List<ReplicaReport> describe(Shard shard, ClusterImage image, double perSecond) {
        List<ReplicaReport> reports = new ArrayList<>();
        Arrays.fill(shard.replicasByLogDir, 0);
        for (SampledReplica replica : shard.replicas) {
            int logDir = logDirs.indexOf(replica.hosted().log().directory().getParent());
            shard.replicasByLogDir[logDir]++;
            reports.add(replica.sample(image, logDir, perSecond));
        }
        return reports;
    }

    /** Drops the replicas that are no longer hosted, and puts new ones into the first shards with free space. */
    private void assignShards() {
        List<HostedPartition> hosted = partitions.all();
        Set<HostedPartition> unassigned = new HashSet<>(hosted);
        for (Shard shard : shards) {
            if (shard.replicas.removeIf(replica -> !unassigned.remove(replica.hosted()))) {
                shard.markChanged.run();
            }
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
                Shard shard = shards.get(index);
                shard.replicas.add(new SampledReplica(partition));
                partition.onChange(shard.markChanged);
                shard.markChanged.run();
            }
        }
    }
}
