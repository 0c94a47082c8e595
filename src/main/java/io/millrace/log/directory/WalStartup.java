package io.millrace.log.directory;

import io.millrace.common.config.BrokerConfig;
import io.millrace.log.LogEnvironment;
import io.millrace.log.wal.CorruptWalException;
import io.millrace.log.wal.WalMarker;
import io.millrace.log.wal.WalRecovery;
import io.millrace.log.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;

/** Replays the write-ahead log of a directory, even if it has since been disabled, and registers a new one. Stateless. */
final class WalStartup {
    private WalStartup() {}

    static void open(Path directory, BrokerConfig config, LogEnvironment environment) throws IOException {
        WalMarker marker = new MetaPropertiesWalMarker(directory);
        try {
            WalRecovery.recover(directory, environment.files(), marker);
        } catch (CorruptWalException corrupt) {
            throw new StorageException(String.valueOf(corrupt.getMessage()), corrupt);
        }
        if (config.logWalBytes() > 0) {
            environment
                    .writeAheadLogs()
                    .add(
                            directory,
                            new WriteAheadLog(
                                    directory,
                                    config.logWalBytes(),
                                    environment.opener(),
                                    environment.clock(),
                                    marker));
        }
    }
}
