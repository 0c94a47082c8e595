package io.millrace.partition;

import io.millrace.common.OperationError;
import io.millrace.log.PartitionLog;
import io.millrace.log.record.RecordBatch;
import io.millrace.partition.transaction.ProduceTransaction;
import io.millrace.partition.transaction.VerificationRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the first appends of a transaction until the coordinator confirms that this partition is part of it (KIP-890).
 * Otherwise a batch that arrives after its transaction's marker would open a hanging transaction.
 *
 * <p>Owned by the partition's context. Waiting appends keep their arrival order, and later appends do not overtake
 * them. Bounded by the requests in flight. Invariant: a result counts only if no marker of the producer has arrived
 * since the request, because it may refer to the transaction that the marker ended.
 */
final class TransactionVerificationQueue {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionVerificationQueue.class);

    /** How many producers' first sequences are remembered after a failed verification. The oldest is evicted first. */
    private static final int MAX_FIRST_SEQUENCES = 1_000;

    private final HostedPartition partition;
    private final PartitionLog log;
    private final Map<Producer, Queue> waiting = new LinkedHashMap<>();
    private final Map<Long, FirstSequence> firstSequences = new LinkedHashMap<>();
    private long attempts;

    private record Producer(long id, short epoch) {}

    /** The lowest sequence number that a producer has sent with its highest epoch. */
    private record FirstSequence(short epoch, int sequence) {
        FirstSequence merge(FirstSequence other) {
            return other.epoch > epoch || (other.epoch == epoch && other.sequence < sequence) ? other : this;
        }
    }

    /** The appends that are waiting for the verification of one producer's transaction. */
    private static final class Queue {
        private final ProduceTransaction transaction;
        private final List<QueuedAppend> appends = new ArrayList<>(1);
        private long attempt;
        private boolean outdated;

        Queue(ProduceTransaction transaction) {
            this.transaction = transaction;
        }
    }

    TransactionVerificationQueue(HostedPartition partition) {
        this.partition = partition;
        this.log = partition.log();
    }

    /** Returns whether an append may proceed. Otherwise it is queued until its transaction is verified. */
    boolean admit(QueuedAppend append, ProduceTransaction transaction) {
        if (append.records().remaining() < RecordBatch.HEADER_BYTES) {
            return true;
        }
        RecordBatch batch =
                new RecordBatch().wrap(append.records(), append.records().position());
        if (!batch.isTransactional()) {
            return true;
        }
        Producer producer = new Producer(batch.producerId(), batch.producerEpoch());
        Queue queue = waiting.get(producer);
        if (queue == null) {
            if (log.producers().inTransaction(producer.id(), producer.epoch())) {
                return true;
            }
            queue = new Queue(transaction);
            waiting.put(producer, queue);
            requestVerification(producer, queue);
        }
        queue.appends.add(append);
        firstSequences.merge(
                producer.id(), new FirstSequence(producer.epoch(), batch.baseSequence()), FirstSequence::merge);
        if (firstSequences.size() > MAX_FIRST_SEQUENCES) {
            firstSequences.remove(firstSequences.keySet().iterator().next());
        }
        return false;
    }

    /**
     * The log accepts any sequence from an unknown producer, so the first one is enforced here: 0 if every transaction
     * starts at 0, otherwise the lowest seen.
     */
    boolean skipsFirstBatch(QueuedAppend verified) {
        RecordBatch batch = new RecordBatch().wrap(verified.records(), verified.start());
        FirstSequence first = firstSequences.get(batch.producerId());
        boolean startsAtZero =
                Objects.requireNonNull(verified.batch().transaction()).addsPartitions();
        boolean later =
                startsAtZero ? batch.baseSequence() > 0 : first != null && batch.baseSequence() > first.sequence();
        return later && !isKnown(batch);
    }

    /** A producer whose state cannot be read is treated as new, which admits less; its append then reports the storage error. */
    private boolean isKnown(RecordBatch batch) {
        long producerId = batch.producerId();
        try {
            return log.producers().hasProducer(producerId);
        } catch (IOException unreadable) {
            LOG.debug("{}: cannot read the state of producer {}", log.topicPartition(), producerId, unreadable);
            return false;
        }
    }

    private void requestVerification(Producer producer, Queue queue) {
        queue.attempt = ++attempts;
        queue.outdated = false;
        VerificationRequest request = new VerificationRequest(producer.id(), producer.epoch(), queue.attempt);
        queue.transaction
                .verifier()
                .verify(partition.topicPartition(), request, refusal -> partition.onVerified(request, refusal));
    }

    /**
     * Applies the result of the latest verification for a producer, and verifies again if a marker has arrived since
     * the request.
     *
     * @return the appends that stop waiting, in order; empty if the result is stale
     */
    List<QueuedAppend> onVerified(VerificationRequest verification, Optional<OperationError> refusal) {
        Producer producer = new Producer(verification.producerId(), verification.producerEpoch());
        Queue queue = waiting.get(producer);
        if (queue == null || queue.attempt != verification.attempt()) {
            return List.of();
        }
        if (queue.outdated && refusal.isEmpty()) {
            requestVerification(producer, queue);
            return List.of();
        }
        waiting.remove(producer);
        return queue.appends;
    }

    /** Called after an append. A marker invalidates the in-flight verifications for its producer. */
    void onAppended(QueuedAppend append) {
        boolean plain = append.origin().isFromProducer() && append.batch().transaction() == null;
        if (plain || (waiting.isEmpty() && firstSequences.isEmpty())) {
            return;
        }
        RecordBatch batch = new RecordBatch().wrap(append.records(), append.start());
        long producerId = batch.producerId();
        if (batch.isTransactional()) {
            firstSequences.remove(producerId);
        }
        if (batch.isControl()) {
            waiting.forEach((producer, queue) -> queue.outdated |= producer.id() == producerId);
        }
    }

    /** Removes and returns all waiting appends. In-flight results will be ignored. */
    List<QueuedAppend> clear() {
        if (waiting.isEmpty()) {
            return new ArrayList<>();
        }
        List<QueuedAppend> all = new ArrayList<>();
        waiting.values().forEach(queue -> all.addAll(queue.appends));
        waiting.clear();
        return all;
    }
}
