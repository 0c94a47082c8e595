package io.millrace.partition.disk;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.common.PartitionId;
import java.util.List;

/**
 * The RPC with which a follower reports to a leader that its replicas are low on disk space.
 */
final class LowDiskSpaceRpc {
    static final PeerRequest<LowSpaceReport, Boolean> KIND =
            new PeerRequest<>("disk-shortage", WireFormat.SHORT_STRINGS) {};

    private LowDiskSpaceRpc() {}

    /** A broker's replicas that are low on disk space. Immutable. */
    record LowSpaceReport(int nodeId, List<LogDirReport> logDirs) {
        LowSpaceReport {
            logDirs = List.copyOf(logDirs);
        }
    }

    /** The replicas in one log directory. Immutable. */
    record LogDirReport(DiskHeadroom headroom, List<PartitionId> replicas) {
        LogDirReport {
            replicas = List.copyOf(replicas);
        }
    }
}
