package io.millrace.log;

import io.millrace.common.ActiveProducer;
import io.millrace.log.producer.ProducerStateManager;
import io.millrace.log.producer.RestorePoint;
import io.millrace.log.producer.SkippedOffsets;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The producer state of a log, apart from the changes that appends make to it. Owned by the partition's context. */
public final class LogProducers {
    private final PartitionLog log;

    LogProducers(PartitionLog log) {
        this.log = log;
    }

    /** Returns whether this producer and epoch have an open transaction in this log. */
    public boolean inTransaction(long producerId, short producerEpoch) {
        return state().inTransaction(producerId, producerEpoch);
    }

    /** Returns the markers and aborted records. Any thread. */
    public SkippedOffsets skippedOffsets() {
        return state().skipped();
    }

    /** Applies to later appends. */
    public void restorePoint(RestorePoint point) {
        state().restorePoint(point);
    }

    /** Returns the producers that have an open transaction. */
    public List<ActiveProducer> openTransactions() {
        return log.firstUnstable().isEmpty()
                ? List.of()
                : activeProducers().stream()
                        .filter(producer -> producer.transactionFirstOffset() >= 0)
                        .toList();
    }

    /** Returns whether this log knows which sequence number a producer must send next. */
    public boolean hasProducer(long producerId) throws IOException {
        return state().knowsSequence(producerId);
    }

    /** Returns this log's state for a producer, if there is any. */
    public Optional<ActiveProducer> findProducer(long producerId) throws IOException {
        return state().findProducer(producerId);
    }

    /** See {@link ProducerStateManager#activeProducers}. */
    public List<ActiveProducer> activeProducers() {
        return state().activeProducers();
    }

    /** Returns an upper bound on the allocated producer IDs that this log has state for, or -1 if there are none. */
    public long highestProducerId() {
        return state().highestProducerId();
    }

    /** Expires producers that have been idle for {@code producer.id.expiration.ms}. */
    public void expireProducers() {
        LogComponents components = log.components();
        state().expire(components.state().nowMs());
        components.state().refreshFirstUnstable(components.reader());
    }

    /** A move to another log directory replaces it. */
    private ProducerStateManager state() {
        return log.components().state().producers();
    }
}
