package io.millrace.server.member;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.Membership;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.millrace.metadata.quorum.Majority;
import io.millrace.metadata.runtime.MetadataCommands;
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
 * Tracks whether this broker's credentials and ACLs may be stale because a majority could have changed them without it.
 * This is the case while the broker is partitioned or after a long process pause, until a commit of its own proves that
 * it has caught up. Stopped brokers change nothing, so the last survivor of a cluster is not stale.
 *
 * <p>Thread-safe because the published state is volatile; {@link #check} is confined to one context.
 */
public final class StaleAclGuard implements Supplier<Optional<OperationError>> {
    private static final Logger log = LoggerFactory.getLogger(StaleAclGuard.class);

    private static final long CHECK_INTERVAL_MS = 500;
    private static final long COMMIT_TIMEOUT_SECONDS = 5;

    /**
     * A stopping broker keeps its port open briefly. A majority that was unreachable for longer may have made any
     * change.
     */
    static final long GRACE_PERIOD_MS = 3_000;

    private static final Optional<OperationError> STALE_ACL_ERROR = Optional.of(new OperationError(
            OperationError.Reason.SEPARATED,
            "this broker has lost contact with the quorum, so its credentials and ACLs may be stale:"
                    + " refresh metadata from another broker"));

    private final Vertx vertx;
    private final Clock clock;
    private final Membership membership;
    private final ClusterView cluster;
    private final MajorityMonitor majority;
    private final MetadataCommands metadata;
    private final boolean aclsEnabled;

    /** Cleared by a commit that proves this broker has caught up. */
    private volatile boolean mayBeBehind;

    /** True if no majority has run without this broker. */
    private volatile boolean isSurvivor;

    /** The start time of the first check since the last commit that found a possibly running majority. */
    private OptionalLong isolatedSinceMs = OptionalLong.empty();

    private boolean wasLongIsolated;
    private boolean requestInFlight;

    /** @param aclsEnabled whether ACLs are enforced */
    public StaleAclGuard(
            Vertx vertx,
            Clock clock,
            Membership membership,
            ClusterView cluster,
            MajorityMonitor majority,
            MetadataCommands metadata,
            boolean aclsEnabled) {
        this.vertx = vertx;
        this.clock = clock;
        this.membership = membership;
        this.cluster = cluster;
        this.majority = majority;
        this.metadata = metadata;
        this.aclsEnabled = aclsEnabled;
    }

    /** Checks periodically until Vert.x is closed. */
    public void start() {
        vertx.setPeriodic(CHECK_INTERVAL_MS, ignored -> check());
    }

    /** Returns the reason why produce and fetch requests are rejected now; normally empty. */
    @Override
    public Optional<OperationError> get() {
        boolean mayBeStale = majority.isPartitioned()
                ? !isSurvivor
                : mayBeBehind || majority.get().isPresent();
        return mayBeStale && usesAccessControl() ? STALE_ACL_ERROR : Optional.empty();
    }

    /** Returns an error while a majority may be running without this broker, with or without ACLs; normally empty. */
    public Optional<OperationError> minorityError() {
        return majority.isPartitioned() && !isSurvivor ? majority.get() : Optional.empty();
    }

    private boolean usesAccessControl() {
        return aclsEnabled || cluster.image().security().hasCredentials();
    }

    /** Runs one check. The future completes when its requests have completed. */
    Future<?> check() {
        boolean isOut = majority.get().isPresent();
        mayBeBehind |= isOut;
        if (requestInFlight || !mayBeBehind) {
            return Future.succeededFuture();
        }
        if (majority.isPartitioned()) {
            long beganMs = clock.monotonicMs();
            return trackRequest(
                    vertx.executeBlocking(membership::stopped, false).onSuccess(stopped -> evaluate(stopped, beganMs)));
        }
        isSurvivor = false;
        if (isOut) {
            return Future.succeededFuture();
        }
        if (usesAccessControl()) {
            return trackRequest(catchUp());
        }
        onCaughtUp();
        return Future.succeededFuture();
    }

    private Future<?> trackRequest(Future<?> question) {
        requestInFlight = true;
        return question.onFailure(failed ->
                        log.debug("The request failed and will be retried at the next check: {}", failed.toString()))
                .andThen(answered -> requestInFlight = false);
    }

    private void evaluate(Set<Integer> stopped, long beganMs) {
        ClusterImage image = cluster.image();
        Set<Integer> elsewhere = new HashSet<>(image.brokers().keySet());
        elsewhere.removeAll(membership.members().keySet());
        elsewhere.removeAll(stopped);
        // Observers may or may not have become voters since this image.
        boolean mayCommit =
                elsewhere.size() > image.brokers().size() / 2 || Majority.isReached(image.voters(), elsewhere);
        if (mayCommit && isolatedSinceMs.isEmpty()) {
            isolatedSinceMs = OptionalLong.of(beganMs);
        }
        if (mayCommit && !wasLongIsolated && beganMs - isolatedSinceMs.orElseThrow() > GRACE_PERIOD_MS) {
            wasLongIsolated = true;
            if (usesAccessControl()) {
                log.warn(
                        "Brokers {} may be changing users and ACLs without this broker. Rejecting reads and writes of"
                                + " records until the quorum is reachable again",
                        elsewhere);
            }
        }
        isSurvivor = !mayCommit && !wasLongIsolated;
    }

    /** The no-op rewrites the feature level, so the cluster must have recorded one. */
    private Future<?> catchUp() {
        boolean confirms = cluster.featureLevel() >= ChangeKind.LEADER_EPOCH_CHECKS.number();
        return metadata.submit(state ->
                        new Decision<>(confirms ? List.of(FeatureLevelDecisions.noOpChange(state)) : List.of(), true))
                .timeout(COMMIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .onSuccess(outcome -> {
                    if (outcome instanceof Outcome.Done) {
                        onCaughtUp();
                    }
                });
    }

    private void onCaughtUp() {
        mayBeBehind = false;
        isolatedSinceMs = OptionalLong.empty();
        wasLongIsolated = false;
    }
}
