package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the quorum by contacting each broker, because the metadata of a broker without a quorum still lists dead
 * brokers as active.
 */
public final class QuorumProbe {
    public static final String NO_QUORUM =
            "No quorum: writes are rejected. Start the brokers that are down, or check that this machine"
                    + " can reach them.";

    private static final Logger log = LoggerFactory.getLogger(QuorumProbe.class);
    private static final int TIMEOUT_MS = 3_000;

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

    /** Explains a command that timed out, if the cluster has lost its quorum. */
    public static Optional<String> explain(Throwable failure, ClientOptions client) {
        Throwable cause = failure;
        while (cause != null && !(cause instanceof TimeoutException)) {
            cause = cause.getCause();
        }
        return cause != null && probe(client) ? Optional.of(NO_QUORUM) : Optional.empty();
    }

    private static boolean probe(ClientOptions client) {
        try {
            Admin admin = client.admin();
            try {
                return probe(client, admin);
            } finally {
                admin.close(Duration.ZERO);
            }
        } catch (ExecutionException | KafkaException | CommandFailure failed) {
            log.debug("Failed to check the metadata quorum; reporting the original error", failed);
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean probe(ClientOptions client, Admin admin) throws ExecutionException, InterruptedException {
        var nodes = admin.describeCluster(new DescribeClusterOptions().timeoutMs(TIMEOUT_MS))
                .nodes();
        QuorumInfo quorum = admin.describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(TIMEOUT_MS))
                .quorumInfo()
                .get();
        return isLost(withControllers(responding(client, nodes.get()), nodes.get(), quorum), quorum);
    }
}
