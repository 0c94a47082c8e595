package io.millrace.partition.disk;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FreeSpace;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.log.directory.LogManager;
import io.millrace.log.directory.LogManager.LogDirState;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.disk.LowDiskSpaceRpc.LogDirReport;
import io.millrace.partition.disk.LowDiskSpaceRpc.LowSpaceReport;
import io.millrace.partition.disk.LowDiskSpaceState.Allowance;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks free disk space, publishes it in the {@link LowDiskSpaceState} and to the {@link DiskSpaceReclaimer}, and notifies the leaders
 * of follower replicas that are low on space. Checks run on a worker, one at a time; reports from other brokers are kept in a
 * concurrent map.
 */
public final class DiskSpaceMonitor implements MetricsSource {
    private static final Logger log = LoggerFactory.getLogger(DiskSpaceMonitor.class);

    private static final long INTERVAL_MS = 1_000;

    /** The interval while a disk has less than {@link #TIGHT_BYTES} above its minimum, which producers could use up within a second. */
    private static final long TIGHT_INTERVAL_MS = 250;

    private static final long TIGHT_BYTES = 4L << 30;

    /** Holds warn at this multiple of the free space at which they yield. */
    private static final int HOLD_WARNING_FACTOR = 4;

    /** A broker's report expires after this time: it has free space again or is down. */
    private static final long REPORT_TTL_MS = 4_000;

    private final int nodeId;
    private final Supplier<OptionalLong> minFreeBytes;
    private final DiskMeter meter;
    private final LowDiskSpaceState lowSpaceState = new LowDiskSpaceState();
    private final LogManager logs;
    private final HostedPartitions partitions;
    private final ClusterView cluster;
    private final BlockingPool workers;
    private final PeerCalls peers;
    private final Clock clock;
    private final Map<Integer, PeerReport> peerReports = new ConcurrentHashMap<>();
    private final AtomicBoolean checking = new AtomicBoolean();

    private volatile List<LogDirState> directories = List.of();
    private volatile List<DiskUsage> disks = List.of();
    private volatile Consumer<List<DiskUsage>> listener = checked -> {};
    private volatile Map<Path, DiskHeadroom> logged = Map.of();
    private volatile long checkedMs;

    private record PeerReport(LowSpaceReport shortage, long atMs) {}

    /**
     * Creates the monitor without starting it.
     *
     * @param minFreeBytes supplies {@code disk.min.free.bytes}, if it is set
     */
    public DiskSpaceMonitor(
            int nodeId,
            Supplier<OptionalLong> minFreeBytes,
            LogManager logs,
            HostedPartitions partitions,
            ClusterView cluster,
            BlockingPool workers,
            PeerCalls peers,
            Clock clock) {
        this.nodeId = nodeId;
        this.minFreeBytes = minFreeBytes;
        this.logs = logs;
        this.meter = new DiskMeter(logs, clock);
        this.partitions = partitions;
        this.cluster = cluster;
        this.workers = workers;
        this.peers = peers;
        this.clock = clock;
    }

    /**
     * Starts the periodic checks.
     *
     * @return an action that stops them
     */
    public Runnable start(Vertx vertx) {
        peers.serve(LowDiskSpaceRpc.KIND, shortage -> {
            peerReports.put(shortage.nodeId(), new PeerReport(shortage, clock.monotonicMs()));
            return Future.succeededFuture(Outcome.done(true));
        });
        directories = logs.directories();
        check();
        long timer = vertx.setPeriodic(TIGHT_INTERVAL_MS, tick -> {
            if (clock.monotonicMs() - checkedMs > INTERVAL_MS - TIGHT_INTERVAL_MS || isAnyTight()) {
                check();
            }
        });
        return () -> vertx.cancelTimer(timer);
    }

    /** Returns the results of the checks. */
    public LowDiskSpaceState lowSpaceState() {
        return lowSpaceState;
    }

