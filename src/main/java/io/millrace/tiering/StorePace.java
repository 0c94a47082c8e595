package io.millrace.tiering;

import io.millrace.common.Clock;
import io.millrace.store.s3.Pace;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * Keeps what goes one way between a node and its store to so many bytes a second: each goes when those before it have had their time. A new
 * rate holds for those that wait, too. Thread-safe because they stand in one line, and only the first of it counts.
 */
final class StorePace implements Pace {
    private static final double MS_PER_SECOND = 1e3;

    /** Longest time until a new rate is heard of. */
    private static final long LOOK_MS = 500;

    private final Vertx vertx;
    private final Clock clock;
    private final LongSupplier bytesPerSecond;
    private final AtomicReference<Future<Void>> last = new AtomicReference<>(Future.succeededFuture());

    /** Bytes that went and had not had their time at {@link #owedAtMs}. */
    private double owedBytes;

    private long owedAtMs;

    /** @param bytesPerSecond as it is set now; the largest number for no limit */
    StorePace(Vertx vertx, Clock clock, LongSupplier bytesPerSecond) {
        this.vertx = vertx;
        this.clock = clock;
        this.bytesPerSecond = bytesPerSecond;
        this.owedAtMs = clock.monotonicMs();
    }

    @Override
    public Future<Void> admit(long bytes) {
        Promise<Void> turn = Promise.promise();
        last.getAndSet(turn.future()).onComplete(before -> letGo(bytes, turn));
        return turn.future();
    }

    private void letGo(long bytes, Promise<Void> turn) {
        long rate = bytesPerSecond.getAsLong();
        long nowMs = clock.monotonicMs();
        owedBytes = rate == Long.MAX_VALUE ? 0 : Math.max(0, owedBytes - (nowMs - owedAtMs) / MS_PER_SECOND * rate);
        owedAtMs = nowMs;
        long waitMs = (long) Math.min(LOOK_MS, owedBytes / rate * MS_PER_SECOND);
        if (waitMs > 0) {
            vertx.setTimer(waitMs, later -> letGo(bytes, turn));
        } else {
            owedBytes += bytes;
            turn.complete();
        }
    }
}
