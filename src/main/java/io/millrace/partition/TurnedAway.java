package io.millrace.partition;

import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The first batch of each idempotent producer that a partition has turned away for the moment, until it has come again.
 *
 * <p>Up to four more are on their way behind it. If the partition takes batches again just then, they are out of order through no fault of
 * their producer. Told so, librdkafka begins a new epoch in all its partitions, and writes again what is written and not acknowledged yet: the
 * records are there twice. So they are turned away like the first.
 *
 * <p>Thread-safe because the map is concurrent; the batches of one producer come by one thread at a time.
 */
final class TurnedAway {
    /** Reasons for which producers send the same batch again. */
    private static final Set<Reason> PASSING = EnumSet.of(
            Reason.NOT_LEADER,
            Reason.LEADER_NOT_AVAILABLE,
            Reason.SEPARATED,
            Reason.NOT_ENOUGH_REPLICAS,
            Reason.STORAGE_ERROR,
            Reason.DISK_FULL,
            Reason.THROTTLED);

    private static final int MOST_PRODUCERS = 1_000;

    /** More than any client has under way: a producer that has given its first batch up hears the truth after so many. */
    private static final int MOST_BEHIND = 8;

    private final Map<Long, First> firsts = new ConcurrentHashMap<>();

    /** @param behind how many batches behind it were turned away because of it, since anything else was */
    private record First(short epoch, int sequence, AtomicInteger behind) {
        boolean isBefore(RecordBatch batch) {
            int distance = RecordBatch.subtractSequence(batch.baseSequence(), sequence);
            return batch.producerEpoch() == epoch && distance > 0 && distance < Integer.MAX_VALUE / 2;
        }
    }

    /** The batch that begins at {@code start} is refused before it was written. */
    void refused(ByteBuffer records, int start, Refusal refusal) {
        if (!PASSING.contains(refusal.reason()) || !isOfProducer(records, start)) {
            return;
        }
        RecordBatch batch = new RecordBatch().wrap(records, start);
        First first = firsts.get(batch.producerId());
        if (first != null && first.isBefore(batch)) {
            first.behind().set(0);
            return;
        }
        if (first == null && firsts.size() >= MOST_PRODUCERS) {
            firsts.clear(); // Most have gone to another leader; the others are noted again at their next try.
        }
        firsts.put(batch.producerId(), new First(batch.producerEpoch(), batch.baseSequence(), new AtomicInteger()));
    }

    /** The batch is in the log, now or from before. */
    void taken(ByteBuffer records, int start) {
        if (!firsts.isEmpty() && isOfProducer(records, start)) {
            RecordBatch batch = new RecordBatch().wrap(records, start);
            firsts.computeIfPresent(
                    batch.producerId(),
                    (producer, first) ->
                            first.sequence() == batch.baseSequence() || first.isBefore(batch) ? null : first);
        }
    }

    /** Whether a batch that is out of order is so because one before it was turned away. */
    boolean explains(ByteBuffer records, int start) {
        if (firsts.isEmpty() || !isOfProducer(records, start)) {
            return false;
        }
        RecordBatch batch = new RecordBatch().wrap(records, start);
        First first = firsts.get(batch.producerId());
        return first != null && first.isBefore(batch) && first.behind().incrementAndGet() <= MOST_BEHIND;
    }

    private static boolean isOfProducer(ByteBuffer records, int start) {
        return records.limit() - start >= RecordBatch.HEADER_BYTES && RecordBatch.hasProducerId(records, start);
    }
}
