package io.millrace.metadata.controller.proposal;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.WrappingEpoch;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.Elections;
import io.millrace.metadata.controller.replica.PartitionChangeBuilder;
import io.millrace.metadata.controller.replica.ReplicaPolicies;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Evaluates the ISR changes that partition leaders propose (KIP-497), and what replicas report about their logs. Thread-safe. */
public final class IsrDecisions {
    private final ReplicaPolicies policies;

    public IsrDecisions(BrokerConfig startup) {
        this.policies = new ReplicaPolicies(startup);
    }

    /** Accepts a proposal if its leader epoch and partition epoch are current and all proposed members are eligible. */
    public Decision<IsrOutcome> change(ClusterState state, IsrProposal proposal) {
        Optional<PartitionRegistration> found =
                state.image().topic(proposal.topicId()).flatMap(topic -> topic.partition(proposal.partition()));
        if (found.isEmpty()) {
            return reject(Reason.UNKNOWN_TOPIC_OR_PARTITION, "the partition was deleted");
        }
        PartitionRegistration current = found.get();
        List<Integer> isr = proposal.isr().stream().map(IsrMember::nodeId).toList();
        if (isRetry(proposal, current, isr)) {
            return unchanged(new IsrOutcome.Accepted(current));
        }
        if (current.leader() != proposal.leader()
                || current.leaderEpoch() != proposal.leaderEpoch()
                || current.partitionEpoch() != proposal.partitionEpoch()) {
            return unchanged(new IsrOutcome.Stale(current));
        }
        if (!isr.contains(proposal.leader()) || new HashSet<>(isr).size() != isr.size()) {
            return reject(Reason.INVALID_REQUEST, "the ISR must include the leader and must not contain duplicates");
        }
        PartitionChangeBuilder change = builder(state, proposal.topicId(), current);
        for (IsrMember member : proposal.isr()) {
            if (state.image().isDemoted(member.nodeId())
                    && !current.isr().contains(member.nodeId())
                    && change.canSpareDemoted(current.isr())) {
                return reject(Reason.INELIGIBLE_REPLICA, "broker " + member.nodeId() + " is demoted");
            }
            Optional<String> violation = ineligibilityReason(state.image().brokers(), current, member);
            if (violation.isPresent()) {
                return reject(Reason.INELIGIBLE_REPLICA, violation.get());
            }
        }
        PartitionRegistration changed = change.isr(isr).build();
        return new Decision<>(
                List.of(new PartitionChanged(proposal.topicId(), changed)), new IsrOutcome.Accepted(changed));
    }

