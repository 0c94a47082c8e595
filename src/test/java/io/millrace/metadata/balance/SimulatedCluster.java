package io.millrace.metadata.balance;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.DynamicConfigs;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.balance.BalanceInput.RecentMove;
import io.millrace.metadata.balance.BalanceSettings.Mode;
import io.millrace.metadata.controller.placement.ReplicaPlacement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Brokers, disks and partitions that carry out the real planner's moves. Replicas take time to move, reports are
 * several seconds old, and every move is checked against the rules that hold for all moves.
 */
final class SimulatedCluster {
    static final long MINUTE = 60_000;
    static final long HOUR = 60 * MINUTE;
    static final long MB = 1L << 20;
    static final long GB = 1L << 30;
    static final long TB = 1L << 40;

    private static final long REPORT_AGE_MS = 5_000;
    private static final long DELETE_DELAY_MS = MINUTE;
    private static final long RECEIVED_BYTES_PER_SECOND = 100 * MB;

    final Map<Integer, Node> nodes = new TreeMap<>();
    final Map<PartitionId, Partition> partitions = new LinkedHashMap<>();
    final List<Move> moves = new ArrayList<>();
    final BalancePlanner planner = new BalancePlanner();
    BalanceSettings settings = BalanceSettings.defaults(Mode.ON);
    BalancePlan lastPlan = BalancePlan.EMPTY;
    long nowMs;
    long tickMs = MINUTE;

    /** Sets the partitions' sizes and rates for a time. */
    LongConsumer workload = timeMs -> {};

    private final Map<String, List<Partition>> topics = new LinkedHashMap<>();
    private final Map<Move, Double> bytesCopied = new LinkedHashMap<>();
    private final List<RecentMove> recent = new ArrayList<>();
    private final Map<Integer, Long> downSinceMs = new HashMap<>();

    /** A broker. A partition is in the directory with its number modulo the number of directories. */
    static final class Node {
        BrokerRegistration registration;
        final long dirCapacityBytes;
        int dirs = 1;
        long otherBytes;
        long extraReportAgeMs;
        boolean reports = true;
        final Set<Integer> cordonedDirs = new HashSet<>();

        Node(BrokerRegistration registration, long dirCapacityBytes) {
            this.registration = registration;
            this.dirCapacityBytes = dirCapacityBytes;
        }
    }

    static final class Partition {
        final PartitionId id;
        final String topic;
        PartitionRegistration state;
        long sizeBytes;
        long bytesIn;
        long bytesOut;

        Partition(PartitionId id, String topic, List<Integer> replicas) {
            this.id = id;
            this.topic = topic;
            this.state = new PartitionRegistration(id.partition(), replicas.get(0), 0, 0, replicas, replicas);
        }
    }

    Node node(int id) {
        return requireNonNull(nodes.get(id));
    }

    private Partition partition(Move move) {
        return requireNonNull(partitions.get(move.id()));
    }

    Node addBroker(int id, long capacityBytes) {
        return addBroker(id, Optional.empty(), capacityBytes);
    }

    Node addBroker(int id, String rack, long capacityBytes) {
        return addBroker(id, Optional.of(rack), capacityBytes);
    }

    private Node addBroker(int id, Optional<String> rack, long capacityBytes) {
        Node node = new Node(new BrokerRegistration(id, List.of(), rack), capacityBytes);
        nodes.put(id, node);
        return node;
    }

    /** Creates a topic with the controller's own assignment. */
    List<Partition> addTopic(String name, int count, int replicationFactor, long sizeBytes, long bytesIn) {
        ClusterImage brokers = new ClusterImage("c", 1, 1, registrations(), Map.of(), Map.of(), DynamicConfigs.NONE);
        List<List<Integer>> assignment = new ArrayList<>();
        new ReplicaPlacement(brokers).place(name, 0, count, replicationFactor).map(placed -> {
            placed.forEach(partition -> assignment.add(partition.replicas()));
            return placed;
        });
        assertThat(assignment).hasSize(count);
        return addTopic(name, assignment, sizeBytes, bytesIn);
    }

    List<Partition> addTopic(String name, List<List<Integer>> assignment, long sizeBytes, long bytesIn) {
        TopicId id = new TopicId(7, topics.size() + 2L);
        List<Partition> created = new ArrayList<>();
        for (List<Integer> replicas : assignment) {
            Partition partition = new Partition(new PartitionId(id, created.size()), name, replicas);
            partition.sizeBytes = sizeBytes;
            partition.bytesIn = bytesIn;
            created.add(partition);
            partitions.put(partition.id, partition);
        }
        topics.put(name, created);
        return created;
    }

