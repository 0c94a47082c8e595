package io.millrace.common.metrics;

import io.millrace.common.OperationError;
import java.util.concurrent.atomic.LongAdder;

/** Traffic counters of one partition since this broker began hosting it. Thread-safe because it consists of adders. */
public final class Traffic {
    private final LongAdder recordsIn = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder appends = new LongAdder();
    private final LongAdder failedAppends = new LongAdder();
    private final LongAdder oversizedAppends = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final LongAdder fetches = new LongAdder();
    private final LongAdder failedFetches = new LongAdder();

    public void appended(long records, long bytes) {
        appends.increment();
        recordsIn.add(records);
        bytesIn.add(bytes);
    }

    public void appendFailed() {
        failedAppends.increment();
    }

    /** Counts a rejected append. As in Kafka, one that is too large does not count as failed. */
    public void appendRejected(OperationError.Reason reason) {
        if (reason == OperationError.Reason.MESSAGE_TOO_LARGE
                || reason == OperationError.Reason.RECORD_LIST_TOO_LARGE) {
            oversizedAppends.increment();
        } else {
            appendFailed();
        }
    }

    public void fetched(long bytes) {
        fetches.increment();
        bytesOut.add(bytes);
    }

    public void fetchFailed() {
        failedFetches.increment();
    }

    /** Returns the current counts. */
    public Counts counts() {
        return new Counts(
                recordsIn.sum(),
                bytesIn.sum(),
                appends.sum(),
                failedAppends.sum(),
                oversizedAppends.sum(),
                bytesOut.sum(),
                fetches.sum(),
                failedFetches.sum());
    }

    /** The counts of one partition, or the sum of several. Immutable. */
    public record Counts(
            long recordsIn,
            long bytesIn,
            long appends,
            long failedAppends,
            long oversizedAppends,
            long bytesOut,
            long fetches,
            long failedFetches) {
        public static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0, 0, 0);

        public Counts plus(Counts other) {
            return new Counts(
                    recordsIn + other.recordsIn,
                    bytesIn + other.bytesIn,
                    appends + other.appends,
                    failedAppends + other.failedAppends,
                    oversizedAppends + other.oversizedAppends,
                    bytesOut + other.bytesOut,
                    fetches + other.fetches,
                    failedFetches + other.failedFetches);
        }

        public Counts minus(Counts other) {
            return new Counts(
                    recordsIn - other.recordsIn,
                    bytesIn - other.bytesIn,
                    appends - other.appends,
                    failedAppends - other.failedAppends,
                    oversizedAppends - other.oversizedAppends,
                    bytesOut - other.bytesOut,
                    fetches - other.fetches,
                    failedFetches - other.failedFetches);
        }

        public long attemptedAppends() {
            return appends + failedAppends + oversizedAppends;
        }

        public long bytes() {
            return bytesIn + bytesOut;
        }
    }
}
