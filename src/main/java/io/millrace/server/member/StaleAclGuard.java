package io.millrace.server.member;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.broker.Membership;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether this broker's credentials and ACLs may be stale because a majority could have changed them without it.
 * This is the case while the broker is partitioned or after a long process pause, until a commit of its own proves that
 * it has caught up. The same holds for its leaderships, which a shorter pause can already end. A stopped broker and a
 * firewall refuse connections alike, so the ACLs of the last running broker also count as stale.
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

    private static final Optional<OperationError> STALE_METADATA_ERROR = Optional.of(new OperationError(
            OperationError.Reason.SEPARATED,
            "this broker was paused or isolated and has not caught up yet, so leadership may have moved:"
                    + " refresh metadata from another broker"));

    private final Vertx vertx;
    private final Clock clock;
    private final Membership membership;
    private final ClusterView cluster;
    private final MajorityMonitor majority;
    private final MetadataCommands metadata;
    private final boolean aclsEnabled;
    private final long pauseMs;

    private volatile long lastCheckMs;

    /** Counts the checks that found a pause or an isolation. A commit covers only those before its submission. */
    private final AtomicLong interruptions = new AtomicLong();

    private volatile long coveredInterruptions;

    /** Cleared by a commit that proves this broker has caught up. */
    private volatile boolean mayBeBehind;

    /** True if no majority appears to have run without this broker. */
    private volatile boolean isSurvivor;

    /** True if the brokers that were absent at some time since the last commit are enough for a majority. */
    private volatile boolean missedMajority;

    /** The start time of the last check that found a pause, and of the last one that determined {@link #isSurvivor}. */
    private volatile long resumedMs = Long.MIN_VALUE;

    private volatile long evaluatedMs = Long.MIN_VALUE;

    /** The start time of the first check since the last commit that found a possibly running majority. */
    private OptionalLong isolatedSinceMs = OptionalLong.empty();

    private boolean wasLongIsolated;
    private boolean requestInFlight;

    /**
     * Creates the guard without starting it.
     *
     * @param aclsEnabled whether ACLs are enforced
     * @param demotionTimeoutMs the shortest pause after which other brokers may lead this broker's partitions
     */
    public StaleAclGuard(
            Vertx vertx,
            Clock clock,
            Membership membership,
            ClusterView cluster,
            MajorityMonitor majority,
            MetadataCommands metadata,
            boolean aclsEnabled,
            long demotionTimeoutMs) {
        this.vertx = vertx;
        this.clock = clock;
        this.membership = membership;
        this.cluster = cluster;
        this.majority = majority;
        this.metadata = metadata;
        this.aclsEnabled = aclsEnabled;
        this.pauseMs = Math.max(demotionTimeoutMs, 2 * CHECK_INTERVAL_MS);
        this.lastCheckMs = clock.monotonicMs();
    }

    /** Checks periodically until Vert.x is closed. Call once the metadata accepts commands. */
    public void start() {
        lastCheckMs = clock.monotonicMs();
        vertx.setPeriodic(CHECK_INTERVAL_MS, ignored -> check());
    }

    /** Returns the reason why produce and fetch requests are rejected now; normally empty. */
    @Override
    public Optional<OperationError> get() {
        boolean mayBeStale = majority.isPartitioned()
                ? missedMajority || !isSurvivor
                : mayBeBehind || majority.get().isPresent();
        return mayBeStale && usesAccessControl() ? STALE_ACL_ERROR : Optional.empty();
    }

    /** Returns an error while a majority may be running without this broker, with or without ACLs; normally empty. */
    public Optional<OperationError> minorityError() {
        return majority.isPartitioned() && !isSurvivor ? majority.get() : Optional.empty();
    }

    /** Returns an error while other brokers may lead this broker's partitions without its knowledge; normally empty. */
    public Optional<OperationError> staleMetadataError() {
        if (majority.isPartitioned()) {
            // The stopped brokers may have started during a pause.
            return wasPaused() || evaluatedMs < resumedMs ? STALE_METADATA_ERROR : minorityError();
        }
        return wasPaused() || !isCaughtUp() ? STALE_METADATA_ERROR : majority.get();
    }

    private boolean wasPaused() {
        return clock.monotonicMs() - lastCheckMs >= pauseMs;
    }

    private boolean usesAccessControl() {
        return aclsEnabled || cluster.image().security().hasCredentials();
    }

    /** Runs one check. The future completes when its requests have completed. */
    Future<?> check() {
        long nowMs = clock.monotonicMs();
        boolean isOut = majority.get().isPresent();
        mayBeBehind |= isOut;
        boolean paused = wasPaused();
        if (paused) {
            resumedMs = nowMs;
        }
        if (isOut || paused) {
            interruptions.incrementAndGet();
        }
        lastCheckMs = nowMs; // After the count, so that readers see one of the two.
        if (requestInFlight || isCaughtUp()) {
            return Future.succeededFuture();
        }
        if (majority.isPartitioned()) {
            return trackRequest(
                    vertx.executeBlocking(membership::stopped, false).onSuccess(stopped -> evaluate(stopped, nowMs)));
        }
        isSurvivor = false;
        return isOut ? Future.succeededFuture() : trackRequest(catchUp());
    }

    private boolean isCaughtUp() {
        return coveredInterruptions == interruptions.get();
    }

    private Future<?> trackRequest(Future<?> question) {
        requestInFlight = true;
        return question.onFailure(failed ->
                        log.debug("The request failed and will be retried at the next check: {}", failed.toString()))
                .andThen(answered -> requestInFlight = false);
    }

    private void evaluate(Set<Integer> stopped, long beganMs) {
        Set<Integer> elsewhere = new HashSet<>(cluster.image().brokers().keySet());
        elsewhere.removeAll(membership.members().keySet());
        if (!missedMajority && mayCommit(elsewhere)) {
            missedMajority = true;
            if (usesAccessControl()) {
                log.warn(
                        "Brokers {} may be changing users and ACLs without this broker. Rejecting reads and writes of"
                                + " records until the quorum is reachable again",
                        elsewhere);
            }
        }
        elsewhere.removeAll(stopped);
        boolean mayCommit = mayCommit(elsewhere);
        if (mayCommit && isolatedSinceMs.isEmpty()) {
            isolatedSinceMs = OptionalLong.of(beganMs);
        }
        wasLongIsolated |= mayCommit && beganMs - isolatedSinceMs.orElseThrow() > GRACE_PERIOD_MS;
        isSurvivor = !mayCommit && !wasLongIsolated;
        evaluatedMs = beganMs;
    }

    /** Observers may or may not have become voters since this image. */
    private boolean mayCommit(Set<Integer> brokers) {
        ClusterImage image = cluster.image();
        return brokers.size() > image.brokers().size() / 2 || Majority.isReached(image.voters(), brokers);
    }

    private Future<?> catchUp() {
        long covered = interruptions.get();
        return metadata.submit(state -> new Decision<>(List.of(FeatureLevelDecisions.noOpChange(state)), true))
                .timeout(COMMIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .onSuccess(outcome -> {
                    if (outcome instanceof Outcome.Done && covered == interruptions.get()) {
                        onCaughtUp();
                    }
                });
    }

    private void onCaughtUp() {
        coveredInterruptions = interruptions.get();
        mayBeBehind = false;
        missedMajority = false;
        isolatedSinceMs = OptionalLong.empty();
        wasLongIsolated = false;
    }
}
