package io.millrace.feature.tiering.runtime;

import io.millrace.common.Clock;
import io.millrace.feature.tiering.s3.StoreFailure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether remote storage is available and when an outage began. Logs each transition once. Thread-safe because
 * it swaps one immutable value.
 */
public final class RemoteStorageHealth {
    private static final Logger log = LoggerFactory.getLogger(RemoteStorageHealth.class);

    private final Clock clock;
    private volatile @Nullable Trouble trouble;

    /** The start and cause of an outage. Immutable. */
    public record Trouble(long sinceMs, String sentence, boolean isRefusal) {}

    RemoteStorageHealth(Clock clock) {
        this.clock = clock;
    }

    /** Returns the current outage, if any. */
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
     * Records the failure of a request that may have had a large body. An object store that rejects such a request
     * often closes the connection before the error is read, so a known cause is kept until a probe finds another.
     */
    void failedAtWork(Throwable cause) {
        if (!StoreFailure.temporary(cause)
                || trouble().filter(Trouble::isRefusal).isEmpty()) {
            failed(cause);
        }
    }

    /** Records a failed request. Failures specific to one object are ignored. */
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

    /** Returns an alert message if the outage has lasted at least {@code lastingMs}. */
    public Optional<String> complaint(long lastingMs) {
        return trouble()
                .filter(now -> clock.monotonicMs() - now.sinceMs() >= lastingMs)
                .map(now -> now.sentence() + " The outage has lasted " + awaySeconds()
                        + " s. Segments that cannot be uploaded stay on local disk.");
    }

    /** Returns the duration of the current outage in seconds, or 0 if there is none. */
    public long awaySeconds() {
        Trouble now = trouble;
        return now == null ? 0 : Math.max(1, (clock.monotonicMs() - now.sinceMs()) / 1_000);
    }
}
