package io.millrace.log.backup;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.RemoteStoreConfig;
import io.millrace.log.directory.DirectoryScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file that names the bucket of the broker that was backed up. Each of two brokers with one identity would delete objects that the other
 * needs, and the bucket cannot show whether a stopped original will return. The operator rules that out by deleting the file. Stateless.
 */
public final class OriginalBucket {
    public static final String FILE_NAME = "millrace.bucket";

    private OriginalBucket() {}

    public static ByteBuffer encode(RemoteStoreConfig store) {
        return StandardCharsets.UTF_8.encode(nameOf(store) + "\n");
    }

    /** Omits the endpoint, because one object store can have many. */
    private static String nameOf(RemoteStoreConfig store) {
        return store.bucket() + "/" + store.prefix();
    }

    /** Rejects a first start that would lose its chance to continue from the bucket. */
    public static void requireConfigured(BackupDirectory backup, BrokerConfig config) throws IOException {
        if (config.remoteStore().isEmpty()
                && !config.disablesRemoteStore()
                && backup.manifest().filter(manifest -> manifest.has(FILE_NAME)).isPresent()) {
            throw new BackupException(backup.root()
                    + " is the backup of a broker with tiered storage, but no bucket is configured. Use the"
                    + " original's configuration, because only the first start can continue from a bucket. To continue with only the"
                    + " local segments, set remote.log.storage.system.enable=false.");
        }
    }

    /** Rejects a store that the directory's file names. */
    static void requireOther(Path root, Optional<RemoteStoreConfig> store) throws IOException {
        Path file = root.resolve(FILE_NAME);
        if (store.isPresent()
                && Files.exists(file)
                && Files.readString(file).strip().equals(nameOf(store.get()).strip())) {
            throw new BackupException(root + " is from a backup of a broker that uses the bucket " + nameOf(store.get())
                    + ". Starting with that bucket would delete objects that the original broker needs. For a test, set"
                    + " remote.store.bucket to a copy of it. If the original will never run again, "
                    + (DirectoryScan.of(root).usedByMillrace()
                            ? "start from a new copy of the backup, because this one has run without the bucket."
                            : "delete " + file + " and start again."));
        }
    }
}
