package io.millrace.log.directory;

import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.LogEnvironment;
import io.millrace.log.PartitionLog;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.file.DiskSpaceReserve;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The logs that a startup has found in the online directories. The {@link LogManager} takes over its concurrent maps.
 *
 * @param unreadable the logs that could not be opened
 * @param interruptedMoves the target directory of each move that must start again
 */
record LoadedDirectories(
        String clusterId,
        Map<TopicPartition, PartitionLog> logs,
        Map<TopicPartition, LogDirectory> unreadable,
        Map<TopicPartition, Path> interruptedMoves) {
    /** Formats new directories, completes interrupted operations, replays the write-ahead logs and recovers the logs. */
    static LoadedDirectories load(
            List<LogDirectory> online,
            BrokerConfig config,
            Function<String, TopicConfig> topicConfigs,
            LogEnvironment environment,
            Optional<String> clusterId,
            DuplicateLogs.Preference duplicates)
            throws IOException {
        for (LogDirectory directory : online) {
            environment.mounts().register(directory.path());
            DiskSpaceReserve.releaseAllIfFull(directory.path());
        }
        String settled = NodeIdentity.verifyOrFormat(online, config.nodeId(), clusterId);
        Map<TopicPartition, Path> interrupted = LogMoves.recoverMoves(online, environment);
        for (LogDirectory directory : online) {
            environment.setAside().load(directory.path());
        }
        WalStartup.open(online, config, environment);
        for (LogDirectory directory : online) {
            directory.removeIncomplete();
            for (Path leftover : directory.leftovers()) {
                environment.deletions().add(leftover, 0);
            }
        }
        ParallelLogLoader load = new ParallelLogLoader(environment, topicConfigs);
        load.load(online, config.numRecoveryThreadsPerDataDir());
        load.resolveDuplicates(online, duplicates);
        for (LogDirectory directory : online) {
            markMissingRecords(directory, load.logs().values());
        }
        return new LoadedDirectories(settled, load.logs(), load.unreadable(), interrupted);
    }

    /** The next checkpoint overwrites the recovery points that have revealed them. */
    private static void markMissingRecords(LogDirectory directory, Collection<PartitionLog> logs) throws IOException {
        for (PartitionLog log : logs) {
            if (log.firstMissing().isPresent() && directory.contains(log)) {
                long first = log.firstMissing().getAsLong();
                long recoveryPoint = directory.initialCheckpoints().recoveryPoint(log.topicPartition());
                // A power failure can leave any damage after the recovery point, on all replicas at once.
                boolean maybeTorn =
                        first >= Math.max(recoveryPoint, log.logEnd().offset());
                MissingRecordsMarker.write(log.directory(), maybeTorn ? MissingRecordsMarker.POSSIBLY_AT_END : first);
            }
        }
    }
}
