package io.millrace.partition.disk;

import io.millrace.common.Clock;
import io.millrace.common.TopicId;
import io.millrace.common.file.FreeSpace;
import io.millrace.common.text.Amounts;
import io.millrace.log.RetentionHold.OffsetRange;
import io.millrace.log.directory.KeptLogs;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.DeletionImage;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.disk.DiskSpacePolicy.Deleted;
import io.millrace.partition.disk.DiskSpacePolicy.Plan;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees disk space as {@link DiskSpacePolicy} decides. Nothing else gives up deleted topics or held segments for space.
 *
 * <p>Thread-safe because one round runs at a time. Invariant: a plan is made from a measurement that is later than the previous plan's
 * deletions.
 */
public final class DiskSpaceReclaimer {
    private static final Logger log = LoggerFactory.getLogger(DiskSpaceReclaimer.class);

    /** How often retention runs on a disk that is short of space: while its data grows or records are at stake, and otherwise. */
    private static final long RETENTION_MS = 1_000;

    private static final long IDLE_RETENTION_MS = 10_000;

    /** Holds learn which of their segments are finished about a second after retention has found them. */
    private static final long HOLD_DELAY_MS = 2_500;

    /** A deleted file keeps its space while a fetch reads it, and some file systems free it lazily. */
    private static final long SETTLE_MS = 10_000;

    /** A stalled partition owner must not keep the other disks waiting. */
    private static final long OWNER_TIMEOUT_MS = 10_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final int nodeId;
    private final Context context;
    private final DiskSpaceMonitor monitor;
    private final DiskMeter meter;
    private final LogManager logs;
    private final HostedPartitions partitions;
    private final ClusterView cluster;
    private final DeletedTopicPurger purger;
    private final BlockingPool worker;
    private final Clock clock;
    private final AtomicBoolean running = new AtomicBoolean();
    private final Map<List<Path>, History> histories = new ConcurrentHashMap<>();
    private final Map<KeptLogs.Entry, Long> keptBytes = new ConcurrentHashMap<>();

    /** What earlier rounds have seen of one disk. Only rounds write it. */
    private static final class History {
        private final WriteRate writes;
        private long shortSinceMs = NEVER;
        private long retentionMs;
        private volatile Freed freed = new Freed(0, 0, Long.MIN_VALUE);

        History(DiskUsage disk, long nowMs) {
            writes = new WriteRate(disk, nowMs);
            retentionMs = nowMs - IDLE_RETENTION_MS;
        }
    }

    /** Recent deletions. While the file system has not returned their space, the capacity is lower than before them. */
    private record Freed(long capacityBytes, long bytes, long untilMs) {
        long outstandingBytes(DiskUsage disk, long nowMs) {
            return nowMs < untilMs ? Math.max(0, Math.min(bytes, capacityBytes - disk.capacityBytes())) : 0;
        }
    }

    private record Assessment(DiskUsage disk, Plan<TopicRegistration, HostedPartition> plan) {}

    public DiskSpaceReclaimer(
            Vertx vertx,
            int nodeId,
            DiskSpaceMonitor monitor,
            LogManager logs,
            HostedPartitions partitions,
            ClusterView cluster,
            DeletedTopicPurger purger,
            BlockingPool worker,
            Clock clock) {
        this.context = vertx.getOrCreateContext();
        this.nodeId = nodeId;
        this.monitor = monitor;
        this.meter = monitor.meter();
        this.logs = logs;
        this.partitions = partitions;
        this.cluster = cluster;
        this.purger = purger;
        this.worker = worker;
        this.clock = clock;
    }

    /** Runs a round after each check of the monitor, and returns an action that stops that. */
    public Runnable start() {
        monitor.onChecked(this::round);
        return () -> monitor.onChecked(disks -> {});
    }

    private void round(List<DiskUsage> disks) {
        if (!running.compareAndSet(false, true)) {
            return;
        }
        Future<Void> done = Future.succeededFuture();
        for (DiskUsage disk : disks) {
            done = done.transform(previous -> reclaim(disk)
                    .onFailure(cause -> log.warn(
                            "Failed to free disk space in {}. Retrying: {}", disk.directories(), cause.toString())));
        }
        done.onComplete(ended -> running.set(false));
    }

