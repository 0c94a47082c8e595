package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;

import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import io.millrace.http.proxy.NamedPartition;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.placement.RebalanceProposal;
import io.millrace.metadata.controller.placement.RebalanceProposal.Move;
import io.millrace.metadata.controller.placement.RebalanceProposal.PartitionName;
import io.millrace.monitoring.LocalReplicas;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Proposes a balanced assignment of partitions to brokers, with the data to replicate and the resulting leader counts.
 * It does not start a reassignment. Thread-safe because it has no mutable state.
 */
public final class RebalanceResource {
    private static final String SIZES_HERE = "partition-sizes";

    record ProposalRequest(
            List<NamedPartition> partitions,
            List<Integer> brokers,
            @Range(min = 1, max = Short.MAX_VALUE) @Nullable Integer replicas) {
        List<PartitionName> names() {
            return partitions.stream()
                    .map(each -> new PartitionName(each.topic(), each.partition()))
                    .toList();
        }
    }

    record ProposedMove(
            String topic,
            int partition,
            int leader,
            List<Integer> from,
            List<Integer> to,
            @Nullable Long sizeBytes,

            @Doc("Reason why the partition cannot be reassigned") @Nullable
            String skipReason) {}

    record ProposedLoad(int id, int leadsBefore, int leadsAfter, int replicasBefore, int replicasAfter) {}

    record Proposal(
            List<ProposedMove> partitions, int movingPartitions, long copiedBytes, List<ProposedLoad> brokers) {}

    private record Size(String topic, int partition, long sizeBytes) {}

    private final ClusterView cluster;
    private final LocalReplicas replicas;
    private final ScatterGather nodes;

    public RebalanceResource(ClusterView cluster, LocalReplicas replicas, ScatterGather nodes) {
        this.cluster = cluster;
        this.replicas = replicas;
        this.nodes = nodes;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.serveSync(SIZES_HERE, this::sizesHere);
        routes.post(
                        "/admin/reassignments/proposal",
                        onCluster(ALTER),
                        "Proposes a reassignment that balances replicas across brokers")
                .readOnly()
                .handle(ProposalRequest.class, Proposal.class, this::propose);
    }

    private Future<Proposal> propose(ApiRequest request, ProposalRequest body) {
        Optional<Integer> factor = Optional.ofNullable(body.replicas());
        ClusterImage image = cluster.image();
        List<Integer> ready = RebalanceProposal.candidates(image);
        List<Integer> brokers = body.brokers().isEmpty() ? ready : body.brokers();
        if (!ready.containsAll(brokers) || brokers.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "Some of the brokers " + brokers + " cannot accept partitions. Eligible brokers: " + ready + ".");
        }
        if (factor.filter(count -> count > brokers.size()).isPresent()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "Replication factor " + factor.get() + " is larger than the number of available brokers: " + brokers
                            + ".");
        }
        RebalanceProposal proposal = RebalanceProposal.of(image, body.names(), brokers, factor);
        return nodes.query(SIZES_HERE, request).map(responses -> {
            Map<PartitionName, Long> sizes = new HashMap<>();
            responses
                    .as(Size.class)
                    .forEach(size -> sizes.put(new PartitionName(size.topic(), size.partition()), size.sizeBytes()));
            return describe(image, proposal, sizes, brokers.size());
        });
    }

    private List<Size> sizesHere(ApiRequest request) {
        Set<PartitionName> wanted =
                new HashSet<>(request.bodyAs(ProposalRequest.class).names());
        List<Size> sizes = new ArrayList<>();
        for (String name : wanted.stream().map(PartitionName::topic).collect(Collectors.toSet())) {
            cluster.image().topic(name).map(replicas::of).orElse(List.of()).stream()
                    .filter(replica ->
                            replica.serves() && wanted.contains(new PartitionName(name, replica.partition())))
                    .forEach(replica -> sizes.add(new Size(name, replica.partition(), replica.sizeBytes())));
        }
        return sizes;
    }

    private static Proposal describe(
            ClusterImage image, RebalanceProposal proposal, Map<PartitionName, Long> sizes, int brokers) {
        List<ProposedMove> partitions = new ArrayList<>();
        long copiedBytes = 0;
        int moving = 0;
        for (Move move : proposal.moves()) {
            long size = sizes.getOrDefault(move.partition(), 0L);
            copiedBytes += size
                    * move.to().stream()
                            .filter(node -> !move.from().contains(node))
                            .count();
            moving += move.from().equals(move.to()) ? 0 : 1;
            partitions.add(new ProposedMove(
                    move.partition().topic(),
                    move.partition().partition(),
                    move.leader(),
                    move.from(),
                    move.to(),
                    sizes.get(move.partition()),
                    skipReason(image, move, brokers).orElse(null)));
        }
        return new Proposal(partitions, moving, copiedBytes, brokers(image, proposal));
    }

    /** Returns why a partition is not moved, unless it is already in the right place. */
    private static Optional<String> skipReason(ClusterImage image, Move move, int brokers) {
        int copies = move.from().size();
        if (!move.to().equals(move.from())) {
            return Optional.empty();
        }
        if (move.leader() == PartitionRegistration.NO_LEADER) {
            String away = move.from().stream()
                    .filter(node -> !isActive(image, node))
                    .map(String::valueOf)
                    .collect(Collectors.joining(", "));
            return Optional.of("The partition is offline and cannot be reassigned. Its data is on broker " + away
                    + ". Restart that broker to bring the partition online, then reassign it.");
        }
        return copies > brokers
                ? Optional.of("Replication factor " + copies
                        + " is larger than the number of available brokers with free disk space (" + brokers
                        + "). Start the brokers that are down, free disk space, or add a broker.")
                : Optional.empty();
    }

    private static boolean isActive(ClusterImage image, int node) {
        BrokerRegistration broker = image.brokers().get(node);
        return broker != null && broker.active();
    }

    /** Returns each broker's cluster-wide leader and replica counts, before and after. */
    private static List<ProposedLoad> brokers(ClusterImage image, RebalanceProposal proposal) {
        Map<PartitionName, List<Integer>> moved = proposal.moves().stream()
                .filter(move -> !move.to().equals(move.from()))
                .collect(Collectors.toMap(Move::partition, Move::to));
        Map<Integer, int[]> counts = new HashMap<>();
        image.topicsByName()
                .values()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    List<Integer> then = moved.get(new PartitionName(topic.name(), partition.partition()));
                    List<Integer> now = partition.targetReplicas();
                    count(counts, partition.leader(), 0);
                    count(counts, then == null ? partition.leader() : then.get(0), 1);
                    now.forEach(node -> count(counts, node, 2));
                    (then == null ? now : then).forEach(node -> count(counts, node, 3));
                }));
        return image.brokers().keySet().stream()
                .sorted()
                .map(node -> {
                    int[] of = counts.getOrDefault(node, new int[4]);
                    return new ProposedLoad(node, of[0], of[1], of[2], of[3]);
                })
                .toList();
    }

    private static void count(Map<Integer, int[]> counts, int node, int what) {
        if (node != PartitionRegistration.NO_LEADER) {
            counts.computeIfAbsent(node, first -> new int[4])[what]++;
        }
    }
}
