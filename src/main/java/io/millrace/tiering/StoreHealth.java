package io.millrace.tiering;

import io.millrace.common.Clock;
import io.millrace.store.s3.StoreFailure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the object store answers as it should, and since when it does not. Says both in the log, once. Thread-safe because one immutable
 * value is replaced.
 */
public final class StoreHealth {
    private static final Logger log = LoggerFactory.getLogger(StoreHealth.class);

    private final Clock clock;
    private volatile @Nullable Trouble trouble;

    /** Why it cannot be used. Immutable. */
    public record Trouble(long sinceMs, String sentence, boolean isRefusal) {}

    StoreHealth(Clock clock) {
        this.clock = clock;
    }

    /** What is wrong now; empty while nothing is. */
    public Optional<Trouble> trouble() {
        return Optional.ofNullable(trouble);
    }

    void well() {
        Trouble before = trouble;
        if (before != null) {
            trouble = null;
            log.info("Remote storage is available again after {} s", (clock.monotonicMs() - before.sinceMs()) / 1_000);
        }
    }

    /**
     * Takes a failed request that may have had a large body. A store that refuses one often cuts the connection before its reason is read, so
     * a reason that is known stays until a trial finds another.
     */
    void failedAtWork(Throwable cause) {
        if (!StoreFailure.temporary(cause)
                || trouble().filter(Trouble::isRefusal).isEmpty()) {
            failed(cause);
        }
    }

    /** Takes a failed request; what is wrong with one object says nothing about the store. */
    void failed(Throwable cause) {
        if (cause instanceof StoreFailure failure && !StoreFailure.ofObject(cause)) {
            Trouble before = trouble;
            trouble = new Trouble(
                    before == null ? clock.monotonicMs() : before.sinceMs(),
                    failure.sentence(),
                    !StoreFailure.temporary(failure));
            if (before == null || !before.sentence().equals(failure.sentence())) {
                log.warn(
                        "{} Segments that cannot be uploaded stay on local disk, and remote reads may be delayed.",
                        failure.sentence());
            }
        }
    }

    /** What is wrong for so long at least, as sentences for an alert. */
    public Optional<String> complaint(long lastingMs) {
        return trouble()
                .filter(now -> clock.monotonicMs() - now.sinceMs() >= lastingMs)
                .map(now -> now.sentence() + " The outage has lasted " + awaySeconds()
                        + " s. Segments that cannot be uploaded stay on local disk.");
    }

    /** Seconds since when it cannot be used; 0 while it can. */
    public long awaySeconds() {
        Trouble now = trouble;
        return now == null ? 0 : Math.max(1, (clock.monotonicMs() - now.sinceMs()) / 1_000);
    }
}
