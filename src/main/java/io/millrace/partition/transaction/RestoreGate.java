package io.millrace.partition.transaction;

import io.millrace.common.ActiveProducer;
import io.millrace.log.PartitionLog;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Keeps writes out of a restored partition while it has transactions from before its deletion. Their markers may have been skipped, and
 * a producer's next transaction would adopt their records. Every leader derives its gate from the log and the metadata, so a restart or
 * a failover does not open it.
 *
 * <p>Thread-safe because its maps are concurrent. Valid for one leader epoch. Invariant: once open, it stays open.
 */
public final class RestoreGate {
    public static final RestoreGate OPEN = new RestoreGate(-1, Map.of());

    private final int leaderEpoch;
    private final Map<ActiveProducer, Integer> firstEpochs;
    private final Map<Long, ActiveProducer> unresolved = new ConcurrentHashMap<>();
    private final Map<Long, String> outcomesByOffset = new ConcurrentSkipListMap<>();

    private RestoreGate(int leaderEpoch, Map<ActiveProducer, Integer> firstEpochs) {
        this.leaderEpoch = leaderEpoch;
        this.firstEpochs = Map.copyOf(firstEpochs);
        firstEpochs.keySet().forEach(producer -> unresolved.put(producer.producerId(), producer));
    }

    /**
     * Returns the gate of a new leader. Call on the log's owner.
     *
     * @param epochBeforeRestore the leader epoch in which the partition was deleted, or -1
     */
    public static RestoreGate of(PartitionLog log, int leaderEpoch, int epochBeforeRestore) {
        if (epochBeforeRestore < 0) {
            return OPEN;
        }
        Map<ActiveProducer, Integer> old = new HashMap<>();
        log.producers().activeProducers().stream()
                .filter(producer -> producer.transactionFirstOffset() >= 0)
                .forEach(producer -> old.put(
                        producer,
                        log.epochOf(Math.max(producer.transactionFirstOffset(), log.logStartOffset()))
                                .orElse(-1)));
        old.values().removeIf(epoch -> epoch > epochBeforeRestore);
        return old.isEmpty() ? OPEN : new RestoreGate(leaderEpoch, old);
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    public boolean isOpen() {
        return unresolved.isEmpty();
    }

    /** Returns the producers whose transactions keep the gate closed, oldest first. */
    public List<ActiveProducer> unresolved() {
        return unresolved.values().stream()
                .sorted(Comparator.comparingLong(ActiveProducer::transactionFirstOffset))
                .toList();
    }

    /** Returns the leader epoch in which one of the {@link #unresolved} transactions began. */
    public int firstEpoch(ActiveProducer producer) {
        return firstEpochs.getOrDefault(producer, -1);
    }

    public boolean isUnresolved(long producerId) {
        return unresolved.containsKey(producerId);
    }

    /** A commit marker may belong to the producer's next transaction. An abort is always safe, and lets an operator open the gate. */
    public boolean blocksMarker(ByteBuffer records, int start) {
        RecordBatch batch = new RecordBatch().wrap(records, start);
        try {
            return isUnresolved(batch.producerId())
                    && ControlRecord.in(batch)
                            .filter(marker -> marker.type() == ControlRecord.Type.ABORT)
                            .isEmpty();
        } catch (CorruptRecordException corrupt) {
            throw new IllegalStateException("this broker has built an invalid transaction marker", corrupt);
        }
    }

    /** Records that a transaction has got its marker, or is known to be the one that its coordinator still runs. */
    public void resolve(long producerId) {
        unresolved.remove(producerId);
    }

    /** Keeps a sentence about a transaction for the response to the restore, and returns whether it is new. */
    public boolean report(ActiveProducer producer, String outcome) {
        return !outcome.equals(outcomesByOffset.put(producer.transactionFirstOffset(), outcome));
    }

    public List<String> outcomes() {
        return List.copyOf(outcomesByOffset.values());
    }
}
