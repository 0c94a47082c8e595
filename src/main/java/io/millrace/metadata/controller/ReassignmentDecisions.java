package io.millrace.metadata.controller;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.placement.Cordons;
import io.millrace.metadata.controller.replica.LogComparison;
import io.millrace.metadata.controller.replica.PartitionChangeBuilder;
import io.millrace.metadata.controller.replica.ReplicaPolicies;
import io.millrace.metadata.controller.replica.ReplicaPolicy;
import io.millrace.metadata.controller.replica.ReplicaRemoval;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Evaluates partition reassignments (KIP-455) and explicitly requested leader elections. Thread-safe. */
final class ReassignmentDecisions {
    private final ReplicaPolicies policies;

    ReassignmentDecisions(BrokerConfig startup) {
        this.policies = new ReplicaPolicies(startup);
    }

    /** Starts a reassignment, changes the target of one in progress, or cancels it. */
    Outcome<PartitionChanged> alter(ClusterImage image, AlterReassignment command) {
        Optional<TopicRegistration> topic = image.topic(command.topic());
        Optional<PartitionRegistration> partition = partition(topic, command.partition());
        if (topic.isEmpty() || partition.isEmpty()) {
            return unknownPartition(command.topic(), command.partition());
        }
        if (topic.get().isView()) {
            return Outcome.refused(Reason.INVALID_TOPIC, topic.get().viewMessage("reassign the partitions of"));
        }
        ReplicaPolicy policy = policies.of(image, topic.get());
        Outcome<PartitionRegistration> changed = command.replicas().isPresent()
                ? move(image, partition.get(), policy, command.replicas().get(), command.allowReplicaCountChange())
                : cancel(image, partition.get(), policy);
        return changed.map(registration -> new PartitionChanged(topic.get().id(), registration));
    }

    /** Runs the type of leader election that the command requests. */
    Outcome<PartitionChanged> elect(ClusterImage image, ElectLeader command) {
        Optional<TopicRegistration> topic = image.topic(command.topic());
        Optional<PartitionRegistration> found = partition(topic, command.partition());
        if (topic.isEmpty() || found.isEmpty()) {
            return unknownPartition(command.topic(), command.partition());
        }
        if (topic.get().isView()) {
            return Outcome.refused(Reason.INVALID_TOPIC, topic.get().viewMessage("elect leaders for"));
        }
        PartitionRegistration partition = found.get();
        Elections elections = new Elections(image.brokers());
        Outcome<PartitionRegistration> elected = command.kind() == ElectLeader.Kind.PREFERRED
                ? preferred(elections, partition, policies.of(image, topic.get()))
                : unclean(elections, partition, policies.of(image, topic.get()));
        return elected.map(registration -> new PartitionChanged(topic.get().id(), registration));
    }

    private static Outcome<PartitionRegistration> preferred(
            Elections elections, PartitionRegistration partition, ReplicaPolicy policy) {
        int preferred = partition.targetReplicas().get(0);
        if (partition.leader() == preferred) {
            return Outcome.refused(
                    Reason.ELECTION_NOT_NEEDED,
                    "The preferred replica, broker " + preferred + ", is already the leader.");
        }
        return elections
                .electPreferred(partition)
                .<Outcome<PartitionRegistration>>map(Outcome::done)
                .orElseGet(() -> Outcome.refused(
                        Reason.PREFERRED_LEADER_NOT_AVAILABLE,
                        partition.hasLeader()
                                ? "The preferred replica, broker " + preferred
                                        + ", is not in the ISR or is not ready to become leader."
                                : describeOffline(elections, partition, policy)));
    }

    /** Also the plan of {@code partition elect --unclean}, since the Kafka protocol has no dry run for elections. */
    private static String describeOffline(Elections elections, PartitionRegistration partition, ReplicaPolicy policy) {
        return "The partition is offline: "
                + LogComparison.describe(partition, elections.activeOf(partition.replicas())) + "."
                + elections
                        .reconcile(partition, policy)
                        .or(() -> elections.electUnclean(partition, policy))
                        .map(elected -> " An unclean election would elect broker " + elected.leader() + ".")
                        .orElse("");
    }

