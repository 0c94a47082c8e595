package io.millrace.feature.backup.source;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.backup.source.BackupMessages.Part;
import io.millrace.feature.backup.source.BackupMessages.Range;
import io.millrace.feature.backup.source.BackupMessages.Step;
import io.millrace.http.ApiReply;
import io.millrace.http.server.BorrowedBody;
import io.millrace.metadata.controller.Decision;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes this broker's part of each backup, and serves its files to the coordinator. Apart from the barriers, the state is confined to one lane. */
final class LocalSnapshots {
    static final long MAX_IDLE_MS = 600_000;

    /** A further snapshot replaces the one that has been idle longest, so killed commands never block a backup. */
    static final int MAX_SNAPSHOTS = 4;

    private static final Logger log = LoggerFactory.getLogger(LocalSnapshots.class);
    private static final long CHECK_INTERVAL_MS = 1_000;
    private static final long MAX_COMMIT_WAIT_MS = 5_000;
    private static final long COMMIT_POLL_MS = 10;

    private final FeatureContext context;
    private final BrokerContext broker;
    private final DiskSpaceMonitor disks;
    private final BlockingPool lane;
    private final Path primary;
    private final long timerId;
    private final ReadBuffers buffers = new ReadBuffers();

    /** Bounded by the controller's queue, because each has a command. */
    private final Map<String, Barrier> barriers = new ConcurrentHashMap<>();

    /** By ID, the least recently used first. */
    private final Map<String, SnapshotCapture> captures = new LinkedHashMap<>(MAX_SNAPSHOTS, 1, true);

    /** A segment's name does not identify its bytes, because compaction and truncation reuse it. */
    private final Map<Object, String> segmentIds = new WeakHashMap<>();

    /** Whether there are snapshots and no check of them is queued. */
    private volatile boolean checkDue;

    /** Work on a capture, in the lane. */
    interface Task<T> {
        Outcome<T> run(SnapshotCapture capture) throws IOException;
    }

    LocalSnapshots(FeatureContext context, DiskSpaceMonitor disks) {
        this.context = context;
        this.broker = context.broker();
        this.disks = disks;
        this.lane = broker.scheduler().lane("Backup", 1);
        this.primary = broker.config().primaryLogDir().toAbsolutePath().normalize();
        this.timerId = broker.vertx().setPeriodic(CHECK_INTERVAL_MS, tick -> scheduleCheck());
    }

    Path primary() {
        return primary;
    }

    Future<?> serve(PeerCalls peers) {
        return Future.all(
                peers.serve(BackupMessages.STEP, this::step),
                peers.serve(BackupMessages.LIST, id -> list(id, broker.clock().monotonicMs() + MAX_COMMIT_WAIT_MS)),
                peers.serve(BackupMessages.READ, range -> with(range.id(), capture -> read(capture, range))),
                peers.serve(BackupMessages.CHECKSUM, range -> with(range.id(), capture -> checksum(capture, range))));
    }

    private Future<Outcome<Boolean>> step(Step step) {
        Barrier barrier = barriers.get(step.id());
        Future<Outcome<Boolean>> missed = Future.succeededFuture(Barrier.missed(broker.nodeId()));
        return switch (step.phase()) {
            case HOLD -> hold(step);
            case PAUSE -> barrier == null ? missed : barrier.pause();
            case RESUME -> barrier == null ? missed : barrier.resume();
            case KEEP -> with(step.id(), capture -> Outcome.done(true));
            case END -> {
                if (barrier != null) {
                    barrier.end(missed.result());
                }
                yield lane.run(() -> Outcome.done(remove(step.id())));
            }
        };
    }

    /** Does not use the command's reply, which is dropped if another command of its batch cannot be committed. */
    private Future<Outcome<Boolean>> hold(Step step) {
        Barrier barrier = new Barrier();
        barriers.put(step.id(), barrier);
        context.controller()
                .submit(state -> new Decision<>(List.of(), capture(step, barrier)))
                .onComplete(done -> {
                    barriers.remove(step.id());
                    if (!barrier.held().isComplete() || done.failed()) {
                        barrier.end(Barrier.missed(broker.nodeId()));
                    }
                });
        return barrier.held();
    }

    private boolean capture(Step step, Barrier barrier) {
        if (barrier.held()
                .isComplete()) { // It has ended, or a conflict makes the controller evaluate its commands again.
            return false;
        }
        if (!barrier.hold()) {
            barrier.end(Barrier.missed(broker.nodeId()));
            return false;
        }
        SnapshotCapture capture = new SnapshotCapture(broker);
        Outcome<Boolean> outcome = capture.run(context.partitions(), step.corrupt(), barrier);
        if (outcome instanceof Outcome.Refused) {
            barrier.end(outcome);
            return false;
        }
        lane.run(() -> add(step.id(), capture)).onComplete(added -> barrier.end(outcome), stopping -> {
            capture.snapshot().close();
            barrier.end(Barrier.missed(broker.nodeId()));
        });
        return true;
    }

    private boolean add(String id, SnapshotCapture capture) {
        if (captures.size() == MAX_SNAPSHOTS) {
            remove(captures.keySet().iterator().next());
        }
        capture.snapshot().onUsed(broker.clock().monotonicMs());
        captures.put(id, capture);
        checkDue = true;
        return true;
    }

    private boolean remove(String id) {
        SnapshotCapture capture = captures.remove(id);
        if (capture != null) {
            capture.snapshot().close();
        }
        return capture != null;
    }

