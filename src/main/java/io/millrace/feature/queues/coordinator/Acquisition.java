package io.millrace.feature.queues.coordinator;

import io.millrace.feature.queues.coordinator.AcquireRequest.Batch;
import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.util.ArrayList;
import java.util.List;

/**
 * Acquires available records of a partition for one consumer, batch by batch, up to its limit. Records with a high
 * delivery count are delivered in ever smaller ranges, and alone on the last attempt, so that a poison pill does not
 * make other records fail with it. Confined to one call.
 */
final class Acquisition {
    private static final int NOT_ISOLATED = -1;

    /** To complete a batch, a consumer can get a quarter more than it asked for, or this many more. */
    private static final int MIN_EXCESS = 16;

    private final SharePartition partition;
    private final AcquireRequest request;
    private final long nowMs;
    private final List<AcquiredRun> acquired = new ArrayList<>();

    /** The number of records acquired, excluding markers. */
    private long count;
    /**
     * The delivery count of the records being isolated, if this acquisition takes only part of a previously delivered
     * range.
     */
    private int isolated = NOT_ISOLATED;
    /** How many more records that part may hold. */
    private long left;

    private boolean mayExtend;
    private boolean over;

    Acquisition(SharePartition partition, AcquireRequest request, long nowMs) {
        this.partition = partition;
        this.request = request;
        this.nowMs = nowMs;
    }

    List<AcquiredRun> run() {
        for (Batch batch : request.batches()) {
            if (over || capacity(0) <= 0) {
                break;
            }
            for (Run<Delivery> free : partition.availableRuns(batch.first(), batch.last())) {
                if (over) {
                    break;
                }
                int deliveries = free.value().count();
                if (batch.isGap()) {
                    partition.onGap(free.first(), free.last());
                    partition.advance();
                } else if (batch.hidden() || (batch.marker() && deliveries > 0)) {
                    partition.archiveGap(free.first(), free.last());
                } else if (batch.marker()) {
                    pass(free);
                } else {
                    take(free);
                }
            }
            endOfBatch();
        }
        acquired.forEach(partition::delivered);
        return acquired;
    }

    /** Returns how many more records may be acquired, if the consumer gets up to {@code excess} more than it asked for. */
    private long capacity(long excess) {
        return Math.min(
                request.maxRecords() + excess - count, partition.limits().maxLocks() - partition.lockCount());
    }

    /**
     * Markers are delivered because consumers learn of aborted transactions from them. Consumers skip and acknowledge
     * them.
     */
    private void pass(Run<Delivery> marker) {
        partition.lock(marker, 1, request.memberId(), nowMs);
        AcquiredRun previous = acquired.isEmpty() ? null : acquired.get(acquired.size() - 1);
        if (previous != null && previous.last() == marker.first() - 1) {
            extend(previous, marker.last(), previous.deliveries());
        } else {
            acquired.add(new AcquiredRun(marker.first(), marker.last(), 1));
        }
    }

    private void take(Run<Delivery> free) {
        ShareLimits limits = partition.limits();
        int deliveries = free.value().count();
        int isolatedAs = deliveries >= limits.isolatedAfter() ? deliveries : NOT_ISOLATED;
        if (count == 0) {
            isolated = isolatedAs;
            left = isolated == NOT_ISOLATED
                    ? Long.MAX_VALUE
                    : limits.redeliverySize(free.value().rangeSize(), deliveries);
        }
        long size = Math.min(free.count(), left);
        if (size > capacity(request.exact() ? 0 : Math.max(MIN_EXCESS, request.maxRecords() / 4))) {
            size = capacity(0);
        }
        if (isolated != isolatedAs || size <= 0) {
            over = true;
            return;
        }
        long last = free.first() + size - 1;
        partition.lock(new Run<>(free.first(), last, free.value()), deliveries + 1, request.memberId(), nowMs);
        add(new AcquiredRun(free.first(), last, deliveries + 1));
        count += size;
        left -= size;
        over = left == 0 || last < free.last();
    }

    /**
     * Merges consecutive records and adjacent markers into one range, because the Java consumer returns one range per
     * poll.
     */
    private void add(AcquiredRun next) {
        AcquiredRun previous = acquired.isEmpty() ? next : acquired.get(acquired.size() - 1);
        boolean alike = count == 0 || (mayExtend && previous.deliveries() == next.deliveries());
        if (alike && previous.last() == next.first() - 1) {
            extend(previous, next.last(), next.deliveries());
        } else {
            acquired.add(next);
        }
        mayExtend = true;
    }

    private void extend(AcquiredRun previous, long last, int deliveries) {
        acquired.set(acquired.size() - 1, new AcquiredRun(previous.first(), last, deliveries));
    }

    private void endOfBatch() {
        if (!acquired.isEmpty()) {
            AcquiredRun last = acquired.get(acquired.size() - 1);
            mayExtend = last.last() - last.first() + 1 < request.batchSize();
        }
    }
}