    private static Outcome<PartitionRegistration> unclean(
            Elections elections, PartitionRegistration partition, ReplicaPolicy policy) {
        if (partition.hasLeader()) {
            return Outcome.refused(
                    Reason.ELECTION_NOT_NEEDED,
                    "The partition already has a leader, broker " + partition.leader() + ".");
        }
        List<Integer> awaited = elections.awaitedReports(partition);
        return elections
                .reconcile(partition, policy)
                .or(() -> elections.electUnclean(partition, policy))
                .<Outcome<PartitionRegistration>>map(Outcome::done)
                .orElseGet(() -> awaited.isEmpty()
                        ? Outcome.refused(
                                Reason.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                                "None of the replicas " + partition.replicas() + " is online.")
                        : Outcome.refused(
                                Reason.TIMED_OUT,
                                "Brokers " + awaited
                                        + " have not reported their log end offsets yet. Retry the election."));
    }

    private static Outcome<PartitionRegistration> move(
            ClusterImage image,
            PartitionRegistration partition,
            ReplicaPolicy policy,
            List<Integer> target,
            boolean anyCount) {
        String violation = validationError(image, target);
        if (!violation.isEmpty()) {
            return Outcome.refused(Reason.INVALID_REPLICA_ASSIGNMENT, violation);
        }
        for (int added : without(target, partition.replicas())) {
            if (Cordons.isCordoned(image, added)) {
                return Outcome.refused(
                        Reason.INVALID_REPLICA_ASSIGNMENT, "Cannot add a replica: " + Cordons.rejection(added));
            }
        }
        List<Integer> settled = partition.originalReplicas();
        if (!anyCount && target.size() != settled.size()) {
            return Outcome.refused(
                    Reason.INVALID_REPLICATION_FACTOR,
                    "The replication factor would change from %s to %s, which the request does not allow."
                            .formatted(settled.size(), target.size()));
        }
        List<Integer> adding = without(target, settled);
        List<Integer> removing = without(partition.replicas(), target);
        // Replicas that only an earlier target added never count as original ones. They stay while their logs may
        // matter.
        for (Integer abandoned : without(partition.adding(), target)) {
            if (partition.hasLeader() && !partition.isEligible(abandoned)) {
                removing.remove(/* element */ abandoned);
            } else {
                adding.add(abandoned);
            }
        }
        List<Integer> all = Stream.concat(target.stream(), removing.stream()).toList();
        return Outcome.done(new PartitionChangeBuilder(partition, policy)
                .replicas(all, adding, removing)
                .build());
    }

    private static Outcome<PartitionRegistration> cancel(
            ClusterImage image, PartitionRegistration partition, ReplicaPolicy policy) {
        if (!partition.reassigning()) {
            return Outcome.refused(
                    Reason.NO_REASSIGNMENT_IN_PROGRESS, "No reassignment is in progress for this partition.");
        }
        List<Integer> original = partition.originalReplicas();
        List<Integer> awaited = ReplicaRemoval.awaited(partition, original, policy.minInsyncReplicas());
        if (!partition.adding().isEmpty() && !awaited.isEmpty()) {
            return Outcome.refused(
                    Reason.INVALID_REPLICA_ASSIGNMENT,
                    ("Cannot cancel the reassignment: without the replicas %s that it added, too few are in sync, so records"
                                    + " could be lost. Wait until brokers %s are in sync, or reassign the partition to %s, which waits for them.")
                            .formatted(partition.adding(), awaited, original));
        }
        return Outcome.done(new Elections(image.brokers()).endReassignment(partition, policy, original));
    }

    private static String validationError(ClusterImage image, List<Integer> target) {
        if (target.isEmpty()) {
            return "The replica list is empty.";
        }
        if (new HashSet<>(target).size() != target.size()) {
            return "The replica list " + target + " contains duplicate brokers.";
        }
        List<Integer> unknown = target.stream()
                .filter(node -> !image.brokers().containsKey(node))
                .toList();
        return unknown.isEmpty() ? "" : "Brokers " + unknown + " are not registered.";
    }

    private static List<Integer> without(List<Integer> nodes, List<Integer> taken) {
        List<Integer> left = new ArrayList<>(nodes);
        left.removeAll(taken);
        return left;
    }

    private static Optional<PartitionRegistration> partition(Optional<TopicRegistration> topic, int partition) {
        return topic.flatMap(found -> found.partition(partition));
    }

    private static Outcome<PartitionChanged> unknownPartition(String topic, int partition) {
        return Outcome.refused(
                Reason.UNKNOWN_TOPIC_OR_PARTITION, "Partition " + topic + "-" + partition + " does not exist.");
    }
}
