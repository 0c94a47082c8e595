package io.millrace.coordinator.epoch;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.epoch.LeaderEpochRpc.PartitionEpoch;
import io.millrace.coordinator.runtime.LeadershipCheck;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Confirms that a leader epoch is still current without relying on clocks, in one of two ways.
 *
 * <ol> <li>Every follower that may be in sync confirms that it follows in the epoch. The next leader is one of them,
 * and it stops following before it leads. This is the normal path and needs no disk I/O. <li>If a follower is
 * unresponsive or behind, a no-op is committed to the metadata, conditional on the epoch. Waiting for that follower
 * would not help: only a write removes it from the ISR, and there may be none. </ol>
 *
 * <p>Thread-safe because it has no mutable state.
 */
public final class LeaderEpochConfirmation implements LeadershipCheck {
    private static final long FOLLOWER_TIMEOUT_MS = 500;

    private final Clock clock;
    private final ClusterView cluster;
    private final MetadataCommands metadata;
    private final HostedPartitions partitions;
    private final PeerCalls peers;

    public LeaderEpochConfirmation(
            Clock clock, ClusterView cluster, MetadataCommands metadata, HostedPartitions partitions, PeerCalls peers) {
        this.clock = clock;
        this.cluster = cluster;
        this.metadata = metadata;
        this.partitions = partitions;
        this.peers = peers;
    }

    /** Starts serving requests from leaders. */
    public Future<Void> serve() {
        return peers.serve(LeaderEpochRpc.KIND, term -> Future.succeededFuture(Outcome.done(follows(term))));
    }

    private boolean follows(PartitionEpoch term) {
        return partitions
                .find(term.topicId(), term.partition())
                .map(HostedPartition::followerPosition)
                .filter(position -> position.following() && position.point().leaderEpoch() == term.leaderEpoch())
                .isPresent();
    }

    @Override
    public Future<Optional<OperationError>> verify(
            Context caller, HostedPartition partition, int leaderEpoch, long deadlineNanos) {
        if (!canQueryFollowers() && partition.isolationError().isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        PartitionEpoch term = new PartitionEpoch(
                partition.topicId(), partition.topicPartition().partition(), leaderEpoch);
        return partition
                .possibleSuccessors(caller, leaderEpoch)
                .compose(whileLeading -> whileLeading.isEmpty()
                        ? Future.succeededFuture(epochEndedError(term))
                        : confirm(partition, term, whileLeading.get(), deadlineNanos))
                .otherwise(failed -> verify("leadership could not be confirmed: " + failed.getMessage()));
    }

    /** Followers are not queried on a standalone broker, or until the cluster has recorded its feature level. */
    private boolean canQueryFollowers() {
        return cluster.controllerEpoch() > 0 && cluster.featureLevel() >= ChangeKind.LEADER_EPOCH_CHECKS.number();
    }

    private Future<Optional<OperationError>> confirm(
            HostedPartition partition, PartitionEpoch term, List<Integer> successors, long deadlineNanos) {
        Optional<OperationError> separated = successors.isEmpty() ? Optional.empty() : partition.isolationError();
        if (separated.isPresent() || !canQueryFollowers()) {
            return Future.succeededFuture(separated);
        }
        return peers.callEach(successors, LeaderEpochRpc.KIND, term, FOLLOWER_TIMEOUT_MS)
                .compose(follows -> follows.keySet().containsAll(successors) && !follows.containsValue(false)
                        ? Future.succeededFuture(Optional.empty())
                        : confirmByMetadata(term, deadlineNanos));
    }

    private Future<Optional<OperationError>> confirmByMetadata(PartitionEpoch term, long deadlineNanos) {
        long leftMs = Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - clock.nowNanos()));
        return metadata.submit(state -> decide(state, term))
                .timeout(leftMs, TimeUnit.MILLISECONDS)
                .map(outcome -> outcome instanceof Outcome.Refused<Optional<OperationError>> refused
                        ? Optional.of(refused.error())
                        : outcome.orElseThrow());
    }

    private static Decision<Optional<OperationError>> decide(ClusterState state, PartitionEpoch term) {
        boolean goesOn = state.image()
                .topic(term.topicId())
                .flatMap(topic -> topic.partition(term.partition()))
                .filter(partition -> partition.leaderEpoch() == term.leaderEpoch())
                .isPresent();
        return goesOn
                ? new Decision<>(List.of(FeatureLevelDecisions.noOpChange(state)), Optional.empty())
                : new Decision<>(List.of(), epochEndedError(term));
    }

    private static Optional<OperationError> epochEndedError(PartitionEpoch term) {
        return verify("leader epoch " + term.leaderEpoch() + " has ended");
    }

    private static Optional<OperationError> verify(String why) {
        return Optional.of(new OperationError(Reason.NOT_LEADER, why));
    }
}
