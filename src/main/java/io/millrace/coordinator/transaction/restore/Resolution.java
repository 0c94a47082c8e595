package io.millrace.coordinator.transaction.restore;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.TransactionState;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.SkippedMarkers;
import java.util.Optional;

/** What a coordinator's state shows about a transaction that is open in a restored log. A later constant takes precedence. */
enum Resolution {
    /** This coordinator does not know the producer. */
    UNKNOWN,
    /** The transaction has ended or cannot reach the partition, and is not known to have committed. */
    ABORT,
    COMMIT,
    /** The coordinator is going to write the marker. */
    ONGOING;

    /** When the coordinator's latest transaction of a producer began, relative to the deletion of the topic. */
    enum Began {
        BEFORE_DELETION,
        AFTER_DELETION,
        UNCERTAIN
    }

    /** Returns the markers of a restored partition, if they are recorded and its log has all earlier ones. */
    static Optional<SkippedMarkers> recorded(ClusterImage image, TopicId topic, int partition) {
        return Optional.ofNullable(image.deletions().skipped().get(topic))
                .filter(markers -> DeletionTimes.isComplete(image, topic, partition));
    }

    /** @param epoch the producer epoch of the transaction's records */
    static Resolution of(SkippedMarkers.Marker marker, short epoch) {
        return marker.commit() && marker.producerEpoch() == epoch ? COMMIT : ABORT;
    }

    /**
     * Compares the state of the transaction's producer ID at its coordinator with the log. Before Kafka 4, a producer's transactions share
     * an epoch, so only {@code began} distinguishes the one in the log from its successors.
     *
     * @param partition under its name at the deletion
     * @param renamed whether it has another name now, which the coordinator's markers do not reach
     * @param epoch the producer epoch of the transaction's records
     * @return empty if the coordinator must abort its transaction first, because a commit would either expose aborted records or lose its own
     */
    static Optional<Resolution> of(
            Transaction known, TopicPartition partition, boolean renamed, short epoch, Began began) {
        int bumps = known.producer().epoch() - epoch;
        if (bumps < 0) {
            return Optional.of(UNKNOWN);
        }
        boolean ownEpoch = known.clientVersion() >= Transaction.EPOCH_FOR_EACH;
        boolean ongoing = known.state() == TransactionState.ONGOING;
        // With an epoch per transaction, the outcome is stored with the next epoch.
        if (bumps != (ownEpoch && !ongoing ? 1 : 0) || (!ownEpoch && began == Began.AFTER_DELETION)) {
            return Optional.of(ABORT);
        }
        boolean same = ownEpoch || began == Began.BEFORE_DELETION;
        if (ongoing && known.partitions().contains(partition)) {
            return same && !renamed ? Optional.of(ONGOING) : Optional.empty();
        }
        // A prepared transaction still lists the partition if its marker has been skipped.
        boolean committed =
                known.state() == TransactionState.PREPARE_COMMIT || known.state() == TransactionState.COMPLETE_COMMIT;
        return Optional.of(same && committed ? COMMIT : ABORT);
    }
}
