package io.millrace.feature.backup.source;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;

import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.FeatureContext;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.json.Doc;
import io.millrace.http.spec.Param;
import io.millrace.log.backup.LastLoss;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.MetaProperties;
import io.millrace.metadata.controller.Decision;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.security.access.Caller;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes snapshots for backups, and serves their files. The broker writes no backup itself. The mutable state is confined to one lane. */
public final class BackupResource {
    public static final String PATH = "/admin/backups";
    public static final int MAX_READ_BYTES = 1 << 20;
    public static final int MAX_CHECKSUM_BYTES = 8 << 20;

    private static final Logger log = LoggerFactory.getLogger(BackupResource.class);

    /** A further snapshot replaces the one that has been idle longest, so killed commands never block a backup. */
    private static final int MAX_SNAPSHOTS = 4;

    private static final long MAX_IDLE_MS = 600_000;
    private static final long CHECK_INTERVAL_MS = 1_000;
    private static final List<Param> RANGE =
            List.of(Param.number("position", "The first byte"), Param.number("length", "The number of bytes"));

    /** The checksum of a range. */
    public record Checksum(long crc32c) {}

    /** The end of a backup. */
    public record End(
            @Doc("Whether the backup is complete and durable")
            boolean complete) {}

    private final FeatureContext context;
    private final BrokerContext broker;
    private final DiskSpaceMonitor disks;
    private final BackupMonitor monitor;
    private final BlockingPool lane;
    private final Path primary;
    private final long timerId;

    /** By ID, the least recently used first. */
    private final Map<String, Snapshot> snapshots = new LinkedHashMap<>(MAX_SNAPSHOTS, 1, true);

    /** A segment's name does not identify its bytes, because compaction and truncation reuse it. */
    private final Map<Object, String> segmentIds = new WeakHashMap<>();

    /** Whether there are snapshots and no check of them is queued. */
    private volatile boolean checkDue;

    public BackupResource(FeatureContext context, DiskSpaceMonitor disks, BackupMonitor monitor) {
        this.context = context;
        this.broker = context.broker();
        this.disks = disks;
        this.monitor = monitor;
        this.lane = broker.scheduler().lane("Backup", 1);
        this.primary = broker.config().primaryLogDir().toAbsolutePath().normalize();
        this.timerId = broker.vertx().setPeriodic(CHECK_INTERVAL_MS, tick -> scheduleCheck());
    }

    /** Names a broker's replica of a log in a request. */
    public static String replicaName(String log, int nodeId) {
        return log + "@" + nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.post(
                        PATH,
                        onCluster(ALTER),
                        "Begins a backup of a standalone broker, and lists its files as of this instant")
                .handle(SnapshotListing.class, request -> begin(mayReadSecrets(request)));
        routes.get(
                        PATH + "/{backup}/files/{file}",
                        onCluster(ALTER),
                        "Returns up to 1 MB of the file with this index in a backup's list")
                .query(RANGE)
                .produces("application/octet-stream")
                .returns(String.class)
                .handleRaw(request -> lane.run(() -> {
                    Buffer body = Buffer.buffer(length(request, MAX_READ_BYTES));
                    read(
                            request,
                            MAX_READ_BYTES,
                            step -> body.appendBytes(step.array(), step.arrayOffset(), step.limit()));
                    return ApiReply.of(200, "application/octet-stream", body);
                }));
        routes.get(
                        PATH + "/{backup}/files/{file}/checksum",
                        onCluster(ALTER),
                        "Returns the checksum of up to 8 MB of a backup's file")
                .query(RANGE)
                .handle(
                        Checksum.class,
                        request -> lane.run(() -> {
                            CRC32C crc = new CRC32C();
                            read(request, MAX_CHECKSUM_BYTES, crc::update);
                            return new Checksum(crc.getValue());
                        }));
        routes.post(PATH + "/{backup}/end", onCluster(ALTER), "Ends a backup, and records its time if it is complete")
                .handle(End.class, End.class, (request, end) -> lane.run(() -> end(request, end)));
    }

    /** They are the super user's password and the CA's key, which would outlast any revoked permission. */
    private boolean mayReadSecrets(ApiRequest request) {
        Caller caller = request.permissions().caller();
        List<String> superUsers = broker.config().superUsers();
        return superUsers.isEmpty()
                || (superUsers.contains(caller.principal()) && caller.scope().isEmpty());
    }

