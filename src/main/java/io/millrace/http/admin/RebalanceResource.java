package io.millrace.http.admin;

import static io.millrace.http.BodySchema.listOf;
import static io.millrace.http.BodySchema.number;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.text;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.placement.RebalanceProposal;
import io.millrace.metadata.controller.placement.RebalanceProposal.Move;
import io.millrace.metadata.controller.placement.RebalanceProposal.PartitionName;
import io.millrace.monitoring.LocalReplicas;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Proposes a balanced assignment of partitions to brokers, with the data to replicate and the resulting leader counts.
 * It does not start a reassignment. Thread-safe because it has no mutable state.
 */
public final class RebalanceResource {
    private static final String SIZES_HERE = "partition-sizes";
    private static final int MAX_PARTITION = 1_000_000;

    private final ClusterView cluster;
    private final LocalReplicas replicas;
    private final ScatterGather nodes;

    public RebalanceResource(ClusterView cluster, LocalReplicas replicas, ScatterGather nodes) {
        this.cluster = cluster;
        this.replicas = replicas;
        this.nodes = nodes;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.registerSync(SIZES_HERE, this::sizesHere);
        routes.post("/admin/reassignments/proposal", onCluster(ALTER), this::propose)
                .body(object().withRequired(
                                "partitions",
                                listOf(object().withRequired("topic", text()).withRequired("partition", number())))
                        .with("brokers", listOf(number()))
                        .with("replicas", number()))
                .readOnly();
    }

    private record RebalanceRequest(
            List<PartitionName> partitions, List<Integer> brokers, Optional<Integer> replicas) {}

    /**
     * Parses a body such as {@code {"partitions": [{"topic": "t", "partition": 0}], "brokers": [1, 2], "replicas": 2}}.
     * The last two fields are optional.
     */
    private static RebalanceRequest parseRequest(ApiRequest request) {
        JsonFields body = request.json();
        List<PartitionName> places = new ArrayList<>();
        for (JsonFields partition : body.objects("partitions")) {
            places.add(new PartitionName(
                    partition.requiredText("topic"), (int) partition.requiredNumber("partition", 0, MAX_PARTITION)));
            partition.rejectUnknownFields();
        }
        List<Integer> brokers = body.numbers("brokers");
        Optional<Integer> count = body.number("replicas", 1, Short.MAX_VALUE).map(Long::intValue);
        body.rejectUnknownFields();
        return new RebalanceRequest(places, brokers, count);
    }

    private Future<ApiReply> propose(ApiRequest request) {
        RebalanceRequest wish = parseRequest(request);
        ClusterImage image = cluster.image();
        List<Integer> ready = RebalanceProposal.candidates(image);
        List<Integer> brokers = wish.brokers().isEmpty() ? ready : wish.brokers();
        if (!ready.containsAll(brokers) || brokers.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "Some of the brokers " + brokers + " cannot accept partitions. Eligible brokers: " + ready + ".");
        }
        if (wish.replicas().filter(count -> count > brokers.size()).isPresent()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "Replication factor " + wish.replicas().get() + " is larger than the number of available brokers: "
                            + brokers + ".");
        }
        RebalanceProposal proposal = RebalanceProposal.of(image, wish.partitions(), brokers, wish.replicas());
        return nodes.query(SIZES_HERE, request).map(answers -> {
            Map<PartitionName, Long> sizes = new HashMap<>();
            answers.results().forEach(size -> sizes.put(parsePartition(size), size.getLong("size_bytes")));
            return ApiReply.json(toJson(image, proposal, sizes, brokers.size()));
        });
    }

    private static PartitionName parsePartition(JsonObject partition) {
        return new PartitionName(partition.getString("topic"), partition.getInteger("partition"));
    }

    private JsonArray sizesHere(ApiRequest request) {
        Set<PartitionName> wanted = new HashSet<>(parseRequest(request).partitions());
        JsonArray sizes = new JsonArray();
        for (String name : wanted.stream().map(PartitionName::topic).collect(Collectors.toSet())) {
            cluster.image().topic(name).map(replicas::of).orElse(List.of()).stream()
                    .filter(replica ->
                            replica.serves() && wanted.contains(new PartitionName(name, replica.partition())))
                    .forEach(replica -> sizes.add(new JsonObject()
                            .put("topic", name)
                            .put("partition", replica.partition())
                            .put("size_bytes", replica.sizeBytes())));
        }
        return sizes;
    }

    private static JsonObject toJson(
            ClusterImage image, RebalanceProposal proposal, Map<PartitionName, Long> sizes, int brokers) {
        JsonArray partitions = new JsonArray();
        long copiedBytes = 0;
        int moving = 0;
        for (Move move : proposal.moves()) {
            long size = sizes.getOrDefault(move.partition(), 0L);
            copiedBytes += size
                    * move.to().stream()
                            .filter(node -> !move.from().contains(node))
                            .count();
            moving += move.from().equals(move.to()) ? 0 : 1;
            partitions.add(new JsonObject()
                    .put("topic", move.partition().topic())
                    .put("partition", move.partition().partition())
                    .put("leader", move.leader())
                    .put("from", new JsonArray(move.from()))
                    .put("to", new JsonArray(move.to()))
                    .put("size_bytes", sizes.get(move.partition()))
                    .put("stays_because", skipReason(image, move, brokers).orElse(null)));
        }
        return new JsonObject()
                .put("partitions", partitions)
                .put("moving_partitions", moving)
                .put("copied_bytes", copiedBytes)
                .put("brokers", brokers(image, proposal));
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
    private static JsonArray brokers(ClusterImage image, RebalanceProposal proposal) {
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
        JsonArray brokers = new JsonArray();
        image.brokers().values().stream()
                .map(BrokerRegistration::nodeId)
                .sorted()
                .forEach(node -> {
                    int[] of = counts.getOrDefault(node, new int[4]);
                    brokers.add(new JsonObject()
                            .put("id", node)
                            .put("leads_before", of[0])
                            .put("leads_after", of[1])
                            .put("replicas_before", of[2])
                            .put("replicas_after", of[3]));
                });
        return brokers;
    }

    private static void count(Map<Integer, int[]> counts, int node, int what) {
        if (node != PartitionRegistration.NO_LEADER) {
            counts.computeIfAbsent(node, first -> new int[4])[what]++;
        }
    }
}
