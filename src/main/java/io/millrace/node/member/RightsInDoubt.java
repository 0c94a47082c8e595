package io.millrace.node.member;

import io.millrace.cluster.ChangeKind;
import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.ClusterView;
import io.millrace.cluster.Membership;
import io.millrace.cluster.controller.Decision;
import io.millrace.cluster.controller.LevelDecisions;
import io.millrace.cluster.runtime.MetadataCommands;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a majority of the nodes may have deleted users or changed rules that this one has not heard of. It may while this node is cut off or
 * has stood still, and until a commit of its own shows that it has caught up. Nodes that do not run change nothing, so the survivor of a
 * cluster is in no doubt.
 *
 * <p>Thread-safe because what is read is volatile; {@link #look} belongs to one context.
 */
public final class RightsInDoubt implements Supplier<Optional<Refusal>> {
    private static final Logger log = LoggerFactory.getLogger(RightsInDoubt.class);

    private static final long LOOK_MS = 500;
    private static final long COMMIT_PATIENCE_SECONDS = 5;

    /** A node that stops keeps its port for a moment. A majority that was out of sight for longer may have done anything. */
    static final long FORGIVEN_MS = 3_000;

    private static final Optional<Refusal> DOUBT = Optional.of(new Refusal(
            Refusal.Reason.SEPARATED,
            "this broker has lost contact with the quorum, so its credentials and ACLs may be stale:"
                    + " refresh metadata from another broker"));

    private final Vertx vertx;
    private final Clock clock;
    private final Membership membership;
    private final ClusterView cluster;
    private final MajorityWatch majority;
    private final MetadataCommands metadata;
    private final boolean hasRules;

    /** Since the last commit that showed otherwise. */
    private volatile boolean mayBeBehind;

    /** No majority has run without this node. */
    private volatile boolean isSurvivor;

    /** When the first look began that found a majority which may be running; since the last commit. */
    private OptionalLong outOfSightSinceMs = OptionalLong.empty();

    private boolean wasLongOutOfSight;
    private boolean isAsking;

    /** @param hasRules whether access is controlled by rules */
    public RightsInDoubt(
            Vertx vertx,
            Clock clock,
            Membership membership,
            ClusterView cluster,
            MajorityWatch majority,
            MetadataCommands metadata,
            boolean hasRules) {
        this.vertx = vertx;
        this.clock = clock;
        this.membership = membership;
        this.cluster = cluster;
        this.majority = majority;
        this.metadata = metadata;
        this.hasRules = hasRules;
    }

    /** Watches until Vert.x closes. */
    public void watch() {
        vertx.setPeriodic(LOOK_MS, ignored -> look());
    }

    /** Why clients get no records here now, and may bring none; empty as a rule. */
    @Override
    public Optional<Refusal> get() {
        boolean doubts = majority.isSeparated()
                ? !isSurvivor
                : mayBeBehind || majority.get().isPresent();
        return doubts && hasRights() ? DOUBT : Optional.empty();
    }

    private boolean hasRights() {
        return hasRules || cluster.image().security().hasLogins();
    }

    /** Completes when what this look has asked is answered. */
    Future<?> look() {
        boolean isOut = majority.get().isPresent();
        mayBeBehind |= isOut;
        if (isAsking || !mayBeBehind) {
            return Future.succeededFuture();
        }
        if (!hasRights()) {
            mayBeBehind = isOut;
            return Future.succeededFuture();
        }
        if (majority.isSeparated()) {
            long beganMs = clock.monotonicMs();
            return asking(
                    vertx.executeBlocking(membership::stopped, false).onSuccess(stopped -> judge(stopped, beganMs)));
        }
        isSurvivor = false;
        return isOut ? Future.succeededFuture() : asking(catchUp());
    }

    private Future<?> asking(Future<?> question) {
        isAsking = true;
        return question.onFailure(failed ->
                        log.debug("The request failed and will be retried at the next check: {}", failed.toString()))
                .andThen(answered -> isAsking = false);
    }

    private void judge(Set<Integer> stopped, long beganMs) {
        ClusterImage image = cluster.image();
        Set<Integer> elsewhere = new HashSet<>(image.brokers().keySet());
        elsewhere.removeAll(membership.members().keySet());
        elsewhere.removeAll(stopped);
        boolean mayCommit = elsewhere.size() > image.brokers().size() / 2;
        if (mayCommit && outOfSightSinceMs.isEmpty()) {
            outOfSightSinceMs = OptionalLong.of(beganMs);
        }
        if (mayCommit && !wasLongOutOfSight && beganMs - outOfSightSinceMs.orElseThrow() > FORGIVEN_MS) {
            wasLongOutOfSight = true;
            log.warn(
                    "Brokers {} may be changing users and ACLs without this broker. Rejecting reads and writes of"
                            + " records until the quorum is reachable again",
                    elsewhere);
        }
        isSurvivor = !mayCommit && !wasLongOutOfSight;
    }

    /** Nodes of older versions would not follow the commit. */
    private Future<?> catchUp() {
        boolean confirms = cluster.level() >= ChangeKind.TERM_CHECKS.number();
        return metadata.submit(
                        state -> new Decision<>(confirms ? List.of(LevelDecisions.confirm(state)) : List.of(), true))
                .timeout(COMMIT_PATIENCE_SECONDS, TimeUnit.SECONDS)
                .onSuccess(outcome -> {
                    if (outcome instanceof Outcome.Done) {
                        mayBeBehind = false;
                        outOfSightSinceMs = OptionalLong.empty();
                        wasLongOutOfSight = false;
                    }
                });
    }
}
