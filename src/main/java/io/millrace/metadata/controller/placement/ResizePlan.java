package io.millrace.metadata.controller.placement;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.placement.RebalanceProposal.Move;
import io.millrace.metadata.controller.placement.RebalanceProposal.PartitionName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The reassignments that separate an image from the goal of a {@link Resize}. Pure, and immutable once constructed. */
public final class ResizePlan {
    private final Resize resize;
    private final PlacementPlanner planner;
    private final BrokerCounts counts;
    private final StalledReassignments stalled;
    private final List<Move> moves = new ArrayList<>();
    private final Map<String, FactorChange> factorChanges = new TreeMap<>();
    private final Map<String, List<PartitionName>> blocked = new TreeMap<>();
    private int inProgress;

    /** A topic whose replication factor changes. Immutable. */
    public record FactorChange(String topic, int from, int to) {}

    public ResizePlan(BrokerConfig config, ClusterImage image, Resize resize) {
        this.resize = resize;
        planner = PlacementPlanner.draining(image, resize.leaving());
        counts = BrokerCounts.of(image);
        stalled = new StalledReassignments(config, image);
        image.topicsByName().values().stream()
                .filter(topic -> !(resize instanceof Resize.Replicate replicate)
                        || replicate.topics().contains(topic.name()))
                .sorted(Comparator.comparing(TopicRegistration::name))
                .forEach(topic -> topic.partitions().forEach(partition -> plan(topic, partition)));
    }

    private void plan(TopicRegistration topic, PartitionRegistration partition) {
        PartitionName name = new PartitionName(topic.name(), partition.partition());
        boolean leaves = !Collections.disjoint(partition.replicas(), resize.leaving());
        if (resize instanceof Resize.Shrink && !leaves) {
            return;
        }
        List<Integer> current = partition.targetReplicas();
        int factor = targetFactor(current);
        if (factor != current.size()) {
            factorChanges.putIfAbsent(name.topic(), new FactorChange(name.topic(), current.size(), factor));
        }
        // A move onto a leaving broker is redirected, because that broker may never return.
        if (partition.reassigning() && Collections.disjoint(partition.adding(), resize.leaving())) {
            stalled.reason(topic, partition).ifPresentOrElse(why -> block(name, why), () -> inProgress++);
        } else if (leaves || factor != current.size()) {
            PlacementPlanner.Target target = planner.reassign(partition, factor, counts::replicasOn);
            target.obstacle().ifPresentOrElse(why -> block(name, why), () -> move(name, partition, target.replicas()));
        }
    }

    private int targetFactor(List<Integer> current) {
        return switch (resize) {
            case Resize.Replicate replicate -> replicate.replicationFactor();
            case Resize.Grow grow -> Math.max(current.size(), grow.replicationFactor());
            case Resize.Shrink _ -> {
                Set<Integer> hosts = new HashSet<>(planner.eligible());
                current.stream().filter(node -> !planner.isDraining(node)).forEach(hosts::add);
                yield Math.max(1, Math.min(current.size(), hosts.size()));
            }
        };
    }

    private void block(PartitionName name, String why) {
        blocked.computeIfAbsent(why, first -> new ArrayList<>()).add(name);
    }

    private void move(PartitionName name, PartitionRegistration partition, List<Integer> replicas) {
        List<Integer> target = new ArrayList<>(replicas);
        if (resize instanceof Resize.Grow) {
            spreadLeader(target, name);
        }
        counts.move(partition.targetReplicas(), target);
        moves.add(new Move(name, partition.leader(), partition.targetReplicas(), target));
    }

    /** Rotates the preferred leader through each topic's partitions, as long as that relieves the current one. */
    private void spreadLeader(List<Integer> target, PartitionName name) {
        int next = target.stream()
                .sorted()
                .toList()
                .get(Math.floorMod(name.topic().hashCode() + name.partition(), target.size()));
        if (counts.leadersOn(next) < counts.leadersOn(target.get(0))) {
            Collections.swap(target, 0, target.indexOf(next));
        }
    }

    /** Returns the brokers that may be assigned replicas after the resize. */
    public List<Integer> eligibleBrokers() {
        return planner.eligible();
    }

    /** Returns the reassignments that can start now. */
    public List<Move> moves() {
        return Collections.unmodifiableList(moves);
    }

    public List<FactorChange> factorChanges() {
        return List.copyOf(factorChanges.values());
    }

    /** Returns the partitions that cannot make progress, by reason. */
    public Map<String, List<PartitionName>> blocked() {
        return Collections.unmodifiableMap(blocked);
    }

    /** Returns the number of running reassignments that the goal depends on. */
    public int inProgress() {
        return inProgress;
    }

    /** Returns the number of partitions that have not reached the goal. */
    public int remaining() {
        return moves.size()
                + inProgress
                + blocked.values().stream().mapToInt(List::size).sum();
    }
}
