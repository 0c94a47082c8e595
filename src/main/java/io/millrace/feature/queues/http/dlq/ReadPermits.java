package io.millrace.feature.queues.http.dlq;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.feature.queues.partition.LargeRecordPermit;
import io.millrace.http.AsyncLoop;
import io.millrace.http.Problems;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Lets the reads of the DLQ routes take turns with batches and records that exceed the memory reserved for a scan. A scan looks up
 * source records while it holds a DLQ record, so one of each may run at a time, and they share the broker's {@link
 * LargeRecordPermit}. Thread-safe because the permits are.
 */
final class ReadPermits {
    /** The size up to which a batch or a record needs no permit. */
    static final int FREE_BYTES = 1 << 20;

    private static final long RETRY_MS = 50;
    private static final long TIMEOUT_MS = 15_000;

    private final Vertx vertx;
    private final Clock clock;
    private final LargeRecordPermit broker;
    private final LargeRecordPermit scans = new LargeRecordPermit();
    private final LargeRecordPermit lookups = new LargeRecordPermit();

    ReadPermits(Vertx vertx, Clock clock, LargeRecordPermit broker) {
        this.vertx = vertx;
        this.clock = clock;
        this.broker = broker;
    }

    /** The permits of one read. Confined to it. */
    final class Turn {
        private final LargeRecordPermit.Claim own;
        private final LargeRecordPermit.Claim shared = broker.claim(ReadPermits.this, LargeRecordPermit.LARGE_BYTES);
        private int deniedBytes;

        private Turn(LargeRecordPermit kind) {
            own = kind.claim(this, FREE_BYTES);
        }

        boolean admits(int bytes) {
            boolean admitted = own.admits(bytes) && shared.admits(bytes);
            deniedBytes = admitted ? 0 : bytes;
            return admitted;
        }

        boolean isDenied() {
            return deniedBytes > 0;
        }

        void release() {
            shared.close();
            own.close();
        }
    }

    /** Repeats a read of DLQ records while it is denied, which it reports with an empty result. */
    <T> Future<T> scan(Function<Turn, Future<Optional<T>>> read) {
        return inTurn(new Turn(scans), read);
    }

    /** Like {@link #scan}, for source records. */
    <T> Future<T> lookUp(Function<Turn, Future<Optional<T>>> read) {
        return inTurn(new Turn(lookups), read);
    }

    private <T> Future<T> inTurn(Turn turn, Function<Turn, Future<Optional<T>>> read) {
        long deadlineMs = clock.monotonicMs() + TIMEOUT_MS;
        AtomicReference<Outcome<T>> result = new AtomicReference<>(new Outcome.Refused<>(LargeRecordPermit.TAKEN));
        // A retry gets its permits first, so that waiting does not read the batch again and again.
        return AsyncLoop.whileTrue(() -> Future.succeededFuture()
                        .compose(begin -> turn.admits(turn.deniedBytes)
                                ? read.apply(turn)
                                : Future.succeededFuture(Optional.<T>empty()))
                        .andThen(done -> turn.release())
                        .compose(found -> {
                            found.map(Outcome::done).ifPresent(result::set);
                            return found.isPresent() || clock.monotonicMs() >= deadlineMs
                                    ? Future.succeededFuture(false)
                                    : vertx.timer(RETRY_MS).map(true);
                        }))
                .map(done -> Problems.valueOf(Objects.requireNonNull(result.get())));
    }
}