    void stop(int id) {
        node(id).registration = node(id).registration.withState(State.FENCED);
        downSinceMs.put(id, nowMs);
        for (Partition partition : partitions.values()) {
            PartitionRegistration state = partition.state;
            List<Integer> isr = without(state.isr(), id);
            if (isr.isEmpty()) {
                partition.state = state.withLeader(PartitionRegistration.NO_LEADER, state.isr());
            } else {
                partition.state = state.leader() == id ? state.withLeader(isr.get(0), isr) : state.withIsr(isr);
            }
        }
    }

    /** Runs for this long, and returns the moves that were started. */
    List<Move> run(long durationMs) {
        int before = moves.size();
        for (long endMs = nowMs + durationMs; nowMs < endMs; ) {
            advance(tickMs - REPORT_AGE_MS);
            workload.accept(nowMs);
            Map<Integer, BrokerReport> reports = reports();
            advance(REPORT_AGE_MS);
            lastPlan = planner.plan(input(reports));
            lastPlan.cancellations().forEach(cancellation -> cancel(cancellation.move()));
            lastPlan.moves().forEach(move -> start(move, reports));
        }
        return List.copyOf(moves.subList(before, moves.size()));
    }

    BalanceInput input() {
        return input(reports());
    }

    private BalanceInput input(Map<Integer, BrokerReport> reports) {
        Map<String, TopicRegistration> byName = new LinkedHashMap<>();
        Map<TopicId, TopicRegistration> byId = new LinkedHashMap<>();
        topics.forEach((name, list) -> {
            List<PartitionRegistration> states = new ArrayList<>(list.size());
            list.forEach(partition -> states.add(partition.state));
            TopicRegistration topic = new TopicRegistration(list.get(0).id.topicId(), name, Map.of(), states);
            byName.put(name, topic);
            byId.put(topic.id(), topic);
        });
        recent.removeIf(move -> nowMs - move.endedAtMs() > settings.cooldownMs());
        ClusterImage image = new ClusterImage("c", 1, 1, registrations(), byName, byId, DynamicConfigs.NONE);
        return new BalanceInput(
                image, nowMs, reports, downSinceMs, List.copyOf(bytesCopied.keySet()), recent, settings);
    }

    private Map<Integer, BrokerRegistration> registrations() {
        Map<Integer, BrokerRegistration> all = new HashMap<>();
        nodes.forEach((id, node) -> all.put(id, node.registration));
        return all;
    }

    /** A broker with one directory lists only the partitions that it leads. */
    Map<Integer, BrokerReport> reports() {
        int ids = nodes.keySet().stream().max(Integer::compare).orElseThrow() + 1;
        long[][] used = new long[ids][];
        List<List<BrokerReport.Replica>> replicas = Stream.<List<BrokerReport.Replica>>generate(ArrayList::new)
                .limit(ids)
                .toList();
        nodes.forEach((id, node) -> used[id] = new long[node.dirs]);
        for (Partition partition : partitions.values()) {
            for (int at = 0; at < partition.state.replicas().size(); at++) {
                int id = partition.state.replicas().get(at);
                int dir = partition.id.partition() % used[id].length;
                used[id][dir] += partition.state.adding().contains(id) ? 0 : partition.sizeBytes;
                if (partition.state.leader() == id || used[id].length > 1) {
                    replicas.get(id)
                            .add(new BrokerReport.Replica(
                                    partition.id, dir, partition.sizeBytes, partition.bytesIn, partition.bytesOut));
                }
            }
        }
        bytesCopied.forEach(
                (move, bytes) -> used[move.to()][move.id().partition() % used[move.to()].length] += bytes.longValue());
        for (RecentMove ended : recent) {
            Move move = ended.move();
            if (nowMs - ended.endedAtMs() < DELETE_DELAY_MS
                    && !partition(move).state.replicas().contains(move.from())) {
                used[move.from()][move.id().partition() % used[move.from()].length] += move.bytes();
            }
        }
        Map<Integer, BrokerReport> reports = new HashMap<>();
        nodes.forEach((id, node) -> {
            List<BrokerReport.LogDir> dirs = new ArrayList<>();
            for (int dir = 0; dir < node.dirs; dir++) {
                dirs.add(new BrokerReport.LogDir(
                        "/data/" + dir,
                        node.dirCapacityBytes,
                        used[id][dir] + node.otherBytes,
                        node.cordonedDirs.contains(dir)));
            }
            if (node.reports && node.registration.active()) {
                reports.put(id, new BrokerReport(REPORT_AGE_MS + node.extraReportAgeMs, dirs, replicas.get(id)));
            }
        });
        return reports;
    }