    <T> Future<T> inLane(Callable<T> task) {
        return lane.run(task);
    }

    /** Returns a backup that this broker coordinates, and counts that as a use. */
    Future<Optional<RunningBackup>> coordinated(String id) {
        return with(id, capture -> Outcome.done(capture.snapshot().coordinated()))
                .map(found -> found.fold(backup -> backup, gone -> Optional.empty()));
    }

    Future<List<RunningBackup>> coordinated() {
        return lane.run(() -> captures.values().stream()
                .flatMap(capture -> capture.snapshot().coordinated().stream())
                .toList());
    }

    <T> Future<Outcome<T>> with(String id, Task<T> task) {
        return lane.run(() -> {
            SnapshotCapture capture = captures.get(id);
            if (capture == null) {
                return Outcome.refused(
                        Reason.NODE_NOT_AVAILABLE,
                        "Broker " + broker.nodeId() + " has restarted, or has ended its part of the backup.");
            }
            capture.snapshot().onUsed(broker.clock().monotonicMs());
            try {
                return task.run(capture);
            } catch (IOException failed) {
                return Snapshot.readError("the files of broker " + broker.nodeId(), failed);
            }
        });
    }

    private Future<Outcome<Part>> list(String id, long deadlineMs) {
        return with(
                        id,
                        capture -> Outcome.done(
                                capture.awaitsCommit() && broker.clock().monotonicMs() < deadlineMs))
                .compose(waits -> waits.fold(result -> result, error -> false)
                        ? broker.vertx()
                                .timer(COMMIT_POLL_MS, TimeUnit.MILLISECONDS)
                                .compose(later -> list(id, deadlineMs))
                        : with(id, capture -> capture.finish(primary).map(finished -> partOf(capture))));
    }

    private Part partOf(SnapshotCapture capture) {
        return new Part(
                capture.logs(),
                capture.kept(),
                filesOf(capture.snapshot()),
                disks.lowBytesByDiskSize().entrySet().stream()
                        .map(disk -> new SnapshotListing.Disk(disk.getKey(), disk.getValue()))
                        .toList(),
                !broker.resources().logs().setAsideLogs().isEmpty());
    }

    /** Call in the lane. */
    List<BackupMessages.File> filesOf(Snapshot snapshot) {
        return snapshot.entries().stream()
                .map(entry -> new BackupMessages.File(entry.name(), entry.file().sizeBytes(), versionOf(entry.file())))
                .toList();
    }

    private String versionOf(SnapshotFile file) {
        return switch (file) {
            case SnapshotFile.Segment part ->
                segmentIds.computeIfAbsent(part.segment().identity(), first -> newId()) + "."
                        + part.segment().truncations();
            case SnapshotFile.Stored stored -> stored.version();
            case SnapshotFile.Generated generated -> generated.version();
        };
    }

    String newId() {
        return HexFormat.of().toHexDigits(broker.random().nextLong());
    }

    private Outcome<ByteBuffer> read(SnapshotCapture capture, Range range) {
        ByteBuffer bytes = ByteBuffer.allocate(range.length());
        return capture.snapshot()
                .read(range, broker.scheduler().budget(), bytes, step -> {})
                .map(done -> bytes.clear());
    }

    /** Reads a range for this broker's own HTTP port. */
    Future<Outcome<ApiReply>> reply(Range range) {
        return with(range.id(), capture -> {
            ByteBuffer bytes = buffers.take(range.length());
            Outcome<Boolean> read =
                    capture.snapshot().read(range, broker.scheduler().budget(), bytes, step -> {});
            if (read instanceof Outcome.Refused) {
                buffers.release(bytes);
            }
            return read.map(done ->
                    ApiReply.of(200, BackupCoordinator.BINARY, BorrowedBody.of(bytes, () -> buffers.release(bytes))));
        });
    }

    private Outcome<Long> checksum(SnapshotCapture capture, Range range) {
        CRC32C crc = new CRC32C();
        ByteBuffer window = ByteBuffer.allocate(Math.min(range.length(), BackupCoordinator.MAX_READ_BYTES));
        return capture.snapshot()
                .read(range, broker.scheduler().budget(), window, crc::update)
                .map(done -> crc.getValue());
    }

    private void scheduleCheck() {
        if (checkDue) {
            checkDue = false;
            lane.run(this::check)
                    .onFailure(failed -> log.warn("Cannot check the backups in progress: {}", failed.toString()));
        }
    }

    private boolean check() {
        for (var entry : List.copyOf(captures.entrySet())) {
            Snapshot snapshot = entry.getValue().snapshot();
            if (broker.clock().monotonicMs() - snapshot.lastUsedMs() > MAX_IDLE_MS) {
                log.warn("Ending a backup whose command has been idle for {}", Amounts.duration(MAX_IDLE_MS));
                remove(entry.getKey());
            } else {
                snapshot.yieldResources(context.partitions());
            }
        }
        checkDue = !captures.isEmpty();
        return true;
    }

    /** Releases all files, which must precede closing the logs. */
    Future<Void> stop() {
        broker.vertx().cancelTimer(timerId);
        barriers.values().forEach(barrier -> barrier.end(Barrier.missed(broker.nodeId())));
        return lane.drain()
                .onComplete(drained ->
                        captures.values().forEach(capture -> capture.snapshot().close()));
    }
}
