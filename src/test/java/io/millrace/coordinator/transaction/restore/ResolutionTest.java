package io.millrace.coordinator.transaction.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.TransactionState;
import io.millrace.coordinator.transaction.restore.Resolution.Began;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResolutionTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @ParameterizedTest
    @CsvSource({
        "ONGOING, 5, 2, true, ONGOING",
        "PREPARE_COMMIT, 6, 2, true, COMMIT",
        "PREPARE_COMMIT, 6, 2, false, COMMIT",
        "PREPARE_ABORT, 6, 2, true, ABORT",
        "COMPLETE_COMMIT, 6, 2, false, COMMIT",
        "COMPLETE_COMMIT, 7, 2, false, ABORT",
        "COMPLETE_COMMIT, 6, 0, false, ABORT",
        "COMPLETE_ABORT, 6, 2, false, ABORT",
        "ONGOING, 6, 2, true, ABORT",
        "ONGOING, 5, 2, false, ABORT",
        "COMPLETE_COMMIT, 4, 2, false, UNKNOWN"
    })
    void commitsRecordsOfEpochFiveOnlyIfTheirOwnTransactionHasCommitted(
            TransactionState state, short epoch, int version, boolean includesPartition, Resolution expected) {
        Transaction known = transaction(state, epoch, version, includesPartition);

        for (Began began : Began.values()) {
            assertThat(Resolution.of(known, ORDERS, false, (short) 5, began)).contains(expected);
        }
    }

    /** Without a resolution, the coordinator aborts its transaction. */
    @ParameterizedTest
    @CsvSource({
        "ONGOING, true, BEFORE_DELETION, ONGOING",
        "ONGOING, true, AFTER_DELETION, ABORT",
        "ONGOING, true, UNCERTAIN,",
        "ONGOING, false, BEFORE_DELETION, ABORT",
        "ONGOING, false, UNCERTAIN, ABORT",
        "PREPARE_COMMIT, true, BEFORE_DELETION, COMMIT",
        "PREPARE_COMMIT, true, AFTER_DELETION, ABORT",
        "PREPARE_COMMIT, true, UNCERTAIN, ABORT",
        "COMPLETE_COMMIT, false, BEFORE_DELETION, COMMIT",
        "COMPLETE_COMMIT, false, AFTER_DELETION, ABORT",
        "COMPLETE_COMMIT, false, UNCERTAIN, ABORT",
        "COMPLETE_ABORT, false, BEFORE_DELETION, ABORT"
    })
    void aLaterTransactionInTheSameEpochDoesNotAdoptTheRecords(
            TransactionState state, boolean includesPartition, Began began, Resolution expected) {
        Transaction known = transaction(state, (short) 5, 0, includesPartition);

        assertThat(Resolution.of(known, ORDERS, false, (short) 5, began)).isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource({"0", "2"})
    void aTransactionThatCannotReachItsRenamedTopicIsAbortedAsAWhole(int version) {
        Transaction known = transaction(TransactionState.ONGOING, (short) 5, version, true);

        assertThat(Resolution.of(known, ORDERS, true, (short) 5, Began.BEFORE_DELETION))
                .isEmpty();
    }

    private static Transaction transaction(
            TransactionState state, short epoch, int version, boolean includesPartition) {
        NavigableSet<TopicPartition> partitions = new TreeSet<>(Comparator.comparing(TopicPartition::toString));
        if (includesPartition) {
            partitions.add(ORDERS);
        }
        return new Transaction(new ProducerIdentity(1, epoch), 1, -1, 1_000, state, partitions, 0, 0, version);
    }
}