    /** Returns whether a partition's disk is approaching the limit at which holds yield. */
    public boolean isNearHoldLimit(HostedPartition partition) {
        return disks.stream()
                .filter(disk -> disk.contains(partition.log().directory()))
                .anyMatch(disk -> disk.usableBytes() / HOLD_WARNING_FACTOR
                        < policyOf(disk, 0).holdBytes());
    }

    /** Returns the free space below which each disk is low on space, by the total size of the disk. */
    public Map<Long, Long> lowBytesByDiskSize() {
        return disks.stream()
                .collect(Collectors.toMap(
                        DiskUsage::totalBytes, disk -> policyOf(disk, 0).lowBytes(), Math::max));
    }

    /** Returns the free space at which no broker with this config is low on space, however much of the disk it uses. */
    public static FreeSpace.Reserve reserveOf(BrokerConfig config) {
        return totalBytes -> DiskSpacePolicy.of(
                        new DiskUsage(List.of(), totalBytes, totalBytes, 0), config.diskMinFreeBytes(), 0)
                .lowBytes();
    }

    /** Sets the only listener, which runs after each check. */
    void onChecked(Consumer<List<DiskUsage>> listener) {
        this.listener = listener;
    }

    DiskMeter meter() {
        return meter;
    }

    DiskSpacePolicy policyOf(DiskUsage disk, long writtenBytesPerSecond) {
        return DiskSpacePolicy.of(disk, minFreeBytes.get(), writtenBytesPerSecond);
    }

    /** Returns the space that producers may still use on all disks, as of the last check. */
    long writableBytes() {
        return disks.stream()
                .mapToLong(disk ->
                        Math.max(0, disk.usableBytes() - policyOf(disk, 0).minFreeBytes()))
                .sum();
    }

    private boolean isAnyTight() {
        return disks.stream().anyMatch(this::isTight);
    }

    private boolean isTight(DiskUsage disk) {
        return disk.usableBytes() - TIGHT_BYTES < policyOf(disk, 0).minFreeBytes();
    }

    private void check() {
        if (!checking.compareAndSet(false, true)) {
            return; // A disk is hung; keep the last result.
        }
        checkedMs = clock.monotonicMs();
        workers.run(this::checkDisks)
                .onSuccess(shortages -> listener.accept(disks))
                .onSuccess(shortages -> shortages.forEach((leader, parts) ->
                        peers.call(leader, LowDiskSpaceRpc.KIND, new LowSpaceReport(nodeId, parts), INTERVAL_MS)))
                .onFailure(failure -> log.debug("Failed to check free disk space", failure))
                .onComplete(ended -> checking.set(false));
    }

    /** Checks the disks and returns the reports to send, by leader. */
    private Map<Integer, List<LogDirReport>> checkDisks() {
        directories = logs.directories();
        disks = meter.disksOf(directories);
        Map<Path, Allowance> allowances = new HashMap<>();
        for (DiskUsage disk : disks) {
            long minimum = policyOf(disk, 0).minFreeBytes();
            if (minimum > 0 && (isTight(disk) || DiskHeadroom.isLow(disk.usableBytes(), minimum))) {
                AtomicLong usableBytes = new AtomicLong(disk.usableBytes());
                disk.directories()
                        .forEach(path -> allowances.put(
                                path,
                                new Allowance("Log directory " + path + " on broker " + nodeId, usableBytes, minimum)));
            }
        }
        Map<Path, DiskHeadroom> here = new HashMap<>();
        allowances.forEach((path, allowance) -> allowance.ifLow().ifPresent(low -> here.put(path, low)));
        directories.forEach(directory -> logChange(directory.path(), Optional.ofNullable(here.get(directory.path()))));
        logged = here;
        lowSpaceState.publish(allowances, followerHeadroom());
        return here.isEmpty() ? Map.of() : reportsByLeader(here);
    }

