package io.millrace.cli.client;

import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/**
 * The state of a cluster at one moment. It is read with DescribeCluster, which needs no permission, and in which a broker
 * without a quorum names no controller. During an election it still names one. Immutable.
 *
 * @param source the address that has responded
 * @param brokers all registered brokers; without a quorum, dead ones are not fenced
 * @param unresponsive the IDs of the brokers that are not fenced, were asked, and have not responded
 */
record ClusterCheck(Node source, List<Node> brokers, boolean quorumLost, Set<Integer> unresponsive) {
    static DescribeClusterRequest.Builder request() {
        return new DescribeClusterRequest.Builder(new DescribeClusterRequestData().setIncludeFencedBrokers(true));
    }

    /** Prefers a broker that has a quorum, because the others may only be cut off from it. */
    static Optional<ClusterCheck> of(BrokerProbe.Responses responses) {
        return responses.received().entrySet().stream()
                .map(response -> of(response.getKey(), (DescribeClusterResponse) response.getValue()))
                .filter(check -> !check.brokers.isEmpty())
                .min(Comparator.comparing(ClusterCheck::quorumLost));
    }

    private static ClusterCheck of(Node source, DescribeClusterResponse response) {
        return new ClusterCheck(
                source, List.copyOf(response.nodes().values()), response.data().controllerId() < 0, Set.of());
    }

    /** Repeats the check on all brokers. */
    ClusterCheck askAll(BrokerProbe probe, long graceMs) {
        List<Node> asked = brokers.stream().filter(broker -> !broker.isFenced()).toList();
        BrokerProbe.Responses responses = probe.ask(asked, request(), graceMs);
        ClusterCheck latest = of(responses).orElse(this);
        return new ClusterCheck(
                latest.source,
                latest.brokers,
                latest.quorumLost,
                asked.stream()
                        .filter(broker -> !responses.received().containsKey(broker))
                        .map(Node::id)
                        .collect(Collectors.toSet()));
    }

    /** Returns the ID of the broker that has responded, unless it advertises another address. */
    Optional<Integer> sourceId() {
        InetSocketAddress address = new InetSocketAddress(source.host(), source.port());
        return brokers.stream()
                .filter(broker -> !broker.isFenced() && broker.port() == source.port())
                .filter(broker -> address.equals(new InetSocketAddress(broker.host(), broker.port())))
                .map(Node::id)
                .findFirst();
    }

    /** Returns the IDs of the brokers that are fenced or unresponsive, in ascending order. */
    List<Integer> missing() {
        return brokers.stream()
                .filter(broker -> broker.isFenced() || unresponsive.contains(broker.id()))
                .map(Node::id)
                .sorted()
                .toList();
    }

    /** Describes a lost quorum or unresponsive brokers. */
    Optional<String> problem() {
        if (quorumLost) {
            return Optional.of(OutageMessages.noQuorum(missing()));
        }
        return unresponsive.isEmpty() ? Optional.empty() : Optional.of(OutageMessages.unresponsive(missing()));
    }
}