    private Future<SnapshotListing> begin(boolean withSecrets) {
        if (!broker.config().cluster().isStandalone()) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "Broker " + broker.nodeId()
                            + " belongs to a cluster, and only a standalone broker can be backed up."
                            + " Mirror the cluster to a standalone broker, and back that up.");
        }
        // Not the command's reply, which is dropped if another command of its batch cannot be committed.
        Promise<SnapshotCapture> captured = ((ContextInternal) broker.vertx().getOrCreateContext()).promise();
        context.controller()
                .submit(state -> new Decision<>(List.of(), capture(captured)))
                .map(Problems::valueOf)
                .onFailure(captured::tryFail);
        return captured.future()
                .compose(capture -> lane.run(() -> open(capture, withSecrets)).onFailure(failed -> capture.abort()))
                .recover(failed -> Future.failedFuture(
                        failed instanceof IOException unreadable
                                ? Snapshot.readError("the files", unreadable)
                                : failed));
    }

    private boolean capture(Promise<SnapshotCapture> captured) {
        try {
            SnapshotCapture capture = SnapshotCapture.begin(broker, primary, context.partitions());
            if (!captured.tryComplete(capture)) {
                capture.abort();
            }
            return true;
        } catch (RequestRejectedException | IOException failed) {
            return captured.tryFail(failed);
        }
    }

    private SnapshotListing open(SnapshotCapture capture, boolean withSecrets) throws IOException {
        MetaProperties identity = DirectoryScan.of(primary)
                .identity()
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.BROKER_ERROR,
                        "Cannot read meta.properties in " + primary + ". Check the broker's disk."));
        Snapshot snapshot = capture.finish(identity, withSecrets);
        if (snapshots.size() == MAX_SNAPSHOTS) {
            snapshots.remove(snapshots.keySet().iterator().next()).close();
        }
        String id = newId();
        snapshot.onUsed(broker.clock().monotonicMs());
        snapshots.put(id, snapshot);
        checkDue = true;
        return new SnapshotListing(
                id,
                capture.source(identity),
                snapshot.timeMs(),
                LastLoss.timeMs(primary),
                capture.ends(),
                snapshot.entries().stream()
                        .map(entry -> new SnapshotListing.File(
                                entry.name(), entry.file().sizeBytes(), versionOf(entry.file()), broker.nodeId()))
                        .toList(),
                disks.lowBytesByDiskSize().entrySet().stream()
                        .map(disk -> new SnapshotListing.Disk(disk.getKey(), disk.getValue()))
                        .toList(),
                capture.omissions());
    }

    private String versionOf(SnapshotFile file) {
        if (file instanceof SnapshotFile.Segment part) {
            return segmentIds.computeIfAbsent(part.segment().identity(), first -> newId()) + "."
                    + part.segment().truncations();
        }
        return file instanceof SnapshotFile.Stored stored
                ? stored.version()
                : ((SnapshotFile.Generated) file).version();
    }

    private String newId() {
        return HexFormat.of().toHexDigits(broker.random().nextLong());
    }

    private Snapshot find(ApiRequest request) {
        Snapshot snapshot = snapshots.get(request.pathParameter("backup"));
        if (snapshot == null) {
            throw new RequestRejectedException(
                    ProblemCode.BACKUP_NOT_FOUND,
                    "The backup is no longer in progress: the broker has restarted, " + MAX_SNAPSHOTS
                            + " others have begun, or it was idle for " + Amounts.duration(MAX_IDLE_MS)
                            + ". Run it again.");
        }
        if (snapshot.hasSecrets() && !mayReadSecrets(request)) {
            throw new RequestRejectedException(
                    ProblemCode.NOT_ALLOWED, "Only a super user can read this backup. Begin another.");
        }
        snapshot.onUsed(broker.clock().monotonicMs());
        return snapshot;
    }

    private static int length(ApiRequest request, int maxBytes) {
        return (int) request.queryNumber("length", 0, 0, maxBytes);
    }

    private void read(ApiRequest request, int maxBytes, Consumer<ByteBuffer> reader) {
        find(request)
                .read(
                        request.pathNumber("file", ProblemCode.BAD_PARAMETER),
                        request.queryNumber("position", 0, 0, Long.MAX_VALUE),
                        length(request, maxBytes),
                        broker.scheduler().budget(),
                        reader);
    }

    private End end(ApiRequest request, End end) {
        Snapshot snapshot = find(request);
        snapshots.remove(request.pathParameter("backup"));
        snapshot.close();
        if (end.complete()) {
            monitor.onCompleted(snapshot.timeMs());
            log.info("Completed a backup as of {}", Instant.ofEpochMilli(snapshot.timeMs()));
        }
        return end;
    }

    private void scheduleCheck() {
        if (checkDue) {
            checkDue = false;
            lane.run(this::check)
                    .onFailure(failed -> log.warn("Cannot check the backups in progress: {}", failed.toString()));
        }
    }

    private boolean check() {
        for (var entry : List.copyOf(snapshots.entrySet())) {
            Snapshot snapshot = entry.getValue();
            if (broker.clock().monotonicMs() - snapshot.lastUsedMs() > MAX_IDLE_MS) {
                log.warn("Ending a backup whose command has been idle for {}", Amounts.duration(MAX_IDLE_MS));
                snapshots.remove(entry.getKey());
                snapshot.close();
            } else {
                snapshot.yieldResources(context.partitions());
            }
        }
        checkDue = !snapshots.isEmpty();
        return true;
    }

    /** Releases all files, which must precede closing the logs. */
    public Future<Void> stop() {
        broker.vertx().cancelTimer(timerId);
        return lane.drain().onComplete(drained -> snapshots.values().forEach(Snapshot::close));
    }
}