    private void start(Move move, Map<Integer, BrokerReport> reports) {
        Partition partition = partition(move);
        PartitionRegistration state = partition.state;
        Node target = node(move.to());
        assertThat(state.reassigning()).isFalse();
        assertThat(state.replicas()).isEqualTo(move.before());
        assertThat(move.after()).hasSameSizeAs(move.before()).doesNotHaveDuplicates();
        assertThat(target.registration.active() && !target.registration.draining())
                .isTrue();
        assertThat(target.cordonedDirs).hasSizeLessThan(target.dirs);
        assertThat(racks(move.after())).isGreaterThanOrEqualTo(racks(move.before()));
        moves.add(move);
        if (move.kind() == Move.Kind.LEADER) {
            assertThat(state.leader()).isEqualTo(move.from());
            assertThat(state.isr()).contains(move.to());
            partition.state = state.withReplicas(move.after(), state.isr(), move.to(), List.of(), List.of());
            recent.add(new RecentMove(move, nowMs));
            return;
        }
        assertThat(requireNonNull(reports.get(move.to())).logDirs())
                .allMatch(dir -> dir.cordoned() || dir.usedBytes() + move.bytes() <= dir.capacityBytes() * 0.8);
        List<Integer> all = new ArrayList<>(move.after());
        all.add(move.from());
        partition.state =
                state.withReplicas(all, state.isr(), state.leader(), List.of(move.to()), List.of(move.from()));
        bytesCopied.put(move, 0.0);
        assertThat(bytesCopied.keySet().stream()
                        .filter(other -> other.to() == move.to())
                        .count())
                .isLessThanOrEqualTo(settings.maxMovesPerBroker());
    }

    private void cancel(Move move) {
        Partition partition = partition(move);
        PartitionRegistration state = partition.state;
        partition.state = state.withReplicas(move.before(), state.isr(), state.leader(), List.of(), List.of());
        bytesCopied.remove(move);
        recent.add(new RecentMove(move, nowMs));
    }

    /** The moves to one broker share its bandwidth. */
    private void advance(long elapsedMs) {
        nowMs += elapsedMs;
        Map<Integer, Integer> receiving = new HashMap<>();
        bytesCopied.keySet().forEach(move -> receiving.merge(move.to(), 1, Integer::sum));
        for (Move move : List.copyOf(bytesCopied.keySet())) {
            Partition partition = partition(move);
            double bytes = RECEIVED_BYTES_PER_SECOND * (elapsedMs / 1000.0) / receiving.getOrDefault(move.to(), 1);
            if (node(move.to()).registration.active()
                    && partition.state.hasLeader()
                    && bytesCopied.merge(move, bytes, Double::sum) >= partition.sizeBytes) {
                List<Integer> isr = new ArrayList<>(without(partition.state.isr(), move.from()));
                isr.add(move.to());
                int leader = isr.contains(partition.state.leader())
                        ? partition.state.leader()
                        : move.after().stream()
                                .filter(isr::contains)
                                .findFirst()
                                .orElseThrow();
                partition.state = partition.state.withReplicas(move.after(), isr, leader, List.of(), List.of());
                bytesCopied.remove(move);
                recent.add(new RecentMove(move, nowMs));
            }
        }
    }

    private static List<Integer> without(List<Integer> ids, int id) {
        return ids.stream().filter(other -> other != id).toList();
    }

    long racks(List<Integer> replicas) {
        return replicas.stream()
                .map(id -> node(id).registration.rack().orElse("broker " + id))
                .distinct()
                .count();
    }

    List<Partition> replicasOn(int id) {
        return partitions.values().stream()
                .filter(partition -> partition.state.replicas().contains(id))
                .toList();
    }

    List<Partition> leadersOn(int id) {
        return partitions.values().stream()
                .filter(partition -> partition.state.leader() == id)
                .toList();
    }

    /** Returns the usage of the fullest directory of these brokers' reports, in percent. */
    static double maxDiskPercent(Stream<BrokerReport> reports) {
        return reports.flatMap(report -> report.logDirs().stream())
                .mapToDouble(dir -> 100.0 * dir.usedBytes() / dir.capacityBytes())
                .max()
                .orElseThrow();
    }

    double diskPercent(int id) {
        return maxDiskPercent(Stream.of(reports().get(id)));
    }
}