    /**
     * Removes a broker from the ISR and ELR of each partition in which it lost records, if another replica can take over.
     * Partitions that it leads get a new leader immediately, since clients treat a leaderless partition as an error. If
     * another broker leads, the leader epoch is still incremented so that the leader forgets the replica's earlier
     * progress, and the replica can rejoin only based on what it has now.
     *
     * @param lost tests whether the broker lost records of a topic's partition
     */
    public Decision<Boolean> removeFromIsr(
            ClusterState state, int nodeId, BiPredicate<TopicRegistration, Integer> lost) {
        List<MetadataChange> changes = new ArrayList<>();
        for (TopicRegistration topic : state.image().topicsById().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                if (canLeaveIsr(state, partition, nodeId) && lost.test(topic, partition.partition())) {
                    changes.add(leaveIsr(state, topic.id(), partition, nodeId));
                }
            }
        }
        return new Decision<>(changes, !changes.isEmpty());
    }

    /**
     * Like {@link #removeFromIsr(ClusterState, int, BiPredicate)}, for one partition. The leader epoch is also
     * incremented for a follower outside the ISR, which the leader may be about to add.
     */
    public Decision<Boolean> removeFromIsr(ClusterState state, int nodeId, TopicId topicId, int partition) {
        List<MetadataChange> changes = state
                .image()
                .topic(topicId)
                .flatMap(topic -> topic.partition(partition))
                .filter(found -> canLeaveIsr(state, found, nodeId) || mayBeJoining(found, nodeId))
                .map(found -> leaveIsr(state, topicId, found, nodeId))
                .stream()
                .toList();
        return new Decision<>(changes, !changes.isEmpty());
    }

    private static boolean mayBeJoining(PartitionRegistration partition, int nodeId) {
        return partition.hasLeader() && partition.replicas().contains(nodeId) && !partition.isEligible(nodeId);
    }

    private static boolean canLeaveIsr(ClusterState state, PartitionRegistration partition, int nodeId) {
        if (!partition.isEligible(nodeId)) {
            return false;
        }
        List<Integer> activeElr = new Elections(state.image().brokers()).activeOf(partition.elr());
        return Stream.concat(partition.isr().stream(), activeElr.stream()).anyMatch(node -> node != nodeId);
    }

    private MetadataChange leaveIsr(ClusterState state, TopicId topicId, PartitionRegistration partition, int nodeId) {
        PartitionChangeBuilder change =
                builder(state, topicId, partition).disqualify(nodeId).fenceFollowers();
        if (partition.leader() == nodeId) {
            List<Integer> others =
                    partition.replicas().stream().filter(node -> node != nodeId).toList();
            new Elections(state.image().brokers()).electAmong(partition, others, change);
        }
        return new PartitionChanged(topicId, change.build());
    }

    /** The end of a log, read after its broker had applied a leader epoch without a leader. Immutable. */
    public record LogEndReport(PartitionId partition, int leaderEpoch, ElectionState.LogEnd end) {}

    /** Records log ends. Ignores those of an earlier leader epoch or broker process, since the log may have changed. */
    public Decision<Boolean> recordLogEnds(ClusterState state, UUID incarnation, List<LogEndReport> reports) {
        List<MetadataChange> changes = new ArrayList<>();
        for (LogEndReport report : reports) {
            TopicId topicId = report.partition().topicId();
            BrokerRegistration broker = state.image().brokers().get(report.end().nodeId());
            if (broker != null && broker.incarnation().equals(incarnation)) {
                state.image()
                        .topic(topicId)
                        .flatMap(topic -> topic.partition(report.partition().partition()))
                        .filter(partition -> !partition.hasLeader() && partition.leaderEpoch() == report.leaderEpoch())
                        .flatMap(partition -> builder(state, topicId, partition)
                                .logEnd(report.end())
                                .buildIfChanged())
                        .ifPresent(changed -> changes.add(new PartitionChanged(topicId, changed)));
            }
        }
        return new Decision<>(changes, !changes.isEmpty());
    }

    private PartitionChangeBuilder builder(ClusterState state, TopicId topicId, PartitionRegistration partition) {
        return new PartitionChangeBuilder(
                partition,
                policies.of(state.image(), state.image().topic(topicId).orElseThrow()));
    }

    /** Returns whether this is a retry of a proposal that has already been committed. */
    private static boolean isRetry(IsrProposal proposal, PartitionRegistration current, List<Integer> isr) {
        return current.leader() == proposal.leader()
                && current.leaderEpoch() == proposal.leaderEpoch()
                && current.partitionEpoch() == WrappingEpoch.next(proposal.partitionEpoch())
                && current.isr().equals(isr);
    }

    private static Optional<String> ineligibilityReason(
            Map<Integer, BrokerRegistration> brokers, PartitionRegistration partition, IsrMember member) {
        int node = member.nodeId();
        BrokerRegistration broker = brokers.get(node);
        if (!partition.replicas().contains(node)) {
            return Optional.of("broker " + node + " is not a replica of the partition");
        }
        if (broker == null) {
            return Optional.of("broker " + node + " is not registered");
        }
        if (node != partition.leader() && !broker.active()) {
            return Optional.of("broker " + node + " is " + broker.state());
        }
        if (member.brokerEpoch() != IsrMember.ANY_EPOCH && member.brokerEpoch() != broker.brokerEpoch()) {
            return Optional.of("broker " + node + " has restarted: its broker epoch is " + broker.brokerEpoch()
                    + ", but the leader expected " + member.brokerEpoch());
        }
        return Optional.empty();
    }

    private static Decision<IsrOutcome> unchanged(IsrOutcome outcome) {
        return new Decision<>(List.of(), outcome);
    }

    private static Decision<IsrOutcome> reject(Reason reason, String message) {
        return unchanged(new IsrOutcome.Rejected(new OperationError(reason, message)));
    }
}
