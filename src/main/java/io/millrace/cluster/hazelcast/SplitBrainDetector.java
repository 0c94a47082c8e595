package io.millrace.cluster.hazelcast;

import io.millrace.common.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Detects a split brain that does not heal: former members are reachable but do not rejoin.
 *
 * <p>Hazelcast merges two clusters within seconds once they can reach each other, unless one of its threads is blocked
 * forever. That has been observed in its migrations, on a broker that had been starved for minutes. Such a broker would
 * stay isolated until restarted.
 *
 * <p>Brokers on the smaller side must restart, and on both sides if the sizes are equal. The check is therefore whether
 * at least as many brokers respond from outside this cluster as are in it. Brokers that are down count for neither
 * side. Confined to one Vert.x context; sockets are probed on a worker.
 */
final class SplitBrainDetector {
    private static final long CHECK_INTERVAL_MS = 5_000;
    private static final long NEVER = -1;

    private final Vertx vertx;
    private final IntSupplier members;
    private final Supplier<Set<InetSocketAddress>> departed;
    private final Clock clock;
    private final Duration timeout;
    private final Consumer<String> onPersistentSplit;
    private final Predicate<InetSocketAddress> isReachable;
    private boolean checking;
    private long splitSinceMs = NEVER;

    /**
     * @param members the size of this broker's cluster, including itself
     * @param departed the addresses of the brokers that left it
     * @param timeout how long a split may last while the other side is reachable
     * @param onPersistentSplit called with a sentence fragment on every check once a split has lasted longer
     * @param isReachable tests whether a broker is running and accepts members; called on a worker
     */
    SplitBrainDetector(
            Vertx vertx,
            IntSupplier members,
            Supplier<Set<InetSocketAddress>> departed,
            Clock clock,
            Duration timeout,
            Consumer<String> onPersistentSplit,
            Predicate<InetSocketAddress> isReachable) {
        this.vertx = vertx;
        this.members = members;
        this.departed = departed;
        this.clock = clock;
        this.timeout = timeout;
        this.onPersistentSplit = onPersistentSplit;
        this.isReachable = isReachable;
    }

    /** Checks every few seconds until Vert.x closes. */
    void start() {
        vertx.setPeriodic(CHECK_INTERVAL_MS, ignored -> check());
    }

    /** Runs one check, unless one is in progress. Must always be called on the same Vert.x context. */
    Future<Void> check() {
        Set<InetSocketAddress> outside = departed.get();
        if (outside.isEmpty()) {
            splitSinceMs = NEVER;
        }
        if (outside.isEmpty() || checking) {
            return Future.succeededFuture();
        }
        checking = true;
        return vertx.executeBlocking(() -> outside.stream().filter(isReachable).count())
                .onComplete(looked -> checking = false)
                .map(answering -> {
                    evaluate(answering);
                    return null;
                });
    }

    private void evaluate(long answering) {
        int here = members.getAsInt();
        if (answering < here) {
            splitSinceMs = NEVER;
            return;
        }
        long nowMs = clock.monotonicMs();
        splitSinceMs = splitSinceMs == NEVER ? nowMs : splitSinceMs;
        if (nowMs - splitSinceMs >= timeout.toMillis()) {
            onPersistentSplit.accept(
                    "%s brokers are reachable but have not joined this broker's cluster of %s members for %s s"
                            .formatted(answering, here, (nowMs - splitSinceMs) / 1_000));
        }
    }
}
