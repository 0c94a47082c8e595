package io.millrace.server.member;

import io.millrace.common.OperationError;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.broker.Membership;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether this broker is partitioned from the majority of the cluster. While it is, its view of the ISRs cannot
 * change, and other brokers may have been elected for its partitions. Thread-safe because it publishes one immutable
 * value, and each check, whether triggered by a membership or a metadata change, reads the current state of both.
 */
public final class MajorityMonitor implements ImageListener, Supplier<Optional<OperationError>> {
    private static final Logger log = LoggerFactory.getLogger(MajorityMonitor.class);

    private static final OperationError SILENT_MAJORITY_ERROR = new OperationError(
            OperationError.Reason.SEPARATED,
            "this broker has not heard from a majority of the brokers for several seconds, so leadership may have"
                    + " moved: refresh metadata from another broker");

    private final Membership membership;
    private final ClusterView cluster;
    private final ProcessPauseDetector processPauseDetector;
    private volatile Optional<OperationError> error = Optional.empty();
    private volatile Set<Integer> members = Set.of();
    private volatile Runnable onPartitioned = () -> {};

    public MajorityMonitor(Membership membership, ClusterView cluster, ProcessPauseDetector processPauseDetector) {
        this.membership = membership;
        this.cluster = cluster;
        this.processPauseDetector = processPauseDetector;
        membership.onChange(() -> check(cluster.image()));
    }

    /** Returns the reason why this broker cannot commit now; normally empty. */
    @Override
    public Optional<OperationError> get() {
        Optional<OperationError> seen = error;
        seen = seen.isPresent() ? seen : processPauseDetector.error();
        if (seen.isPresent()) {
            return seen;
        }

        return isMajoritySilent() ? Optional.of(SILENT_MAJORITY_ERROR) : Optional.empty();
    }

    /** The others may drop this broker after the normal timeout, even if its own failure detection has backed off. */
    private boolean isMajoritySilent() {
        Set<Integer> silent = membership.silent();
        if (silent.isEmpty()) {
            return false;
        }
        Set<Integer> voters = cluster.image().voters();
        long responsive = members.stream()
                .filter(member -> voters.contains(member) && !silent.contains(member))
                .count();
        return !voters.isEmpty() && responsive <= voters.size() / 2;
    }

    /** Returns whether this broker cannot reach a majority. */
    boolean isPartitioned() {
        return error.isPresent();
    }

    /**
     * Sets the task to run whenever this broker is found to be partitioned, replacing any earlier task. Runs it now if
     * it already is.
     */
    void onPartitioned(Runnable task) {
        onPartitioned =
                task; // Set the task before reading the error. look() uses the opposite order, so at least one of the
        // two sees both.
        if (error.isPresent()) {
            task.run();
        }
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        check(delta.current());
        return Future.succeededFuture();
    }

    /** Returns how many voters are reachable, including this one. */
    static long reachableCount(Membership membership, ClusterImage image) {
        return membership.members().keySet().stream()
                .filter(image.voters()::contains)
                .count();
    }

    private void check(ClusterImage image) {
        int nodes = image.voters().size();
        long seen = reachableCount(membership, image);
        members = Set.copyOf(membership.members().keySet());
        boolean separated = nodes > 0 && seen <= nodes / 2;
        if (separated != error.isPresent()) {
            log.warn(
                    separated
                            ? "Only {} of {} brokers are reachable. Rejecting acks=all writes until a majority is reachable"
                            : "{} of {} brokers are reachable. Accepting acks=all writes again",
                    seen,
                    nodes);
        }
        error = separated
                ? Optional.of(new OperationError(
                        OperationError.Reason.SEPARATED,
                        ("this broker can reach only %s of %s brokers, so leadership may have moved: refresh metadata"
                                        + " from another broker")
                                .formatted(seen, nodes)))
                : Optional.empty();
        if (separated) {
            onPartitioned.run();
        }
    }
}
