package io.millrace.cluster.hazelcast;

import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this node's addresses on the event bus known again when the table of all nodes lacks them.
 *
 * <p>Whoever takes a node for dead takes its addresses out of the table. By then that node may be back, and it is not told: nobody could reach
 * it any more. A table that is silent holds such a removal up for minutes, and loses what is said meanwhile. So this looks soon after the
 * membership has changed, and ever again.
 *
 * <p>Thread-safe because its only state is atomic. Bounded by one look at a time.
 */
final class AddressRenewal {
    private static final Logger log = LoggerFactory.getLogger(AddressRenewal.class);

    static final long LOOK_MS = 10_000;

    private static final long[] AFTER_CHANGE_MS = {500, 2_000, 5_000};

    private final Vertx vertx;
    private final KnownNodes manager;
    private final AtomicBoolean underWay = new AtomicBoolean();

    AddressRenewal(Vertx vertx, KnownNodes manager) {
        this.vertx = vertx;
        this.manager = manager;
    }

    /** Looks at such intervals from now on, until Vert.x ends. */
    void start(long intervalMs) {
        vertx.setPeriodic(intervalMs, ignored -> renew(false));
    }

    /** The membership has changed. Any thread. */
    void onChange() {
        for (long afterMs : AFTER_CHANGE_MS) {
            if (manager.isActive()) {
                vertx.setTimer(afterMs, ignored -> renew(true));
            }
        }
    }

    /**
     * Does what Vert.x does itself when two clusters have become one: says all of this node's addresses again, and reads those of others anew.
     *
     * @param anyway also where none is missing
     */
    private void renew(boolean anyway) {
        if (manager.isActive() && underWay.compareAndSet(false, true)) {
            vertx.executeBlocking(
                            () -> {
                                if (anyway || !manager.isListed()) {
                                    manager.stateChanged(new LifecycleEvent(LifecycleState.MERGED));
                                }
                                return null;
                            },
                            false)
                    .onComplete(done -> {
                        underWay.set(false);
                        if (done.failed()) {
                            log.info("This node's addresses are said again later: {}", String.valueOf(done.cause()));
                        }
                    });
        }
    }
}
