package io.millrace.feature.backup.source;

import io.millrace.http.json.Doc;
import io.millrace.log.backup.Manifest;
import java.util.List;

/** The files of a data directory as of one instant, which the broker serves until the backup ends. Immutable. */
public record SnapshotListing(
        String id,

        @Doc("Identifies the broker, and changes when its data is replaced or restored")
        String source,

        long timeMs,

        @Doc("When the broker last started with records missing, or 0")
        long lastLossMs,

        List<Manifest.LogProgress> logs,
        List<File> files,
        List<Disk> disks,
        @Doc("What the backup does not contain") List<String> omissions) {

    /** The directory of the generated keys and passwords. */
    public static final String SECRETS = "secrets";

    /** The omission for a user who may not read {@link #SECRETS}. */
    public static final String NO_SECRETS =
            "the keys and the password of --listen, which only a super user can back up";

    /** A file of a snapshot. */
    public record File(
            @Doc("The path in the data directory") String name,
            long sizeBytes,

            @Doc("Of two files with the same name and version, the shorter one is a prefix of the other")
            String version,

            @Doc("The broker that has the file") int broker) {}

    /** A disk of the broker. */
    public record Disk(
            long totalBytes,

            @Doc("The free space that a backup to this disk must leave")
            long reservedBytes) {}
}
