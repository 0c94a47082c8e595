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
    private volatile @Nullable Outage outage;

    /** The start and cause of an outage. Immutable. */
    public record Outage(long sinceMs, String message, boolean isRejection) {}

    RemoteStorageHealth(Clock clock) {
        this.clock = clock;
    }

    /** Returns the current outage, if any. */
    public Optional<Outage> outage() {
        return Optional.ofNullable(outage);
    }

    void recordSuccess() {
        Outage before = outage;
        if (before != null) {
            outage = null;
            log.info("Remote storage is available again after {} s", (clock.monotonicMs() - before.sinceMs()) / 1_000);
        }
    }

    /**
     * Records the failure of a request that may have had a large body. An object store that rejects such a request
     * often closes the connection before the error is read, so a known cause is kept until a probe finds another.
     */
    void recordTransferFailure(Throwable cause) {
        if (!StoreFailure.temporary(cause)
                || outage().filter(Outage::isRejection).isEmpty()) {
            recordFailure(cause);
        }
    }

    /** Records a failed request. Failures specific to one object are ignored. */
    void recordFailure(Throwable cause) {
        if (cause instanceof StoreFailure failure && !StoreFailure.ofObject(cause)) {
            Outage before = outage;
            outage = new Outage(
                    before == null ? clock.monotonicMs() : before.sinceMs(),
                    failure.description(),
                    !StoreFailure.temporary(failure));
            if (before == null || !before.message().equals(failure.description())) {
                log.warn(
                        "{} Segments that cannot be uploaded stay on local disk, and remote reads may be delayed.",
                        failure.description());
            }
        }
    }

    /** Returns an alert message if the outage has lasted at least {@code lastingMs}. */
    public Optional<String> alertMessage(long lastingMs) {
        return outage().filter(now -> clock.monotonicMs() - now.sinceMs() >= lastingMs)
                .map(now -> now.message() + " The outage has lasted " + outageSeconds()
                        + " s. Segments that cannot be uploaded stay on local disk.");
    }

    /** Returns the duration of the current outage in seconds, or 0 if there is none. */
    public long outageSeconds() {
        Outage now = outage;
        return now == null ? 0 : Math.max(1, (clock.monotonicMs() - now.sinceMs()) / 1_000);
    }
}
