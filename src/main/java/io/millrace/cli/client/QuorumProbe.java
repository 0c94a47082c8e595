package io.millrace.cli.client;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;

/**
 * Checks the quorum by contacting each broker, because the metadata of a broker without a quorum still lists dead
 * brokers as active.
 */
public final class QuorumProbe {
    public static final String NO_QUORUM =
            "No quorum: writes are rejected. Start the brokers that are down, or check that this machine"
                    + " can reach them.";

    private QuorumProbe() {}

    /** Returns the IDs of the brokers that are not fenced and respond. */
    public static Set<Integer> responding(ClientOptions client, Collection<Node> nodes) {
        BrokerProbe probe = client.probe();
        return nodes.parallelStream()
                .filter(node -> !node.isFenced() && probe.responds(new InetSocketAddress(node.host(), node.port())))
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    /** Adds the voters that are not listed as brokers and so cannot be probed, if the quorum reports their offset. */
    public static Set<Integer> withControllers(Set<Integer> responding, Collection<Node> nodes, QuorumInfo quorum) {
        Set<Integer> all = new HashSet<>(responding);
        for (QuorumInfo.ReplicaState voter : quorum.voters()) {
            if (voter.logEndOffset() >= 0 && nodes.stream().noneMatch(node -> node.id() == voter.replicaId())) {
                all.add(voter.replicaId());
            }
        }
        return all;
    }

    public static long reachableVoters(Set<Integer> responding, QuorumInfo quorum) {
        return quorum.voters().stream()
                .filter(voter -> responding.contains(voter.replicaId()))
                .count();
    }

    public static int majority(QuorumInfo quorum) {
        return quorum.voters().size() / 2 + 1;
    }

    /** False if no voter responds at all: the voters of an Apache Kafka cluster may be dedicated controllers, which are not probed. */
    public static boolean isLost(Set<Integer> responding, QuorumInfo quorum) {
        long reachable = reachableVoters(responding, quorum);
        return reachable > 0 && reachable < majority(quorum);
    }
}
