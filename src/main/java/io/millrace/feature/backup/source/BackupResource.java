package io.millrace.feature.backup.source;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Outcome;
import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.backup.source.BackupMessages.Phase;
import io.millrace.feature.backup.source.BackupMessages.Range;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.json.Doc;
import io.millrace.http.spec.Param;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.millrace.security.access.Caller;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routes from which {@code millrace backup} downloads. The broker writes no backup itself. Thread-safe because its parts are. */
public final class BackupResource {
    public static final String PATH = "/admin/backups";
    public static final int MAX_READ_BYTES = 1 << 20;
    public static final int MAX_CHECKSUM_BYTES = 8 << 20;

    /** The reads that a command has in flight. */
    public static final int CONCURRENT_READS = 4;

    static final String BINARY = "application/octet-stream";

    private static final Logger log = LoggerFactory.getLogger(BackupResource.class);

    /** How often the other brokers hear that a backup is still in use, and the time of the last one, which they may have missed. */
    private static final long REMINDER_MS = 60_000;

    private static final long ANNOUNCE_TIMEOUT_MS = 3_000;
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
    private final PeerCalls peers;
    private final BackupMonitor monitor;
    private final LocalSnapshots local;
    private final BackupCoordinator coordinator;
    private final long timerId;

    public BackupResource(FeatureContext context, PeerCalls peers, DiskSpaceMonitor disks, BackupMonitor monitor) {
        this.context = context;
        this.broker = context.broker();
        this.peers = peers;
        this.monitor = monitor;
        this.local = new LocalSnapshots(context, disks);
        this.coordinator = new BackupCoordinator(context, peers, local);
        this.timerId = broker.vertx().setPeriodic(REMINDER_MS, tick -> remind());
    }

    /** Names a broker's replica of a log in a request. */
    public static String replicaName(String log, int nodeId) {
        return log + "@" + nodeId;
    }

    /** Starts to serve the other brokers. */
    public Future<?> serve() {
        return Future.all(
                local.serve(peers),
                peers.serve(
                        BackupMessages.COMPLETED,
                        timeMs -> local.inLane(() -> {
                            monitor.onCompleted(timeMs);
                            return Outcome.done(true);
                        })));
    }

    public void addTo(RouteTable.Builder routes) {
        routes.post(
                        PATH,
                        onCluster(ALTER),
                        "Begins a backup of the broker or its cluster, and lists its files as of this instant")
                .query(
                        List.of(
                                Param.text(
                                        "corrupt",
                                        "Comma-separated replicas to avoid if another is in sync, such as orders-0@2 for that on broker 2")))
                .handle(SnapshotListing.class, this::begin);
        routes.get(
                        PATH + "/{backup}/files/{file}",
                        onCluster(ALTER),
                        "Returns up to 1 MB of the file with this index in a backup's list")
                .query(RANGE)
                .produces(BINARY)
                .returns(String.class)
                .handleRaw(request -> withRange(request, MAX_READ_BYTES, coordinator::read));
        routes.get(
                        PATH + "/{backup}/files/{file}/checksum",
                        onCluster(ALTER),
                        "Returns the checksum of up to 8 MB of a backup's file")
                .query(RANGE)
                .handle(
                        Checksum.class,
                        request -> withRange(request, MAX_CHECKSUM_BYTES, coordinator::checksum)
                                .map(Checksum::new));
        routes.post(PATH + "/{backup}/end", onCluster(ALTER), "Ends a backup, and records its time if it is complete")
                .handle(End.class, End.class, (request, end) -> find(request).compose(backup -> end(backup, end)));
    }

    /** They are the super user's password and the CA's key, which would outlast any revoked permission. */
    private boolean mayReadSecrets(ApiRequest request) {
        Caller caller = request.permissions().caller();
        List<String> superUsers = broker.config().superUsers();
        return superUsers.isEmpty()
                || (superUsers.contains(caller.principal()) && caller.scope().isEmpty());
    }

    private Future<SnapshotListing> begin(ApiRequest request) {
        Set<String> corrupt = request.queryParameter("corrupt")
                .map(names -> Set.copyOf(List.of(names.split(","))))
                .orElse(Set.of());
        return coordinator.begin(mayReadSecrets(request), corrupt).map(Assembly.Backup::listing);
    }

    private Future<Assembly.Backup> find(ApiRequest request) {
        return local.coordinated(request.pathParameter("backup")).map(found -> {
            Assembly.Backup backup = found.orElseThrow(() -> new RequestRejectedException(
                    ProblemCode.BACKUP_NOT_FOUND,
                    "The backup is no longer in progress: the broker has restarted, " + LocalSnapshots.MAX_SNAPSHOTS
                            + " others have begun, or it was idle for " + Amounts.duration(LocalSnapshots.MAX_IDLE_MS)
                            + ". Run it again."));
            if (backup.hasSecrets() && !mayReadSecrets(request)) {
                throw new RequestRejectedException(
                        ProblemCode.NOT_ALLOWED, "Only a super user can read this backup. Begin another.");
            }
            return backup;
        });
    }

    private <T> Future<T> withRange(ApiRequest request, int maxBytes, BiFunction<Integer, Range, Future<T>> read) {
        int index = request.pathNumber("file", ProblemCode.BAD_PARAMETER);
        long position = request.queryNumber("position", 0, 0, Long.MAX_VALUE);
        int length = (int) request.queryNumber("length", 0, 0, maxBytes);
        return find(request).compose(backup -> {
            if (index < 0
                    || index >= backup.locations().size()
                    || position > backup.locations().get(index).file().sizeBytes() - length) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER,
                        "The backup has no file " + index + " with " + length + " bytes at position " + position + ".");
            }
            Assembly.Location at = backup.locations().get(index);
            return read.apply(at.broker(), new Range(backup.listing().id(), at.index(), position, length));
        });
    }

    private Future<End> end(Assembly.Backup backup, End end) {
        coordinator.send(backup.brokers(), backup.listing().id(), Phase.END);
        if (!end.complete()) {
            return Future.succeededFuture(end);
        }
        log.info(
                "Completed a backup as of {}",
                Instant.ofEpochMilli(backup.listing().timeMs()));
        return peers.callEach(
                        backup.brokers(),
                        BackupMessages.COMPLETED,
                        backup.listing().timeMs(),
                        ANNOUNCE_TIMEOUT_MS)
                .map(end);
    }

    private void remind() {
        if (broker.config().cluster().isStandalone()) {
            return;
        }
        local.coordinated()
                .onSuccess(backups -> backups.forEach(backup -> coordinator.send(
                        backup.brokers().stream()
                                .filter(node -> node != broker.nodeId())
                                .toList(),
                        backup.listing().id(),
                        Phase.KEEP)));
        monitor.pastTimeMs().stream()
                .forEach(timeMs -> peers.callEach(
                        context.controller().image().reachableNodeIds(),
                        BackupMessages.COMPLETED,
                        timeMs,
                        ANNOUNCE_TIMEOUT_MS));
    }

    /** Releases all files, which must precede closing the logs. */
    public Future<Void> stop() {
        broker.vertx().cancelTimer(timerId);
        return local.stop();
    }
}
