package io.millrace.partition.disk;

import io.millrace.common.PartitionId;

import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.partition.disk.LowDiskSpaceRpc.Part;
import io.millrace.partition.disk.LowDiskSpaceRpc.Shortage;
import io.millrace.log.directory.LogManager;
import io.millrace.log.directory.LogManager.LogDirState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks free disk space every second, publishes it in the {@link LowDiskSpaceState}, and notifies the leaders of follower
 * replicas that are low on space. Checks run on a worker, one at a time; reports from other brokers are kept in a
 * concurrent map.
 */
public final class DiskSpaceMonitor implements MetricsSource {
    private static final Logger log = LoggerFactory.getLogger(DiskSpaceMonitor.class);

    private static final long INTERVAL_MS = 1_000;
    /** The free fraction at which a disk counts as nearly full. */
    private static final double NEARLY_FULL = 0.05;

    /** A broker's report expires after this time: it has free space again or is down. */
    private static final long BELIEVED_MS = 4_000;

    private final int nodeId;
    private final LongSupplier minFreeBytes;
    private final LowDiskSpaceState reserve = new LowDiskSpaceState();
    private final LogManager logs;
    private final HostedPartitions partitions;
    private final ClusterView cluster;
    private final BlockingPool workers;
    private final PeerCalls peers;
    private final Clock clock;
    private final Map<Integer, Heard> heard = new ConcurrentHashMap<>();
    private final AtomicBoolean looking = new AtomicBoolean();

    private volatile List<LogDirState> directories = List.of();

    private record Heard(Shortage shortage, long atMs) {}

    /**
     * Creates the monitor without starting it.
     *
     * @param minFreeBytes supplies the current minimum free space; 0 for none
     */
    public DiskSpaceMonitor(
            int nodeId,
            LongSupplier minFreeBytes,
            LogManager logs,
            HostedPartitions partitions,
            ClusterView cluster,
            BlockingPool workers,
            PeerCalls peers,
            Clock clock) {
        this.nodeId = nodeId;
        this.minFreeBytes = minFreeBytes;
        this.logs = logs;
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
            heard.put(shortage.nodeId(), new Heard(shortage, clock.monotonicMs()));
            return Future.succeededFuture(Outcome.done(true));
        });
        directories = logs.directories();
        look();
        long timer = vertx.setPeriodic(INTERVAL_MS, tick -> look());
        return () -> vertx.cancelTimer(timer);
    }

    /** Returns the results of the checks. */
    public LowDiskSpaceState reserve() {
        return reserve;
    }

    /**
     * Returns whether a partition's disk is nearly full or its producers are throttled for space, in which case nothing
     * optional is kept there.
     */
    public boolean isCramped(HostedPartition partition) {
        Path path = partition.log().directory().getParent();
        return directories.stream()
                .filter(directory -> directory.path().equals(path))
                .anyMatch(directory -> directory.usableBytes() < directory.totalBytes() * NEARLY_FULL
                        || DiskHeadroom.isLittle(directory.usableBytes(), minFreeBytes.getAsLong()));
    }

    private void look() {
        if (!looking.compareAndSet(false, true)) {
            return; // A disk is hung; keep the last result.
        }
        workers.run(this::lookAround)
                .onSuccess(shortages -> shortages.forEach((leader, parts) ->
                        peers.call(leader, LowDiskSpaceRpc.KIND, new Shortage(nodeId, parts), INTERVAL_MS)))
                .onFailure(failure -> log.debug("Failed to check free disk space", failure))
                .onComplete(ended -> looking.set(false));
    }

    /** Checks the disks and returns the reports to send, by leader. */
    private Map<Integer, List<Part>> lookAround() {
        directories = logs.directories();
        Map<Path, DiskHeadroom> here = new HashMap<>();
        long kept = minFreeBytes.getAsLong();
        for (LogDirState directory : directories) {
            if (directory.offlineReason().isEmpty() && DiskHeadroom.isLittle(directory.usableBytes(), kept)) {
                String place = "Log directory " + directory.path() + " on broker " + nodeId;
                here.put(directory.path(), new DiskHeadroom(place, directory.usableBytes(), kept));
            }
        }
        here.forEach((path, room) -> tellChange(path, Optional.of(room)));
        directories.stream()
                .map(LogDirState::path)
                .filter(path -> !here.containsKey(path))
                .forEach(path -> tellChange(path, Optional.empty()));
        reserve.show(here, heardNow());
        return here.isEmpty() ? Map.of() : shortagesByLeader(here);
    }

    private void tellChange(Path path, Optional<DiskHeadroom> now) {
        Optional<DiskHeadroom> before = reserve.of(path);
        if (!before.map(DiskHeadroom::refuses).equals(now.map(DiskHeadroom::refuses))) {
            now.ifPresentOrElse(
                    room -> log.warn("{}", room.describe()),
                    () -> log.info("Log directory {} has enough free space for producers again", path));
        }
    }

    private Map<PartitionId, DiskHeadroom> heardNow() {
        long nowMs = clock.monotonicMs();
        heard.values().removeIf(one -> nowMs - one.atMs() > BELIEVED_MS);
        Map<PartitionId, DiskHeadroom> least = new HashMap<>();
        for (Heard one : heard.values()) {
            for (Part part : one.shortage().parts()) {
                for (PartitionId copy : part.copies()) {
                    least.merge(copy, part.room(), (a, b) -> a.pauseMs() >= b.pauseMs() ? a : b);
                }
            }
        }
        return least;
    }

    private Map<Integer, List<Part>> shortagesByLeader(Map<Path, DiskHeadroom> here) {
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
        Map<Integer, List<Part>> parts = new HashMap<>();
        copies.forEach((leader, byDirectory) ->
                byDirectory.forEach((directory, places) -> parts.computeIfAbsent(leader, one -> new ArrayList<>())
                        .add(new Part(roomIn(here, directory), places))));
        return parts;
    }

    private static DiskHeadroom roomIn(Map<Path, DiskHeadroom> here, Path directory) {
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
                .sample(minFreeBytes.getAsLong());
        out.gauge(
                "millrace_disk_producers_slowed",
                "Whether producers are throttled (1) or rejected (2) because of low disk space");
        for (LogDirState directory : seen) {
            int state = reserve.of(directory.path())
                    .map(room -> room.refuses() ? 2 : 1)
                    .orElse(0);
            out.sample(state, "directory", directory.path().toString());
        }
        out.counter("millrace_disk_refused_appends_total", "Appends rejected because of low disk space")
                .sample(reserve.refusedAppends());
    }
}
