package io.millrace.metadata.balance;

import io.millrace.common.PartitionId;
import java.util.List;

/**
 * The disks and the load of one broker. Immutable.
 *
 * @param ageMs how long ago the broker measured these values
 * @param logDirs the online log directories
 * @param replicas at least the partitions that the broker leads, including empty ones: a partition that no broker has
 *     reported has an unknown size and stays where it is. A follower that is not listed is assumed to be as large as
 *     its leader, and on a broker with several log directories it is not moved to relieve one of them.
 */
public record BrokerReport(long ageMs, List<LogDir> logDirs, List<Replica> replicas) {
    public BrokerReport {
        logDirs = List.copyOf(logDirs);
        replicas = List.copyOf(replicas);
    }

    /**
     * A log directory.
     *
     * @param usedBytes the used space of its volume, including the files of other programs
     */
    public record LogDir(String path, long capacityBytes, long usedBytes, boolean cordoned) {}

    /**
     * A replica. The rates are those of clients, without replication, and are read only from the leader's report. They
     * need not be smoothed.
     *
     * @param logDir an index into {@link BrokerReport#logDirs}, or {@link #UNKNOWN_DIR}
     * @param sizeBytes the size on the local disk
     */
    public record Replica(PartitionId id, int logDir, long sizeBytes, long bytesInPerSecond, long bytesOutPerSecond) {
        public static final int UNKNOWN_DIR = -1;
    }
}
