package io.millrace.cluster.hazelcast.failure;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.partition.impl.MigrationManager;
import io.vertx.core.Vertx;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Detects a stuck Hazelcast partition promotion, in which a member starts taking over the partitions of a departed one
 * and never finishes. Those partitions, which include the event bus subscriptions, then have no known owner, and the
 * whole cluster stalls.
 *
 * <p>A promotion has three steps. Hazelcast drops the next step if more than {@code hazelcast.max.no.heartbeat.seconds}
 * has passed since the first, because the process was frozen or starved, or its clock jumped. The permit that only the
 * last step releases is then held forever, and every later attempt is rejected as concurrent. Only restarting the
 * member helps.
 *
 * <p>Depends on Hazelcast's internal API. Confined to one Vert.x context.
 */
public final class StuckPromotionDetector {
    private static final long CHECK_INTERVAL_MS = 2_000;

    /**
     * The number of consecutive checks that must find a promotion in progress; one normally takes milliseconds. Counts
     * checks rather than time, so that time spent frozen does not count.
     */
    static final int STUCK_AFTER_CHECKS = 6;

    private final BooleanSupplier inProgress;
    private final Consumer<String> onStuck;
    private int consecutiveChecks;

    /** Creates a detector that calls {@code onStuck} once, with a sentence fragment, when a promotion is stuck. */
    public StuckPromotionDetector(BooleanSupplier inProgress, Consumer<String> onStuck) {
        this.inProgress = inProgress;
        this.onStuck = onStuck;
    }

    /** Checks every two seconds until Vert.x closes. */
    public void start(Vertx vertx) {
        vertx.setPeriodic(CHECK_INTERVAL_MS, ignored -> check());
    }

    void check() {
        consecutiveChecks = inProgress.getAsBoolean() ? consecutiveChecks + 1 : 0;
        if (consecutiveChecks == STUCK_AFTER_CHECKS) {
            onStuck.accept("the Hazelcast member is stuck promoting the backup partitions of a member that left");
        }
    }

    /**
     * Returns whether the member is currently promoting partitions. A promotion that tries to start during this check
     * is retried.
     */
    public static boolean isPromoting(HazelcastInstance instance) {
        MigrationManager migrations = ((HazelcastInstanceProxy) instance)
                .getOriginal()
                .node
                .partitionService
                .getMigrationManager();
        if (migrations.acquirePromotionPermit()) {
            migrations.releasePromotionPermit();
            return false;
        }
        return true;
    }
}
