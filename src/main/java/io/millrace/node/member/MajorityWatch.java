package io.millrace.node.member;

import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.ClusterView;
import io.millrace.cluster.Membership;
import io.millrace.cluster.runtime.ImageListener;
import io.millrace.common.Refusal;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this node is separated from the majority of its cluster's nodes, so that the in-sync sets it knows cannot change and
 * others may have been elected for what it leads. Thread-safe because it publishes one immutable value; whoever looks, on a
 * change of the membership or of the metadata, looks at the present state of both.
 */
public final class MajorityWatch implements ImageListener, Supplier<Optional<Refusal>> {
    private static final Logger log = LoggerFactory.getLogger(MajorityWatch.class);

    private static final Refusal STOOD_STILL = new Refusal(
            Refusal.Reason.SEPARATED,
            "this broker was paused for several seconds, so leadership may have moved: refresh metadata"
                    + " from another broker");

    private final Membership membership;
    private final Standstill standstill;
    private volatile Optional<Refusal> refusal = Optional.empty();
    private volatile Runnable whenSeparated = () -> {};

    public MajorityWatch(Membership membership, ClusterView cluster, Standstill standstill) {
        this.membership = membership;
        this.standstill = standstill;
        membership.onChange(() -> look(cluster.image()));
    }

    /** Why nothing can be committed here now; empty as a rule. */
    @Override
    public Optional<Refusal> get() {
        Optional<Refusal> seen = refusal;
        return seen.isEmpty() && standstill.isRecent() ? Optional.of(STOOD_STILL) : seen;
    }

    /** Whether it sees no majority. */
    boolean isSeparated() {
        return refusal.isPresent();
    }

    /** Runs a task, the latest given only, whenever this node is found to be separated, and now if it is. */
    void whenSeparated(Runnable task) {
        whenSeparated =
                task; // Before the look at the refusal, as look() does it the other way round: one of the two sees
        // both.
        if (refusal.isPresent()) {
            task.run();
        }
    }

    @Override
    public Future<Void> onImage(ClusterImage previous, ClusterImage current) {
        look(current);
        return Future.succeededFuture();
    }

    /** How many of the registered nodes this one sees, itself included. */
    static long seen(Membership membership, ClusterImage image) {
        return membership.members().keySet().stream()
                .filter(image.brokers()::containsKey)
                .count();
    }

    private void look(ClusterImage image) {
        int nodes = image.brokers().size();
        long seen = seen(membership, image);
        boolean separated = nodes > 0 && seen <= nodes / 2;
        if (separated != refusal.isPresent()) {
            log.warn(
                    separated
                            ? "Only {} of {} brokers are reachable. Rejecting acks=all writes until a majority is reachable"
                            : "{} of {} brokers are reachable. Accepting acks=all writes again",
                    seen,
                    nodes);
        }
        refusal = separated
                ? Optional.of(new Refusal(
                        Refusal.Reason.SEPARATED,
                        ("this broker can reach only %d of %d brokers, so leadership may have moved: refresh metadata"
                                        + " from another broker")
                                .formatted(seen, nodes)))
                : Optional.empty();
        if (separated) {
            whenSeparated.run();
        }
    }
}
