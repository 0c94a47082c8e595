package io.millrace.feature;

import io.millrace.common.config.BrokerConfig;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.log.MetadataLogOrigin;
import io.millrace.metadata.log.StandaloneClusterStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Recognizes the first start from a {@code millrace backup}, before which features may amend the metadata. Stateless. */
public final class RestoredDirectories {
    private RestoredDirectories() {}

    /** Returns whether the log directories are from a backup, and no broker or metadata quorum has used them yet. */
    public static boolean areUnused(BrokerConfig config) throws IOException {
        Path primary = config.primaryLogDir();
        return Files.exists(primary.resolve(MetadataLogOrigin.RESTORED_FILE))
                && StandaloneClusterStore.exists(primary)
                && !DirectoryScan.of(primary).usedByMillrace()
                && FileMetadataLog.read(primary, true).last().term() == 0;
    }
}
