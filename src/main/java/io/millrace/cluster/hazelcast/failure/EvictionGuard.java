package io.millrace.cluster.hazelcast.failure;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.cluster.impl.MembersView;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an oldest member that cannot open or accept connections from splitting the others. Two members share one connection, which
 * either may have opened. Such a member therefore loses some peers and still reaches others, which would follow it in
 * evicting healthy brokers. It leaves the cluster instead, and the others stay together.
 *
 * <p>Thread-safe.
 */
public final class EvictionGuard {
    private static final Logger log = LoggerFactory.getLogger(EvictionGuard.class);
    private static final int CONNECT_TIMEOUT_MS = 1_000;

    private final Node node;
    private final Predicate<Member> unanswered;

    /** @param unanswered tests whether a member does not answer health checks, as when it cannot connect to this one */
    public EvictionGuard(Node node, Predicate<Member> unanswered) {
        this.node = node;
        this.unanswered = unanswered;
    }

    /** Runs the action that suspects a member, unless this member is the oldest and must leave instead. Does not block. */
    public void suspect(Address suspect, Runnable action) {
        ClusterServiceImpl cluster = node.getClusterService();
        if (cluster.getMembers().stream().limit(1).noneMatch(Member::localMember)) {
            action.run();
            return;
        }
        node.getNodeEngine().getExecutionService().execute(ExecutionService.IO_EXECUTOR, () -> {
            if (cluster.getMember(suspect) != null && reachesNobodyElse(suspect)) {
                leave(cluster);
            }
            action.run(); // It has no effect on a former member.
        });
    }

    private boolean reachesNobodyElse(Address suspect) {
        List<Member> others = node.getClusterService().getMembers().stream()
                .filter(member -> !member.localMember() && !member.getAddress().equals(suspect))
                .toList();
        return !others.isEmpty()
                && others.stream().filter(unanswered.negate()).noneMatch(EvictionGuard::acceptsConnections);
    }

    /** The kernel accepts a connection even for a paused process, so load does not affect the result. */
    private static boolean acceptsConnections(Member member) {
        try (Socket socket = new Socket()) {
            socket.connect(member.getAddress().getInetSocketAddress(), CONNECT_TIMEOUT_MS);
            return true;
        } catch (IOException unreachable) {
            return false;
        }
    }

    /** Drops all members at once. Unlike an eviction, this sends no member list to any of them. */
    private static void leave(ClusterServiceImpl cluster) {
        MembersView alone =
                MembersView.createNew(cluster.getMemberListVersion() + 1, List.of(cluster.getLocalMember()));
        if (cluster.getSize() > 1
                && cluster.updateMembers(
                        alone, cluster.getThisAddress(), cluster.getThisUuid(), cluster.getThisUuid())) {
            log.warn("Cannot reach any other broker. If they are running, check the network and the firewalls");
        }
    }
}
