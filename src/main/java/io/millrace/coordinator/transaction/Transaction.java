package io.millrace.coordinator.transaction;

import io.millrace.common.Invariants;
import io.millrace.common.TopicPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The durable state of a transactional ID, as stored in its record. Immutable; each transition returns a new instance.
 *
 * @param producer the current producer; in the PREPARE_* states of version 2, already with the bumped epoch
 * @param previousProducerId the producer ID before the last change, usually the same one
 * @param nextProducerId the ID that the producer continues with if this transaction exhausted its epochs, otherwise -1
 * @param timeoutMs the time after which an ongoing transaction is aborted
 * @param partitions the partitions that still need a marker; empty unless ongoing or prepared
 * @param startedMs when the first partition was added, or -1
 * @param clientVersion the transaction version of the last request: 2 for an epoch per transaction, otherwise 0
 */
public record Transaction(
        ProducerIdentity producer,
        long previousProducerId,
        long nextProducerId,
        int timeoutMs,
        TransactionState state,
        NavigableSet<TopicPartition> partitions,
        long startedMs,
        long updatedMs,
        int clientVersion) {
    /** The transaction version in which each transaction has its own epoch (KIP-890). */
    public static final int EPOCH_FOR_EACH = 2;

    static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private static final long NEVER = -1;
    private static final NavigableSet<TopicPartition> NO_PARTITIONS =
            Collections.unmodifiableNavigableSet(new TreeSet<>(ORDER));

    public Transaction {
        partitions = partitions.isEmpty() ? NO_PARTITIONS : Collections.unmodifiableNavigableSet(sorted(partitions));
    }

    private static NavigableSet<TopicPartition> sorted(Collection<TopicPartition> partitions) {
        NavigableSet<TopicPartition> sorted = new TreeSet<>(ORDER);
        sorted.addAll(partitions);
        return sorted;
    }

    /** Returns the initial state for the first producer of a transactional ID. */
    static Transaction first(ProducerIdentity producer, int timeoutMs, long nowMs) {
        return new Transaction(
                producer,
                ProducerIdentity.NO_ID,
                ProducerIdentity.NO_ID,
                timeoutMs,
                TransactionState.EMPTY,
                noPartitions(),
                NEVER,
                nowMs,
                0);
    }

    static NavigableSet<TopicPartition> noPartitions() {
        return Collections.emptyNavigableSet();
    }

    /** Returns the state for a new producer or a new epoch, with no open transaction. */
    Transaction taken(ProducerIdentity by, int newTimeoutMs, long nowMs) {
        Invariants.check(state.isIdle(), "cannot reinitialize the producer in state %s", state);
        return new Transaction(
                by,
                producer.producerId(),
                ProducerIdentity.NO_ID,
                newTimeoutMs,
                TransactionState.EMPTY,
                noPartitions(),
                NEVER,
                nowMs,
                clientVersion);
    }

    /** Adds partitions. The first ones start the transaction. */
    Transaction with(Collection<TopicPartition> added, int version, long nowMs) {
        Invariants.check(!state.isPrepared(), "cannot add partitions in state %s", state);
        NavigableSet<TopicPartition> all = sorted(partitions);
        all.addAll(added);
        return new Transaction(
                producer,
                producer.producerId(),
                nextProducerId,
                timeoutMs,
                TransactionState.ONGOING,
                all,
                state == TransactionState.ONGOING ? startedMs : nowMs,
                nowMs,
                version);
    }

    /** Prepares the commit or abort, keeping the producer epoch (version 1). */
    Transaction prepared(TransactionState outcome, long nowMs) {
        return prepared(outcome, producer, ProducerIdentity.NO_ID, 0, nowMs);
    }

    /**
     * Prepares the commit or abort and bumps the epoch (version 2, and every coordinator-initiated abort).
     *
     * @param freshProducerId the producer ID to continue with, or -1 if the epochs are not exhausted
     */
    Transaction preparedWithNextEpoch(TransactionState outcome, long freshProducerId, long nowMs) {
        return prepared(outcome, producer.next(), freshProducerId, EPOCH_FOR_EACH, nowMs);
    }

    private Transaction prepared(
            TransactionState outcome, ProducerIdentity by, long freshProducerId, int version, long nowMs) {
        Invariants.check(
                outcome.isPrepared() && !state.isPrepared(), "cannot transition to %s from %s", outcome, state);
        return new Transaction(
                by,
                producer.producerId(),
                freshProducerId,
                timeoutMs,
                outcome,
                partitions,
                state == TransactionState.ONGOING ? startedMs : nowMs,
                nowMs,
                version);
    }

    /** Completes the transaction after all markers are written. */
    Transaction completed(long nowMs) {
        Invariants.check(state.isPrepared(), "cannot complete a transaction in state %s", state);
        return new Transaction(
                afterwards(),
                producer.producerId(),
                ProducerIdentity.NO_ID,
                timeoutMs,
                state == TransactionState.PREPARE_COMMIT
                        ? TransactionState.COMPLETE_COMMIT
                        : TransactionState.COMPLETE_ABORT,
                noPartitions(),
                startedMs,
                nowMs,
                clientVersion);
    }

    /** Returns the producer ID and epoch to use once the prepared transaction completes. */
    ProducerIdentity afterwards() {
        return nextProducerId == ProducerIdentity.NO_ID ? producer : ProducerIdentity.first(nextProducerId);
    }

    /** Returns whether the transaction has a partition of one of these topics. */
    public boolean includesAny(Collection<String> topics) {
        return partitions.stream().map(TopicPartition::topic).anyMatch(topics::contains);
    }

    boolean hasAll(Collection<TopicPartition> wanted) {
        return partitions.containsAll(wanted);
    }
}
