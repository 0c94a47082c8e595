package io.millrace.feature.queues.partition;

import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.queues.coordinator.SharePartition;
import io.millrace.log.record.LogCursor;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchedPartition;
import io.vertx.core.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the headers {@code deliver-after} and {@code deliver-at}: a job that is not due gets the same state as one that was
 * released with a delay. Each record is examined once, before its first delivery. Owned by its {@link HostedSharePartition}.
 *
 * <p>Invariant: all offsets below the share-partition's end offset have been examined. That also holds for the persisted state,
 * because changes are written in order.
 */
final class JobDelays {
    private static final Logger log = LoggerFactory.getLogger(JobDelays.class);

    private static final int AHEAD_READ_BYTES = 1 << 20;
    private static final int MAX_READS_AHEAD = 8;

    private final HostedShareGroup host;
    private final HostedSharePartition share;
    private final SharePartition partition;
    private long scannedOffset;
    private long readsWithDelays;
    private boolean continuing;

    JobDelays(HostedShareGroup host, HostedSharePartition share, SharePartition partition) {
        this.host = host;
        this.share = share;
        this.partition = partition;
    }

    /** Returns the first offset that has not been examined. No record from there on may be acquired. */
    long examinedOffset() {
        return Math.max(scannedOffset, partition.endOffset());
    }

    /** Reads from the log, and examines what is new in the result, unless that is beyond the wanted records. */
    Future<Outcome<FetchedPartition>> read(long offset, int wantedRecords, int maxBytes, FetchIsolation isolation) {
        return share.readNow(offset, maxBytes, isolation)
                .compose(outcome -> outcome instanceof Outcome.Done<FetchedPartition> done
                                && done.value().records().sizeBytes() > 0
                                && examinedOffset()
                                        < Math.min(
                                                offset + wantedRecords,
                                                done.value().highWatermark())
                        ? examine(done.value())
                        : Future.succeededFuture(outcome));
    }

    /**
     * Examines some records that no worker has reached, so that the counts show their delays. A failed read ends that. It
     * continues in the background for as long as it finds delays.
     */
    Future<Void> examineAhead() {
        long found = readsWithDelays;
        return examineSome().onSuccess(done -> continueIfFoundSince(found));
    }

    private void continueIfFoundSince(long foundBefore) {
        long found = readsWithDelays;
        if (found > foundBefore && !continuing) {
            continuing = true;
            examineSome()
                    .onComplete(ended -> continuing = false)
                    .onSuccess(done -> continueIfFoundSince(found))
                    .onFailure(failure -> log.warn("Failed to count the delayed jobs of {}", share.source(), failure));
        }
    }

    private Future<Void> examineSome() {
        long endOffset = partition.endOffset();
        return examineAhead(MAX_READS_AHEAD).onSuccess(done -> {
            if (partition.endOffset() != endOffset) {
                host.wake(); // Fetches that wait for the log would miss the jobs between the delayed ones.
            }
        });
    }

    private Future<Void> examineAhead(int readsLeft) {
        long offset = examinedOffset();
        if (readsLeft == 0
                || share.isAbandoned()
                || partition.runCount() > DelayScan.MAX_HELD
                || !host.heap().admitsRecords(partition.runCount())) {
            return Future.succeededFuture();
        }
        return read(offset, 1, AHEAD_READ_BYTES, HostedSharePartition.isolation(host.config()))
                .onSuccess(DelayedShareFetch::close)
                .compose(read -> examinedOffset() > offset ? examineAhead(readsLeft - 1) : Future.succeededFuture());
    }

    private Future<Outcome<FetchedPartition>> examine(FetchedPartition fetched) {
        long offset = examinedOffset();
        long nowMs = host.services().clock().nowMs();
        return host.services()
                .keyWorkers()
                .executeBlocking(
                        () -> {
                            try (LogCursor cursor = LogCursor.over(fetched.records(), 0, offset)) {
                                return DelayScan.of(cursor.hiding(fetched.abortedTransactions()), nowMs);
                            }
                        },
                        false)
                // Waiting for the previous changes bounds those in memory. A failed write abandons the partition.
                .compose(scan -> scan.held().isEmpty()
                        ? Future.succeededFuture(scan)
                        : share.whenPersisted().map(scan))
                .map(scan -> {
                    apply(scan);
                    return Outcome.done(fetched);
                })
                .otherwise(failure -> {
                    fetched.records().close();
                    return Outcome.refused(
                            Reason.RECORDS_UNREADABLE,
                            "Failed to read " + share.source() + " at offset " + offset + ": " + failure.getMessage());
                });
    }

    private void apply(DelayScan scan) {
        if (share.isAbandoned()) {
            return;
        }
        Clock clock = host.services().clock();
        long toMonotonicMs = clock.monotonicMs() - clock.nowMs() + 1; // Both clocks round down.
        for (DelayScan.Held held : scan.held()) {
            long first = Math.max(held.first(), examinedOffset());
            if (first <= held.last()) {
                held.error()
                        .ifPresentOrElse(
                                error -> partition.rejectNew(first, held.last(), error),
                                () -> partition.delayNew(first, held.last(), held.dueMs() + toMonotonicMs));
            }
        }
        scannedOffset = Math.max(scannedOffset, scan.endOffset());
        if (!scan.held().isEmpty()) {
            readsWithDelays++;
            host.recheck(share);
        }
    }
}
