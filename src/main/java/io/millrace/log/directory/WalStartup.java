package io.millrace.log.directory;

import io.millrace.common.config.BrokerConfig;
import io.millrace.log.LogEnvironment;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.DiskSpaceReserve;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.wal.CorruptWalException;
import io.millrace.log.wal.WalRecovery;
import io.millrace.log.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replays the write-ahead logs, even if they have since been disabled, and registers new ones. Stateless. */
final class WalStartup {
    private static final Logger LOG = LoggerFactory.getLogger(WalStartup.class);

    private WalStartup() {}

    /** Call after the logs that are set aside are loaded. */
    static void open(List<LogDirectory> online, BrokerConfig config, LogEnvironment environment) throws IOException {
        WalRecovery recovery = new WalRecovery(
                online.stream().map(LogDirectory::path).toList(), environment.files(), environment.setAside());
        for (LogDirectory directory : online) {
            replay(directory, recovery);
            // At once, or a startup that fails later would take the deleted WAL for a lost one.
            new MetaPropertiesWalMarker(directory.path()).setWalInUse(false);
        }
        recovery.reattach();
        for (LogDirectory directory : online) {
            directory.requireRecoveryOf(recovery::hasReplayedTo);
            register(directory.path(), config, environment);
        }
    }

    private static void register(Path path, BrokerConfig config, LogEnvironment environment) throws IOException {
        MetaPropertiesWalMarker marker = new MetaPropertiesWalMarker(path);
        if (config.logWalBytes() > 0) {
            WriteAheadLog wal = new WriteAheadLog(
                    path,
                    config.logWalBytes(),
                    environment.opener(),
                    environment.clock(),
                    environment.background(),
                    inUse -> {
                        environment.mounts().requireMounted(path); // The mark is set before each new WAL file.
                        marker.setWalInUse(inUse);
                    });
            environment.writeAheadLogs().add(path, wal);
        }
    }

    private static void replay(LogDirectory directory, WalRecovery recovery) throws IOException {
        boolean marked = MetaPropertiesWalMarker.isMarked(directory.path());
        Optional<String> loss = marked ? WalRecovery.findLoss(directory.path()) : Optional.empty();
        if (loss.isPresent()) {
            LOG.warn(
                    "The write-ahead log in {} {}. If files were removed or replaced after a crash, this broker may have lost"
                            + " acknowledged records. Its replicas will fetch them again if other replicas are in sync",
                    directory.path(),
                    loss.get());
            WalLossMarker.create(directory.path());
        }
        if (WalRecovery.hasFiles(directory.path()) && DiskSpaceReserve.isLowOnSpace(directory.path())) {
            for (Path leftover : directory.leftovers()) {
                RecordDestruction.delete(leftover, DestructionReason.MARKED); // Replay may have to extend the segments.
            }
        }
        try {
            recovery.recover(directory.path(), marked);
        } catch (CorruptWalException corrupt) {
            WalLossMarker.create(directory.path());
            throw new StorageException(String.valueOf(corrupt.getMessage()), corrupt);
        }
    }
}
