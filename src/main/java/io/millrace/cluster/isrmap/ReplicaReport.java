package io.millrace.cluster.isrmap;

import io.millrace.common.PartitionId;
import java.util.List;
import java.util.Optional;

/**
 * One replica, as the broker that hosts it sees it. Immutable.
 *
 * @param logDir the index of its directory in {@link BrokerStatus#logDirs}
 * @param sizeBytes the size of its local segments
 * @param rates client traffic per second in the last interval; replication is not included
 * @param totals client traffic since the broker began hosting it
 * @param leadership present if this replica is the leader and serves clients
 */
public record ReplicaReport(
        PartitionId id,
        int leaderEpoch,
        int logDir,
        long sizeBytes,
        Offsets offsets,
        Load rates,
        Load totals,
        Optional<Leadership> leadership) {

    /** Returns whether clients wrote to or read from the replica in the last interval. */
    public boolean hasTraffic() {
        return rates.bytesIn() > 0 || rates.bytesOut() > 0;
    }

    /** The offsets of a replica. */
    public record Offsets(long logStart, long lastStable, long highWatermark, long logEnd) {
        public static final Offsets EMPTY = new Offsets(0, 0, 0, 0);
    }

    /** Client traffic. */
    public record Load(double recordsIn, long bytesIn, long bytesOut) {
        public static final Load NONE = new Load(0, 0, 0);
    }

    /** A leader's view of the other replicas of its partition. The ISR is the leader and its in-sync followers. */
    public record Leadership(List<Follower> followers) {
        public Leadership {
            followers = List.copyOf(followers);
        }
    }

    /**
     * A follower as its leader sees it.
     *
     * @param lag the number of offsets in the leader's log that the follower has not acknowledged
     */
    public record Follower(int nodeId, boolean inSync, long lag) {}
}