    private Future<Void> reclaim(DiskUsage disk) {
        long nowMs = clock.monotonicMs();
        History history = historyOf(disk);
        history.writes.observe(disk, nowMs);
        DiskSpacePolicy policy = policyOf(disk, !logs.disposal().kept().isEmpty());
        boolean low = disk.usableBytes() < policy.lowBytes();
        disk.directories()
                .forEach(directory -> logs.backgroundBudget().disk(directory).setLowOnSpace(low));
        if (low) {
            logs.expediteDeletions(disk::contains);
        }
        if (disk.usableBytes() >= policy.purgeBytes()) {
            // A disk that hovers around the limit must not restart the delay of holds each time.
            if (nowMs - history.retentionMs > IDLE_RETENTION_MS) {
                history.shortSinceMs = NEVER;
            }
            return Future.succeededFuture();
        }
        history.shortSinceMs = Math.min(history.shortSinceMs, nowMs);
        return assess(disk).compose(first -> {
            boolean urgent = !first.plan().isEmpty() || history.writes.bytesPerSecond() > 0;
            if (nowMs - history.retentionMs < (urgent ? RETENTION_MS : IDLE_RETENTION_MS)) {
                return execute(first);
            }
            history.retentionMs = nowMs;
            Map<HostedPartition, Long> all = new HashMap<>();
            partitionsOn(disk).forEach(partition -> all.put(partition, 0L));
            return applyRetention(all).compose(applied -> assess(disk)).compose(this::execute);
        });
    }

    private Future<Assessment> assess(DiskUsage before) {
        return worker.run(() -> {
            deleteFiles(before);
            long pendingBytes = pendingBytes(
                    before); // First, so that space that is freed meanwhile counts twice rather than never.
            DiskUsage disk = meter.remeasure(before);
            List<Deleted<TopicRegistration>> deleted = deletedTopics(disk);
            Map<HostedPartition, List<OffsetRange>> held = new HashMap<>();
            if (historyOf(disk).shortSinceMs <= clock.monotonicMs() - HOLD_DELAY_MS) {
                partitionsOn(disk)
                        .forEach(partition ->
                                held.put(partition, partition.holds().yieldableSegments()));
            }
            return new Assessment(
                    disk, policyOf(disk, !deleted.isEmpty()).plan(availableBytes(disk, pendingBytes), deleted, held));
        });
    }

    private Future<Void> execute(Assessment assessment) {
        DiskUsage disk = assessment.disk();
        Plan<TopicRegistration, HostedPartition> plan = assessment.plan();
        if (plan.isEmpty()) {
            return Future.succeededFuture();
        }
        History history = historyOf(disk);
        long outstandingBytes = history.freed.outstandingBytes(disk, clock.monotonicMs());
        history.freed = new Freed(
                disk.capacityBytes() + outstandingBytes,
                plan.freedBytes() + outstandingBytes,
                clock.monotonicMs() + SETTLE_MS);
        String reason = disk.directories().get(0) + " has only " + Amounts.bytes(disk.usableBytes()) + " free";
        // Held segments wait for the next round, which knows whether the purge has succeeded.
        Future<?> freed = plan.purge().isEmpty()
                ? giveUp(plan.giveUpBefore(), reason)
                : purger.purge(plan.purge(), disk.usableBytes(), reason);
        return freed.compose(done -> worker.run(() -> {
            deleteFiles(disk);
            Freed all = history.freed;
            history.freed = new Freed(
                    all.capacityBytes(),
                    all.outstandingBytes(meter.remeasure(disk), clock.monotonicMs()),
                    all.untilMs());
            return null;
        }));
    }

    private Future<?> giveUp(Map<HostedPartition, Long> giveUpBefore, String reason) {
        log.warn(
                "Deleting expired segments that holds keep in {}, because {}",
                Amounts.count(giveUpBefore.size(), "partition"),
                reason);
        return applyRetention(giveUpBefore);
    }