    private void logChange(Path path, Optional<DiskHeadroom> now) {
        Optional<DiskHeadroom> before = Optional.ofNullable(logged.get(path));
        if (!before.map(DiskHeadroom::rejectsWrites).equals(now.map(DiskHeadroom::rejectsWrites))) {
            now.ifPresentOrElse(
                    room -> log.warn("{}", room.describe()),
                    () -> log.info("Log directory {} has enough free space for producers again", path));
        }
    }

    private Map<PartitionId, DiskHeadroom> followerHeadroom() {
        long nowMs = clock.monotonicMs();
        peerReports.values().removeIf(one -> nowMs - one.atMs() > REPORT_TTL_MS);
        Map<PartitionId, DiskHeadroom> least = new HashMap<>();
        for (PeerReport one : peerReports.values()) {
            for (LogDirReport part : one.shortage().logDirs()) {
                for (PartitionId copy : part.replicas()) {
                    least.merge(copy, part.headroom(), (a, b) -> a.throttleTimeMs() >= b.throttleTimeMs() ? a : b);
                }
            }
        }
        return least;
    }

    private Map<Integer, List<LogDirReport>> reportsByLeader(Map<Path, DiskHeadroom> here) {
        ClusterImage image = cluster.image();
        Map<Integer, Map<Path, List<PartitionId>>> copies = new HashMap<>();
        for (HostedPartition partition : partitions.all()) {
            Path directory = partition.log().directory().getParent();
            if (here.containsKey(directory)
                    && !InternalTopics.contains(partition.topicPartition().topic())) {
                leaderOf(partition, image)
                        .ifPresent(leader -> copies.computeIfAbsent(leader, one -> new HashMap<>())
                                .computeIfAbsent(directory, one -> new ArrayList<>())
                                .add(new PartitionId(
                                        partition.topicId(),
                                        partition.topicPartition().partition())));
            }
        }
        Map<Integer, List<LogDirReport>> parts = new HashMap<>();
        copies.forEach((leader, byDirectory) ->
                byDirectory.forEach((directory, places) -> parts.computeIfAbsent(leader, one -> new ArrayList<>())
                        .add(new LogDirReport(headroomOf(here, directory), places))));
        return parts;
    }

    private static DiskHeadroom headroomOf(Map<Path, DiskHeadroom> here, Path directory) {
        return Optional.ofNullable(here.get(directory)).orElseThrow();
    }

    /** Returns the leader if this broker is an in-sync follower. An out-of-sync replica must not throttle producers. */
    private Optional<Integer> leaderOf(HostedPartition partition, ClusterImage image) {
        return image.topic(partition.topicId())
                .map(topic -> topic.partitions().get(partition.topicPartition().partition()))
                .filter(one ->
                        one.hasLeader() && one.leader() != nodeId && one.isr().contains(nodeId))
                .map(PartitionRegistration::leader);
    }

    @Override
    public void addTo(Exposition out) {
        List<LogDirState> seen = directories;
        out.gauge("millrace_disk_usable_bytes", "Free space on the disk of a log directory, in bytes");
        for (LogDirState directory : seen) {
            if (directory.offlineReason().isEmpty()) {
                out.sample(
                        directory.usableBytes(), "directory", directory.path().toString());
            }
        }
        out.gauge("millrace_disk_min_free_bytes", "Disk space that producers cannot use (disk.min.free.bytes)")
                .sample(disks.stream()
                        .mapToLong(disk -> policyOf(disk, 0).minFreeBytes())
                        .max()
                        .orElse(0));
        out.gauge(
                "millrace_disk_producers_slowed",
                "Whether producers are throttled (1) or rejected (2) because of low disk space");
        for (LogDirState directory : seen) {
            int state = lowSpaceState
                    .of(directory.path())
                    .map(room -> room.rejectsWrites() ? 2 : 1)
                    .orElse(0);
            out.sample(state, "directory", directory.path().toString());
        }
        out.counter("millrace_disk_refused_appends_total", "Appends rejected because of low disk space")
                .sample(lowSpaceState.rejectedAppends());
    }
}
