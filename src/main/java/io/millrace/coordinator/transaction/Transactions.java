package io.millrace.coordinator.transaction;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.HeapSizes;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * All transactional IDs of one shard. Owned by the shard's worker.
 *
 * <p>The transactions are durable and change only through {@link #apply}. A producer's previous ID and epoch are soft
 * state, because Kafka's records have no field for them, so a retry across a failover is fenced as a zombie.
 */
final class Transactions {
    /** The size of an ID without its string, including its producer's previous ID and epoch. */
    private static final int ID_BYTES = 240;

    /** The size of the partition set and the timer of an open transaction. */
    private static final int OPEN_BYTES = 250;

    private static final int PARTITION_BYTES = 64;

    /** In the order of their last change, so that the IDs that expire next are first. */
    private final Map<String, Transaction> byId = new LinkedHashMap<>();

    private final Map<String, ProducerIdentity> superseded = new HashMap<>();

    private long heapBytes;

    void apply(TransactionEvent event) {
        String id = event.transactionalId();
        Transaction before = byId.remove(id);
        heapBytes -= before == null ? 0 : heapBytes(id, before);
        if (event instanceof TransactionEvent.Stored stored) {
            byId.put(id, stored.transaction());
            heapBytes += heapBytes(id, stored.transaction());
        } else {
            superseded.remove(id);
        }
    }

    /** The estimated heap of one ID. Its string counts twice, because the two maps get it from different requests. */
    static long heapBytes(String transactionalId, Transaction transaction) {
        long bytes = ID_BYTES + 2 * HeapSizes.of(transactionalId);
        for (TopicPartition partition : transaction.partitions()) {
            bytes += PARTITION_BYTES + HeapSizes.of(partition.topic());
        }
        return transaction.partitions().isEmpty() ? bytes : bytes + OPEN_BYTES + HeapSizes.of(transactionalId);
    }

    long heapBytes() {
        return heapBytes;
    }

    Optional<Transaction> find(String transactionalId) {
        return Optional.ofNullable(byId.get(transactionalId));
    }

    /** Returns a view of all transactions, least recently changed first. */
    Map<String, Transaction> all() {
        return Collections.unmodifiableMap(byId);
    }

    /**
     * Records that a request with {@code before} is a retry from a producer that missed the response with its current
     * epoch.
     */
    void supersede(String transactionalId, ProducerIdentity before) {
        superseded.put(transactionalId, before);
    }

    /** Records that the previous producer of the ID is now a zombie. */
    void fence(String transactionalId) {
        superseded.remove(transactionalId);
    }

    boolean isSuperseded(String transactionalId, ProducerIdentity identity) {
        return identity.equals(superseded.get(transactionalId));
    }
}