    private Future<?> applyRetention(Map<HostedPartition, Long> giveUpBefore) {
        return Future.join(giveUpBefore.entrySet().stream()
                        .map(one -> one.getKey().maintenance().applyRetention(context, one.getValue()))
                        .toList())
                .timeout(OWNER_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private void deleteFiles(DiskUsage disk) {
        logs.expediteDeletions(disk::contains);
        logs.deleteExpiredFiles();
    }

    /** Returns whether a topic's logs on this broker would be purged at once if it were deleted now. Blocks on disk I/O. */
    boolean wouldPurge(TopicRegistration topic) throws IOException {
        for (DiskUsage disk : meter.disksOf(logs.directories())) {
            DiskSpacePolicy policy = policyOf(disk, true);
            if (disk.usableBytes() < policy.purgeBytes()
                    && partitions.ofTopic(topic.id()).stream()
                            .anyMatch(hosted -> disk.contains(hosted.log().directory()))) {
                List<Deleted<TopicRegistration>> deleted = new ArrayList<>(deletedTopics(disk));
                deleted.add(new Deleted<>(topic, 0));
                if (policy.plan(availableBytes(disk, pendingBytes(disk)), deleted, Map.of())
                        .purge()
                        .contains(topic)) {
                    return true;
                }
            }
        }
        return false;
    }

    private long availableBytes(DiskUsage disk, long pendingBytes) {
        return disk.usableBytes() + pendingBytes + historyOf(disk).freed.outstandingBytes(disk, clock.monotonicMs());
    }

    /** Returns the size of all that is about to be deleted anyway: the write-ahead logs, queued files, and the logs of purged topics. */
    private long pendingBytes(DiskUsage disk) throws IOException {
        long bytes = meter.walBytes(disk.directories());
        DeletionImage deletions = cluster.newestImage().deletions();
        for (KeptLogs.Entry kept : logs.disposal().kept().all()) {
            if (disk.contains(kept.directory())
                    && deletions.awaitsErasure(kept.log().partition().topicId(), nodeId)) {
                bytes += occupiedBy(kept);
            }
        }
        for (Path queued : logs.pendingDeletions()) {
            bytes += disk.contains(queued) ? FreeSpace.occupiedBytes(queued) : 0;
        }
        return bytes;
    }

    private List<Deleted<TopicRegistration>> deletedTopics(DiskUsage disk) throws IOException {
        List<KeptLogs.Entry> kept = logs.disposal().kept().all();
        keptBytes.keySet().retainAll(new HashSet<>(kept));
        Map<TopicId, Long> sizes = new HashMap<>();
        for (KeptLogs.Entry entry : kept) {
            if (disk.contains(entry.directory())) {
                sizes.merge(entry.log().partition().topicId(), occupiedBy(entry), Long::sum);
            }
        }
        return cluster.newestImage().deletions().restorable().values().stream()
                .filter(deleted ->
                        deleted.logsKept() && sizes.containsKey(deleted.topic().id()))
                .sorted(SoftDeletedTopic.OLDEST_FIRST)
                .map(deleted -> new Deleted<>(
                        deleted.topic(), sizes.getOrDefault(deleted.topic().id(), 0L)))
                .toList();
    }

    private long occupiedBy(KeptLogs.Entry kept) throws IOException {
        Long bytes = keptBytes.get(kept);
        if (bytes == null) {
            bytes = FreeSpace.occupiedBytes(kept.directory());
            keptBytes.put(kept, bytes);
        }
        return bytes;
    }

    private List<HostedPartition> partitionsOn(DiskUsage disk) {
        return partitions.all().stream()
                .filter(hosted -> hosted.log().sizeBytes() > 0
                        && disk.contains(hosted.log().directory()))
                .toList();
    }

    private DiskSpacePolicy policyOf(DiskUsage disk, boolean hasDeletedTopics) {
        return monitor.policyOf(disk, hasDeletedTopics ? historyOf(disk).writes.bytesPerSecond() : 0);
    }

    private History historyOf(DiskUsage disk) {
        return histories.computeIfAbsent(disk.directories(), first -> new History(disk, clock.monotonicMs()));
    }
}
