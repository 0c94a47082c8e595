package io.millrace.partition.leadership;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterImage;
import io.millrace.partition.HostedPartition;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Confirms a leader epoch by finding it in a metadata image that was current after the call. Every leader is elected by a metadata
 * commit, so this also excludes an unclean election, and the election of a replica that this broker has never heard of.
 * The followers could rule out neither.
 *
 * <p>Thread-safe because it has no mutable state.
 */
public final class LeaderEpochConfirmation implements LeadershipCheck {
    private static final Future<Optional<OperationError>> CONFIRMED = Future.succeededFuture(Optional.empty());

    private final Vertx vertx;
    private final Supplier<Future<Outcome<ClusterImage>>> currentImage;

    /** @param currentImage supplies an image with every commit from before the call, on the caller's context; never fails */
    public LeaderEpochConfirmation(Vertx vertx, Supplier<Future<Outcome<ClusterImage>>> currentImage) {
        this.vertx = vertx;
        this.currentImage = currentImage;
    }

    @Override
    public Future<Optional<OperationError>> verify(HostedPartition partition, int leaderEpoch) {
        if (partition.leadership().isSoleReplica()) {
            return CONFIRMED;
        }
        return currentImage
                .get()
                .compose(current -> current.fold(
                        image -> Future.succeededFuture(endedError(image, partition, leaderEpoch)),
                        noQuorum -> isLastEligibleReplica(partition, leaderEpoch)
                                .map(isLast -> isLast ? Optional.empty() : Optional.of(noQuorum))));
    }

    /**
     * Such a leader still accepts acks=all writes without a quorum. Only it can make another replica eligible, so only an operator
     * can replace it, by accepting the loss of records. Its owner is asked, because an ISR change may be in flight.
     */
    private Future<Boolean> isLastEligibleReplica(HostedPartition partition, int leaderEpoch) {
        if (!partition.isMajorityStopped() || partition.log().config().uncleanLeaderElectionEnable()) {
            return Future.succeededFuture(false);
        }
        return partition
                .call(vertx.getOrCreateContext(), writer -> writer.isLastEligibleReplica(leaderEpoch))
                .otherwise(false);
    }

    private static Optional<OperationError> endedError(ClusterImage image, HostedPartition partition, int leaderEpoch) {
        boolean isCurrent = image.topic(partition.topicId())
                .flatMap(topic -> topic.partition(partition.topicPartition().partition()))
                .filter(registration -> registration.leaderEpoch() == leaderEpoch)
                .isPresent();
        return isCurrent
                ? Optional.empty()
                : Optional.of(new OperationError(
                        Reason.NOT_LEADER,
                        "leader epoch " + leaderEpoch + " of " + partition.topicPartition()
                                + " has ended; refresh metadata and retry on the leader"));
    }
}
