package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.queues.coordinator.AcquiredRun;
import io.millrace.feature.queues.coordinator.KeyOrdering;
import io.millrace.feature.queues.coordinator.KeyOrderingStats;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.request.ShareFetchResult;
import io.millrace.log.record.RecordSlice;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchedPartition;
import io.vertx.core.Future;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Serves the fetches of a key-ordered share partition. It reads ahead until {@link KeyOrdering} finds enough records,
 * and sends only those. Owned by its {@link HostedSharePartition}, which runs one fetch at a time.
 */
final class KeyOrderedReader {
    private static final int LOOK_AHEAD_RECORDS = 10_000;
    private static final int LOW_MEMORY_LOOK_AHEAD_RECORDS = 50;
    private static final int RECORDS_PER_READ = 1_000;
    private static final int READ_BYTES = 256 << 10;
    private static final int MAX_SCANS_PER_FETCH = 10;
    private static final long PERMIT_RETRY_MS = 200;
    private static final long PERMIT_HANDOVER_MS = 500;

    /** Frees the memory of idle partitions, and limits how long a deleted or newly masked record can still be sent. */
    private static final long CACHE_MS = 1_000;

    private final HostedShareGroup host;
    private final HostedSharePartition share;
    private final KeyOrdering ordering;
    private final FetchIsolation isolation;
    private final LookAheadCache cache = new LookAheadCache();
    /** The time of each member's latest fetch, the oldest first. */
    private final Map<String, Long> lastFetchMs = new LinkedHashMap<>();

    private boolean evictionScheduled;
    private String fetchingMember = "";

    KeyOrderedReader(
            HostedShareGroup host, HostedSharePartition share, KeyOrdering ordering, FetchIsolation isolation) {
        this.host = host;
        this.share = share;
        this.ordering = ordering;
        this.isolation = isolation;
    }

    FetchIsolation isolation() {
        return isolation;
    }

    /** Counts a member as a consumer of this partition for the duration of a lock. */
    void addConsumer(String memberId, int lockMs) {
        long nowMs = host.services().clock().monotonicMs();
        lastFetchMs.remove(memberId);
        lastFetchMs.put(memberId, nowMs);
        Iterator<Long> times = lastFetchMs.values().iterator();
        while (times.next() < nowMs - lockMs) {
            times.remove();
        }
    }

    void removeConsumer(String memberId) {
        lastFetchMs.remove(memberId);
    }

    /** Returns the offset that a fetch needs next, or empty if it has to wait for acknowledgements. */
    OptionalLong next() {
        OptionalLong ready = ordering.firstReady();
        return ready.isPresent() ? ready : ordering.nextScanOffset(1, lookAheadLimit());
    }

    boolean isFull() {
        return ordering.isFull(lookAheadLimit());
    }

    private int lookAheadLimit() {
        return host.heap().admitsLookAhead() ? LOOK_AHEAD_RECORDS : LOW_MEMORY_LOOK_AHEAD_RECORDS;
    }

    /** Acquires records for a member. A read error is returned only if no record can be delivered. */
    Future<Optional<ShareFetchResult>> fetch(String memberId, ShareFetchParams params) {
        fetchingMember = memberId;
        return scan(params.maxRecords(), MAX_SCANS_PER_FETCH)
                .compose(scanError -> loadFirstReady().map(loadError -> loadError.or(() -> scanError)))
                .compose(error -> {
                    if (error.isPresent() && error.get().reason() != Reason.RECORDS_UNREADABLE) {
                        cache.clear(); // The log has moved or changed.
                    }
                    Optional<ShareFetchResult> result = acquire(memberId, params);
                    limitCache();
                    return result.isEmpty() && error.isPresent()
                            ? share.onReadError(error.get())
                            : Future.succeededFuture(result);
                });
    }

    private Future<Optional<OperationError>> scan(int wantedRecords, int scansLeft) {
        OptionalLong offset = ordering.nextScanOffset(wantedRecords, lookAheadLimit());
        if (offset.isEmpty() || scansLeft == 0 || !share.fetcher().admitsRead(offset.getAsLong())) {
            return Future.succeededFuture(Optional.empty());
        }
        return read(offset.getAsLong()).compose(error -> {
            boolean advanced =
                    !ordering.nextScanOffset(wantedRecords, lookAheadLimit()).equals(offset);
            return error.isEmpty() && advanced ? scan(wantedRecords, scansLeft - 1) : Future.succeededFuture(error);
        });
    }

