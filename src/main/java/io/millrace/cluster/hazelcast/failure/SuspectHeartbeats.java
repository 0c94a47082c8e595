package io.millrace.cluster.hazelcast.failure;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.cluster.impl.MembersViewMetadata;
import com.hazelcast.internal.cluster.impl.operations.HeartbeatOp;
import java.util.List;

/**
 * Sends heartbeats to suspected members. Hazelcast sends them none, and only a heartbeat ends a suspicion. Two members whose
 * link was broken would therefore suspect each other forever, and split the cluster when the oldest member leaves.
 *
 * <p>Confined to one thread at a time.
 */
final class SuspectHeartbeats {
    private static final long INTERVAL_MS = 1_000;

    private final Node node;
    private long nextMs = Long.MIN_VALUE;

    SuspectHeartbeats(Node node) {
        this.node = node;
    }

    /** Sends them if they are due. A suspicion by or of the oldest member is left alone, because it ends in an eviction. */
    void maybeSend(List<Member> suspected, long nowMs) {
        ClusterServiceImpl cluster = node.getClusterService();
        Address oldest = cluster.getMasterAddress();
        if (nowMs < nextMs
                || cluster.isMaster()
                || suspected.stream().anyMatch(member -> member.getAddress().equals(oldest))) {
            return;
        }
        nextMs = nowMs + INTERVAL_MS;
        for (Member member : suspected) {
            MembersViewMetadata view = new MembersViewMetadata(
                    cluster.getThisAddress(), cluster.getThisUuid(), oldest, cluster.getMemberListVersion());
            HeartbeatOp heartbeat = new HeartbeatOp(view, member.getUuid(), cluster.getClusterTime(), List.of());
            heartbeat.setCallerUuid(cluster.getThisUuid());
            node.getNodeEngine().getOperationService().send(heartbeat, member.getAddress());
        }
    }
}
