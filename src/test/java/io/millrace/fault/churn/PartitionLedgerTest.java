package io.millrace.fault.churn;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.churn.SentRecord.Writer;
import io.millrace.fault.history.Violation;
import io.millrace.fault.history.Violation.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The checker notices each kind of damage. Record n is sent at time 10n, and acknowledged at offset n at time 10n + 5. */
class PartitionLedgerTest {
    private static final long LATER = 1_000;

    private PartitionLedger ledger = new PartitionLedger(ChurnTopic.SPREAD, 0);
    private long next;

    @Test
    void requiresOnlyWhatWasAcknowledgedBeforeTheCrash() {
        send(100, null);
        send(100, null);

        assertThat(check(14, read(0, 0))).isEmpty();
        assertThat(check(15, read(0, 0))).containsExactly(Kind.LOST);
    }

    @Test
    void findsDuplicatedAndMovedRecords() {
        send(100, null);

        assertThat(check(LATER, new ReadPartition(0, List.of(entry(0, 0), entry(1, 0)))))
                .containsExactly(Kind.DUPLICATED);
        assertThat(check(LATER, new ReadPartition(0, List.of(entry(1, 0))))).containsExactly(Kind.OFFSET_REUSED);
    }

    @Test
    void findsRecordsBelowAnAcknowledgedLogStartOffset() {
        send(100, null);
        send(100, null);
        ledger.addDeletion(1, attempt(20, 30));

        assertThat(check(19, read(1, 1))).containsExactly(Kind.LOST);
        assertThat(check(29, read(0, 0, 1))).isEmpty();
        assertThat(check(29, read(1, 1))).isEmpty();
        assertThat(check(30, read(0, 0, 1))).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void findsARecordThatAnEarlierRecoveryDiscarded() {
        send(100, null);
        send(100, null);

        ledger.rewindTo(12, read(0, 0));

        assertThat(check(LATER, read(0, 0))).isEmpty();
        assertThat(check(LATER, read(0, 0, 1))).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void findsUncommittedAndPartialTransactions() {
        Attempt commit = attempt(20, 30);
        send(100, commit);
        send(100, commit);

        assertThat(check(19, read(0, 0, 1))).containsOnly(Kind.ABORTED_READ);
        assertThat(check(25, read(0))).isEmpty();
        assertThat(check(25, read(0, 0))).containsExactly(Kind.TORN_TRANSACTION);
        assertThat(check(30, read(0))).containsOnly(Kind.LOST);
    }

    @Test
    void letsCompactionRemoveATombstoneOnlyWithItsValues() {
        ledger = new PartitionLedger(ChurnTopic.COMPACTED, 0);
        send(100, null);
        send(SentRecord.TOMBSTONE, null);

        assertThat(check(9, read(0))).containsExactly(Kind.LOST);
        assertThat(check(LATER, read(0))).isEmpty();
        assertThat(check(LATER, read(0, 0))).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void letsRetentionRemoveOnlyWhatExceedsTheLimit() {
        ledger = new PartitionLedger(ChurnTopic.RETAINED, 0);
        send(100, null);
        send(ChurnTopic.RETENTION_BYTES, null);
        send(100, null);

        assertThat(check(LATER, read(1, 1, 2))).isEmpty();
        assertThat(check(LATER, read(2, 2))).containsExactly(Kind.LOST);
    }

    private void send(int valueBytes, @Nullable Attempt commit) {
        SentRecord record =
                new SentRecord(next, Writer.IDEMPOTENT, "key", valueBytes, Attempt.begunAt(10 * next), commit);
        record.acknowledge(next, 10 * next + 5);
        ledger.add(record);
        next++;
    }

    private static Attempt attempt(long begunAt, long acknowledgedAt) {
        Attempt attempt = Attempt.begunAt(begunAt);
        attempt.acknowledge(acknowledgedAt);
        return attempt;
    }

    private static ReadPartition read(long logStartOffset, long... ids) {
        List<ReadPartition.Entry> entries = new ArrayList<>();
        for (long id : ids) {
            entries.add(entry(id, id));
        }
        return new ReadPartition(logStartOffset, entries);
    }

    private static ReadPartition.Entry entry(long offset, long id) {
        return new ReadPartition.Entry(offset, id);
    }

    private List<Kind> check(long time, ReadPartition read) {
        return ledger.check(read, ledger.commitsIn(read), time).stream()
                .map(Violation::kind)
                .toList();
    }
}
