package io.millrace.feature.holds;

import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.millrace.partition.hosting.ConfiguredPartitions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies each {@link GroupHold} with the state of its disk and, while it keeps segments on a leader, with the offsets of its
 * groups. It applies retention as soon as they release something. Confined to the context of its timer.
 */
final class HoldUpdater {
    private static final Logger log = LoggerFactory.getLogger(HoldUpdater.class);
    private static final long INTERVAL_MS = 1_000;

    /** Bounds the requests in flight, and the reads of share state that one request causes. */
    private static final int BATCH_PARTITIONS = 64;

    private final ConfiguredPartitions partitions;
    private final GroupProgress progress;
    private final DiskSpaceMonitor disks;
    private final Clock clock;
    private Future<?> reading = Future.succeededFuture();

    HoldUpdater(ConfiguredPartitions partitions, GroupProgress progress, DiskSpaceMonitor disks, Clock clock) {
        this.partitions = partitions;
        this.progress = progress;
        this.disks = disks;
        this.clock = clock;
    }

    /** Starts the periodic rounds, and returns an action that stops them. */
    Runnable start(Vertx vertx) {
        long timer = vertx.setPeriodic(INTERVAL_MS, tick -> {
            List<HostedPartition> all = partitions.all();
            all.forEach(this::releaseIfPossible); // Never waits for a coordinator.
            if (reading.isComplete()) {
                reading = readOffsets(all, vertx.getOrCreateContext())
                        .onFailure(
                                cause -> log.warn("Failed to read the offsets for retention holds. Retrying", cause));
            }
        });
        return () -> vertx.cancelTimer(timer);
    }

    private void releaseIfPossible(HostedPartition hosted) {
        GroupHold hold = GroupHold.of(hosted);
        hold.setDiskFilling(disks.isNearHoldLimit(hosted));
        if (hold.canRelease(clock.monotonicMs())) {
            hosted.maintenance().applyRetention();
        }
    }

    private Future<?> readOffsets(List<HostedPartition> all, Context context) {
        Map<List<String>, List<HostedPartition>> byGroups = all.stream()
                .filter(hosted -> hosted.snapshot().clientError().isEmpty()
                        && GroupHold.of(hosted).bytesAfter(hosted.firstOffset()) > 0)
                .collect(Collectors.groupingBy(
                        hosted -> GroupHold.of(hosted).settings().groups()));
        Future<?> done = Future.succeededFuture();
        for (Map.Entry<List<String>, List<HostedPartition>> entry : byGroups.entrySet()) {
            List<HostedPartition> waiting = entry.getValue();
            for (int from = 0; from < waiting.size(); from += BATCH_PARTITIONS) {
                List<HostedPartition> batch = waiting.subList(from, Math.min(waiting.size(), from + BATCH_PARTITIONS));
                // A task for each batch keeps the stack flat if the reads complete at once.
                done = done.compose(previous -> Future.<Void>future(next -> context.runOnContext(next::complete)))
                        .compose(next -> readBatch(entry.getKey(), batch));
            }
        }
        return done;
    }

    private Future<Void> readBatch(List<String> groups, List<HostedPartition> batch) {
        Set<PartitionId> ids = batch.stream().map(HoldUpdater::idOf).collect(Collectors.toSet());
        Map<String, Future<Map<PartitionId, Long>>> reads =
                groups.stream().collect(Collectors.toMap(group -> group, group -> progress.read(group, ids)));
        return Future.all(List.copyOf(reads.values())).map(done -> {
            for (HostedPartition hosted : batch) {
                Map<String, Long> offsets = new HashMap<>();
                reads.forEach((group, read) -> Optional.ofNullable(read.result().get(idOf(hosted)))
                        .ifPresent(offset -> offsets.put(group, offset)));
                GroupHold.of(hosted).setOffsets(offsets, clock.monotonicMs());
            }
            return null;
        });
    }

    private static PartitionId idOf(HostedPartition hosted) {
        return new PartitionId(hosted.topicId(), hosted.topicPartition().partition());
    }
}