    private Future<Optional<OperationError>> loadFirstReady() {
        OptionalLong first = ordering.firstReady();
        return first.isPresent() && cache.sizeBytes(first.getAsLong()) == KeyOrdering.NOT_LOADED
                ? read(first.getAsLong())
                : Future.succeededFuture(Optional.empty());
    }

    private Future<Optional<OperationError>> read(long offset) {
        return share.delays()
                .read(offset, RECORDS_PER_READ, READ_BYTES, isolation)
                .compose(outcome -> outcome instanceof Outcome.Done<FetchedPartition> done
                        ? loadWithPermit(offset, done.value())
                        : Future.succeededFuture(Optional.of(outcome.error())));
    }

    private Future<Optional<OperationError>> loadWithPermit(long offset, FetchedPartition fetched) {
        if (fetched.records().sizeBytes() <= LargeRecordPermit.LARGE_BYTES) {
            return load(offset, fetched);
        }
        LargeRecordPermit permit = host.services().largeRecords();
        if (permit.tryAcquire(fetchingMember)) {
            // An HTTP request takes the permit over in that time. Otherwise groups could take it from each other
            // without end.
            return load(offset, fetched)
                    .andThen(done -> host.services().vertx().setTimer(PERMIT_HANDOVER_MS, due -> permit.release()));
        }
        fetched.records().close();
        return host.services()
                .vertx()
                .timer(PERMIT_RETRY_MS)
                .compose(due -> share.isAbandoned() ? Future.succeededFuture(Optional.empty()) : read(offset));
    }

    private Future<Optional<OperationError>> load(long offset, FetchedPartition fetched) {
        share.logStartsAt(fetched.logStartOffset());
        RecordSlice records = fetched.records();
        if (records.sizeBytes() == 0) {
            records.close();
            return Future.succeededFuture(Optional.empty());
        }
        int maxRecords = Math.min(RECORDS_PER_READ, lookAheadLimit());
        long endOffset = share.delays().examinedOffset();
        return host.services()
                .keyWorkers()
                .executeBlocking(
                        () -> SplitRecords.of(
                                RecordSlice.copyOf(records),
                                offset,
                                endOffset,
                                fetched.abortedTransactions(),
                                maxRecords),
                        false)
                .transform(split -> {
                    records.close();
                    if (split.failed()) {
                        return Future.succeededFuture(Optional.of(new OperationError(
                                Reason.RECORDS_UNREADABLE,
                                "Failed to read the keys of " + share.source() + " at offset " + offset + ": "
                                        + split.cause().getMessage())));
                    }
                    ordering.apply(split.result().keys(), lookAheadLimit());
                    cache.add(split.result().batches(), ordering::awaitsDelivery);
                    host.updateHeapUsage();
                    return Future.succeededFuture(Optional.empty());
                });
    }

    private Optional<ShareFetchResult> acquire(String memberId, ShareFetchParams params) {
        if (share.isAbandoned()) {
            return Optional.empty();
        }
        List<AcquiredRun> acquired = ordering.acquire(
                new KeyOrdering.Request(
                        memberId, params.maxRecords(), params.maxBytes(), Math.max(1, lastFetchMs.size())),
                cache::sizeBytes,
                host.services().clock().monotonicMs());
        return acquired.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new ShareFetchResult(share.partitionId(), Optional.empty(), cache.take(acquired), acquired));
    }

    private void limitCache() {
        if (!host.heap().admitsCaching()) {
            cache.clear();
        } else if (!evictionScheduled && cache.heapBytes() > 0) {
            evictionScheduled = true;
            host.services().vertx().setTimer(CACHE_MS, due -> {
                evictionScheduled = false;
                cache.clear();
                host.updateHeapUsage();
            });
        }
    }

    KeyOrderingStats stats() {
        return ordering.stats(lookAheadLimit());
    }

    long heapBytes() {
        return ordering.heapBytes() + cache.heapBytes();
    }
}
