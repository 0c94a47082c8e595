package io.millrace.metadata.balance;

import io.millrace.common.PartitionId;
import io.millrace.metadata.balance.BrokerReport.LogDir;
import io.millrace.metadata.balance.BrokerReport.Replica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** One broker's log directories, with the moves that its report does not show yet. Confined to one plan. */
final class Disks {
    private final BrokerReport report;
    private final long[] leavingBytes;
    private long arrivingBytes;
    private @Nullable Map<PartitionId, Integer> dirs;

    Disks(BrokerReport report) {
        this.report = report;
        this.leavingBytes = new long[report.logDirs().size()];
    }

    List<LogDir> logDirs() {
        return report.logDirs();
    }

    /** Returns the index of the replica's directory, or {@link Replica#UNKNOWN_DIR}. */
    int dirOf(PartitionId id) {
        if (leavingBytes.length == 1) {
            return 0;
        }
        if (dirs == null) {
            dirs = new HashMap<>();
            for (Replica replica : report.replicas()) {
                dirs.put(replica.id(), replica.logDir());
            }
        }
        return dirs.getOrDefault(id, Replica.UNKNOWN_DIR);
    }

    void arrive(long bytes) {
        arrivingBytes += bytes;
    }

    void leave(PartitionId id, long bytes) {
        int dir = dirOf(id);
        if (dir != Replica.UNKNOWN_DIR) {
            leavingBytes[dir] += bytes;
        }
    }

    boolean expectsData() {
        return arrivingBytes > 0;
    }

    /** Returns by how much the directory exceeds this usage once the leaving replicas are gone. */
    long bytesAbove(int dir, double percent) {
        LogDir logDir = logDirs().get(dir);
        return logDir.usedBytes() - leavingBytes[dir] - (long) (logDir.capacityBytes() * percent / 100);
    }

    /**
     * Returns how many more bytes fit below this usage; negative if none do. The broker chooses the directory, so they
     * must fit into each one that is not cordoned. Space counts as free only when it has been freed.
     */
    long freeBytesBelow(double percent) {
        long free = Long.MAX_VALUE;
        for (LogDir dir : logDirs()) {
            if (!dir.cordoned()) {
                free = Math.min(free, (long) (dir.capacityBytes() * percent / 100) - dir.usedBytes());
            }
        }
        return free == Long.MAX_VALUE ? -1 : free - arrivingBytes;
    }

    long capacityBytes() {
        return sumOfUncordoned(LogDir::capacityBytes);
    }

    long usedBytes() {
        return sumOfUncordoned(LogDir::usedBytes);
    }

    private long sumOfUncordoned(ToLongFunction<LogDir> bytes) {
        long sum = 0;
        for (LogDir dir : logDirs()) {
            sum += dir.cordoned() ? 0 : bytes.applyAsLong(dir);
        }
        return sum;
    }
}
