package io.millrace.http.cluster;

import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordBatch;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The states of the transactional records in one read. Only a read_committed read reports aborted transactions, so the
 * range is read a second time if it has completed ones. Immutable.
 *
 * @param fromOffset each state applies up to the next offset
 */
public record TransactionStates(NavigableMap<Long, TransactionState> fromOffset) {

    public static final TransactionStates UNKNOWN = new TransactionStates(Collections.emptyNavigableMap());

    /** Fails with a retriable error if a state cannot be determined, so that no aborted record passes as committed. */
    public static Future<TransactionStates> of(
            SequentialReads reads, PartitionRef partition, long offset, InMemoryFetchResult found) {
        NavigableMap<Long, TransactionState> states = new TreeMap<>(Map.of(Long.MIN_VALUE, TransactionState.ABORTED));
        long end = endOfCompletedTransactions(found, offset);
        return reads.scan(
                        partition,
                        offset,
                        end,
                        FetchIsolation.LAST_STABLE_OFFSET,
                        (from, committed) -> Future.succeededFuture(addCommitted(committed, from, end, states)))
                .transform(reached -> {
                    if (reached.failed() || reached.result() < end) {
                        throw new RequestRejectedException(
                                ProblemCode.RETRIABLE,
                                "Cannot determine which records of " + partition.topic() + "-" + partition.partition()
                                        + " were aborted. Retry shortly."
                                        + (reached.failed()
                                                ? " " + reached.cause().getMessage()
                                                : ""));
                    }
                    states.put(found.lastStableOffset(), TransactionState.OPEN);
                    return Future.succeededFuture(new TransactionStates(states));
                });
    }

    private static long endOfCompletedTransactions(InMemoryFetchResult found, long offset) {
        long end = offset;
        try (LogCursor cursor = found.cursor(offset).until(found.lastStableOffset())) {
            while (cursor.nextBatch()) {
                if (cursor.batch().isTransactional() && !cursor.batch().isControl()) {
                    end = cursor.batch().nextOffset();
                }
            }
            return end;
        } catch (CorruptRecordException reportedByTheReader) {
            return end;
        }
    }

    /** Returns the offset to read next. A view omits aborted batches instead of listing them, so a record in a gap is aborted too. */
    private static long addCommitted(
            InMemoryFetchResult committed, long offset, long end, NavigableMap<Long, TransactionState> states) {
        try (LogCursor cursor = committed.cursor(offset).until(end)) {
            while (cursor.nextBatch()) {
                if (cursor.isVisible() && cursor.batch().recordCount() > 0) {
                    states.put(cursor.batch().baseOffset(), TransactionState.COMMITTED);
                    states.put(cursor.batch().nextOffset(), TransactionState.ABORTED);
                }
            }
            return cursor.nextOffset();
        } catch (CorruptRecordException corrupt) {
            throw new RequestRejectedException(ProblemCode.BROKER_ERROR, "A batch is corrupt: " + corrupt.getMessage());
        }
    }

    public TransactionState at(RecordBatch batch, long offset) {
        Map.Entry<Long, TransactionState> range = batch.isTransactional() ? fromOffset.floorEntry(offset) : null;
        return range == null ? TransactionState.UNKNOWN : range.getValue();
    }
}
