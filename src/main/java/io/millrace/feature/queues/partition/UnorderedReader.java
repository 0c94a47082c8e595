package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.queues.coordinator.AcquireRequest;
import io.millrace.feature.queues.coordinator.AcquiredRun;
import io.millrace.feature.queues.coordinator.SharePartition;
import io.millrace.feature.queues.partition.ReadBatches.PositionedBatch;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.request.ShareFetchResult;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordSlice;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchedPartition;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * Serves the fetches of a share partition that is not ordered by key. It sends whole batches. Owned by its {@link
 * HostedSharePartition}, which runs one fetch at a time.
 */
final class UnorderedReader {
    private static final int MIN_READ_BYTES = 256 << 10;

    private final HostedShareGroup host;
    private final HostedSharePartition share;
    private final SharePartition partition;
    private final RecentRead recentRead;

    /** The average record size of the latest read. */
    private int bytesPerRecord = 1_000;

    UnorderedReader(HostedShareGroup host, HostedSharePartition share, SharePartition partition) {
        this.host = host;
        this.share = share;
        this.partition = partition;
        this.recentRead = new RecentRead(host, share.partitionId());
    }

    long heapBytes() {
        return recentRead.heapBytes();
    }

    Future<Optional<ShareFetchResult>> fetch(
            String memberId, ShareFetchParams params, long offset, FetchIsolation isolation) {
        long last = Math.max(offset, partition.endOffset()) + params.maxRecords() - 1;
        Optional<ShareFetchResult> recent = recentRead
                .find(offset, last, params.maxBytes(), isolation)
                .flatMap(kept -> acquire(memberId, params, offset, kept, false));
        if (recent.isPresent()) {
            return Future.succeededFuture(recent);
        }
        long from = partition.nextOffset().orElse(offset); // The kept batches may have had only gaps.
        return share.delays()
                .read(from, params.maxRecords(), readBytes(params), isolation)
                .compose(outcome -> outcome instanceof Outcome.Done<FetchedPartition> done
                        ? Future.succeededFuture(acquire(memberId, params, from, done.value(), params.exact()))
                        : share.onReadError(outcome.error()));
    }

    private Optional<ShareFetchResult> acquire(
            String memberId, ShareFetchParams params, long offset, FetchedPartition fetched, boolean mayKeep) {
        RecordSlice records = fetched.records();
        long first = Math.max(offset, partition.nextOffset().orElse(offset)); // The read may have found delays.
        try (LogCursor cursor = LogCursor.over(records, 0, first).hiding(fetched.abortedTransactions())) {
            share.logStartsAt(fetched.logStartOffset());
            if (mayKeep) {
                recentRead.offer(
                        fetched,
                        offset,
                        HostedSharePartition.isolation(host.config()),
                        (long) bytesPerRecord * params.maxRecords());
            }
            List<PositionedBatch> batches =
                    ReadBatches.of(cursor, share.delays().examinedOffset(), share.isView(), params);
            List<AcquiredRun> acquired = partition.acquire(
                    new AcquireRequest(
                            memberId,
                            batches.stream().map(PositionedBatch::batch).toList(),
                            params.maxRecords(),
                            params.exact(),
                            params.batchSize()),
                    host.services().clock().monotonicMs());
            if (!acquired.isEmpty()) {
                RecordSlice wanted = records.prefix(
                        end(batches, acquired.get(acquired.size() - 1).last()));
                return Optional.of(new ShareFetchResult(share.partitionId(), Optional.empty(), wanted, acquired));
            }
            records.close();
            return Optional.empty();
        } catch (IOException | UncheckedIOException | CorruptRecordException unreadable) {
            records.close();
            return Optional.of(ShareFetchResult.refused(
                    share.partitionId(),
                    new OperationError(
                            Reason.STORAGE_ERROR,
                            "Failed to read " + share.source() + " at offset " + offset + ": "
                                    + unreadable.getMessage())));
        }
    }

    /**
     * Returns the end position of the batch that contains the offset. Later batches were not acquired and need not be
     * sent.
     */
    private int end(List<PositionedBatch> batches, long offset) {
        PositionedBatch first = batches.get(0);
        long records =
                batches.get(batches.size() - 1).batch().last() - first.batch().first() + 1;
        bytesPerRecord = (int) Math.max(1, batches.get(batches.size() - 1).endPosition() / records);
        return batches.stream()
                .filter(placed -> placed.batch().last() >= offset)
                .findFirst()
                .map(PositionedBatch::endPosition)
                .orElseThrow();
    }

    /** Sizes the read for the requested number of records, so that its cost does not depend on the backlog. */
    private int readBytes(ShareFetchParams params) {
        long likely = 2L * bytesPerRecord * params.maxRecords();
        return (int) Math.min(params.maxBytes(), Math.max(MIN_READ_BYTES, likely));
    }
}
