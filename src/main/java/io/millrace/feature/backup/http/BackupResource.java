package io.millrace.feature.backup.http;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;

import io.millrace.feature.backup.source.BackupCoordinator;
import io.millrace.feature.backup.source.RunningBackup;
import io.millrace.feature.backup.source.SnapshotListing;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.json.Doc;
import io.millrace.http.spec.Param;
import io.millrace.security.access.Caller;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;

/** The routes from which {@code millrace backup} downloads. The broker writes no backup itself. Thread-safe because its parts are. */
public final class BackupResource {
    public static final String PATH = "/admin/backups";
    public static final int MAX_CHECKSUM_BYTES = 8 << 20;

    private static final List<Param> RANGE =
            List.of(Param.number("position", "The first byte"), Param.number("length", "The number of bytes"));

    private interface RangeReader<T> {
        Future<T> read(RunningBackup backup, int file, long position, int length);
    }

    /** The checksum of a range. */
    public record Checksum(long crc32c) {}

    /** The end of a backup. */
    public record End(
            @Doc("Whether the backup is complete and durable")
            boolean complete) {}

    private final BackupCoordinator coordinator;
    private final List<String> superUsers;

    public BackupResource(BackupCoordinator coordinator, List<String> superUsers) {
        this.coordinator = coordinator;
        this.superUsers = superUsers;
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
                .produces(BackupCoordinator.BINARY)
                .returns(String.class)
                .handleRaw(request -> withRange(request, BackupCoordinator.MAX_READ_BYTES, coordinator::read));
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
                .handle(
                        End.class,
                        End.class,
                        (request, end) -> find(request)
                                .compose(backup -> coordinator.end(backup, end.complete()))
                                .map(end));
    }

    /** They are the super user's password and the CA's key, which would outlast any revoked permission. */
    private boolean mayReadSecrets(ApiRequest request) {
        Caller caller = request.permissions().caller();
        return superUsers.isEmpty()
                || (superUsers.contains(caller.principal()) && caller.scope().isEmpty());
    }

    private Future<SnapshotListing> begin(ApiRequest request) {
        Set<String> corrupt = request.queryParameter("corrupt")
                .map(names -> Set.copyOf(List.of(names.split(","))))
                .orElse(Set.of());
        return coordinator.begin(mayReadSecrets(request), corrupt).map(RunningBackup::listing);
    }

    private Future<RunningBackup> find(ApiRequest request) {
        return coordinator.find(request.pathParameter("backup")).map(backup -> {
            if (backup.hasSecrets() && !mayReadSecrets(request)) {
                throw new RequestRejectedException(
                        ProblemCode.NOT_ALLOWED, "Only a super user can read this backup. Begin another.");
            }
            return backup;
        });
    }

    private <T> Future<T> withRange(ApiRequest request, int maxBytes, RangeReader<T> reader) {
        int index = request.pathNumber("file", ProblemCode.BAD_PARAMETER);
        long position = request.queryNumber("position", 0, 0, Long.MAX_VALUE);
        int length = (int) request.queryNumber("length", 0, 0, maxBytes);
        return find(request).compose(backup -> {
            List<SnapshotListing.File> files = backup.listing().files();
            if (index < 0
                    || index >= files.size()
                    || position > files.get(index).sizeBytes() - length) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER,
                        "The backup has no file " + index + " with " + length + " bytes at position " + position + ".");
            }
            return reader.read(backup, index, position, length);
        });
    }
}
