package io.millrace.cluster.hazelcast;

import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Re-registers this broker's event bus addresses when they are missing from the cluster-wide subscription map.
 *
 * <p>A member that considers a broker dead removes its subscriptions. The broker may have rejoined by then, and is not
 * notified, so it would be unreachable. An unresponsive map can delay such a removal for minutes and lose the writes
 * made meanwhile. This class therefore checks shortly after each membership change, and periodically.
 *
 * <p>Thread-safe because its only state is atomic. At most one check runs at a time.
 */
final class AddressRenewal {
    private static final Logger log = LoggerFactory.getLogger(AddressRenewal.class);

    static final long CHECK_INTERVAL_MS = 10_000;

    private static final long[] AFTER_CHANGE_MS = {500, 2_000, 5_000};

    private final Vertx vertx;
    private final NodeAddressCache manager;
    private final AtomicBoolean inProgress = new AtomicBoolean();

    AddressRenewal(Vertx vertx, NodeAddressCache manager) {
        this.vertx = vertx;
        this.manager = manager;
    }

    /** Checks at the given interval until Vert.x closes. */
    void start(long intervalMs) {
        vertx.setPeriodic(intervalMs, ignored -> renew(false));
    }

    /** Called when the membership changes, from any thread. */
    void onChange() {
        for (long afterMs : AFTER_CHANGE_MS) {
            if (manager.isActive()) {
                vertx.setTimer(afterMs, ignored -> renew(true));
            }
        }
    }

    /**
     * Does what Vert.x does after a split-brain merge: republishes this broker's addresses and reloads those of the
     * others.
     *
     * @param anyway whether to renew even if no address is missing
     */
    private void renew(boolean anyway) {
        if (manager.isActive() && inProgress.compareAndSet(false, true)) {
            vertx.executeBlocking(
                            () -> {
                                if (anyway || !manager.isListed()) {
                                    manager.stateChanged(new LifecycleEvent(LifecycleState.MERGED));
                                }
                                return null;
                            },
                            false)
                    .onComplete(done -> {
                        inProgress.set(false);
                        if (done.failed()) {
                            log.info(
                                    "Failed to re-register this broker's event bus addresses, will retry: {}",
                                    String.valueOf(done.cause()));
                        }
                    });
        }
    }
}
