package io.millrace.feature.queues.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Backoff;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.coordinator.AcquireRequest.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharePartitionTest {
    private static final int LOCK_MS = 30_000;

    private final SharePartition partition = new SharePartition(limits(100, Backoff.NONE), 0, List.of());
    private long nowMs = 1_000;

    private static ShareLimits limits(int maxLocks, Backoff backoff) {
        return new ShareLimits(LOCK_MS, 5, maxLocks, backoff);
    }

    /** Reads batches of ten from where the partition says, as its host does. */
    private List<AcquiredRun> acquire(String memberId, int batches, int maxRecords, boolean exact) {
        if (partition.nextOffset().isEmpty()) {
            return List.of();
        }
        long from = partition.nextOffset().getAsLong();
        List<Batch> read = new ArrayList<>();
        for (int i = 0; i < batches; i++) {
            long last = from / 10 * 10 + 9;
            read.add(new Batch(from, last, false));
            from = last + 1;
        }
        return partition.acquire(new AcquireRequest(memberId, read, maxRecords, exact, 500), nowMs);
    }

    private Optional<Reason> acknowledge(String memberId, long first, long last, AcknowledgeType verdict) {
        return partition
                .acknowledge(memberId, List.of(new Acknowledgement(first, last, verdict)), nowMs)
                .map(OperationError::reason);
    }

    @Test
    void completesASmallBatchUnlessTheLimitIsMeantExactly() {
        assertThat(acquire("a", 3, 11, false)).containsExactly(new AcquiredRun(0, 19, 1));
        assertThat(acquire("b", 3, 11, true)).containsExactly(new AcquiredRun(20, 30, 1));
        assertThat(acquire("c", 1, 500, false)).containsExactly(new AcquiredRun(31, 39, 1));
    }

    @Test
    void beginsARangeAtTheEndOfABatchThatMakesTheLastOneLargeEnough() {
        var claim = new AcquireRequest(
                "a",
                List.of(new Batch(0, 9, false), new Batch(10, 19, false), new Batch(20, 29, false)),
                500,
                false,
                15);

        assertThat(partition.acquire(claim, nowMs))
                .containsExactly(new AcquiredRun(0, 19, 1), new AcquiredRun(20, 29, 1));
    }

    @Test
    void settlesFromTheStart() {
        acquire("a", 1, 10, false);
        acquire("b", 1, 10, false);

        assertThat(acknowledge("b", 10, 19, AcknowledgeType.ACCEPT)).isEmpty();
        assertThat(partition.startOffset()).isZero();
        assertThat(partition.completedCount()).isEqualTo(10);

        assertThat(acknowledge("a", 0, 9, AcknowledgeType.GAP)).isEmpty();
        assertThat(partition.startOffset()).isEqualTo(20);
        assertThat(partition.completedCount()).isZero();
    }

    @Test
    void aReleasedRecordRestsLongerEachTimeWhileOthersGoOn() {
        partition.setLimits(limits(100, new Backoff(100, 3, 500)));
        acquire("a", 1, 10, false);
        acknowledge("a", 0, 0, AcknowledgeType.RELEASE);

        List<Long> rests = new ArrayList<>();
        for (int delivery = 2; delivery <= 4; delivery++) {
            assertThat(acquire("b", 1, 1, true).get(0).first()).isGreaterThanOrEqualTo(10);
            long dueMs = partition.nextTimeoutMs().orElseThrow();
            rests.add(dueMs - nowMs);
            nowMs = dueMs - 1;
            partition.expire(nowMs);
            assertThat(acquire("b", 1, 1, true).get(0).first()).isGreaterThanOrEqualTo(10);
            nowMs = dueMs;
            partition.expire(nowMs);
            assertThat(acquire("a", 1, 1, true)).containsExactly(new AcquiredRun(0, 0, delivery));
            acknowledge("a", 0, 0, AcknowledgeType.RELEASE);
        }

        assertThat(rests).containsExactly(100L, 300L, 500L);
    }

    /** What Kafka's window does: there one record that is held stops its partition. */
    @Test
    void aSlowRecordStopsNobodyElse() {
        acquire("slow", 1, 1, true);

        for (int round = 0; round < 500; round++) {
            AcquiredRun next = acquire("quick", 1, 10, false).get(0);
            assertThat(acknowledge("quick", next.first(), next.last(), AcknowledgeType.ACCEPT))
                    .isEmpty();
        }

        assertThat(partition.startOffset()).isZero();
        assertThat(partition.endOffset()).isGreaterThan(4_000);
    }

    @Test
    void givesNoMoreThanMayBeOut() {
        acquire("a", 10, 500, false);

        assertThat(partition.nextOffset()).isEmpty();
        acknowledge("a", 0, 0, AcknowledgeType.ACCEPT);
        assertThat(partition.nextOffset()).hasValue(100);
    }

    @Test
    void refusesAllOfAnAcknowledgementOfWhichAPartIsWrong() {
        acquire("a", 1, 10, false);
        acquire("b", 1, 10, false);

        Optional<OperationError> refusal = partition.acknowledge(
                "a",
                List.of(
                        new Acknowledgement(0, 4, AcknowledgeType.ACCEPT),
                        new Acknowledgement(10, 11, AcknowledgeType.ACCEPT)),
                nowMs);

        assertThat(refusal.map(OperationError::reason)).contains(Reason.INVALID_RECORD_STATE);
        assertThat(partition.completedCount()).isZero();
        assertThat(acknowledge("a", 0, 25, AcknowledgeType.ACCEPT)).contains(Reason.INVALID_REQUEST);
        assertThat(acknowledge("a", 0, 9, AcknowledgeType.ACCEPT)).isEmpty();
        assertThat(acknowledge("a", 0, 9, AcknowledgeType.ACCEPT))
                .as("settled already")
                .isEmpty();
    }

    @Test
    void givesBackWhatIsNotAcknowledgedInTimeAndGivesItUpAtTheLimit() {
        acquire("a", 1, 10, false);
        acknowledge("a", 1, 9, AcknowledgeType.ACCEPT);
        for (int delivery = 1; delivery < 5; delivery++) {
            assertThat(partition.nextTimeoutMs()).hasValue(nowMs + LOCK_MS);
            nowMs += LOCK_MS;
            partition.expire(nowMs);
            assertThat(acquire("a", 1, 10, false)).startsWith(new AcquiredRun(0, 0, delivery + 1));
            acknowledge("a", 10, 19, AcknowledgeType.ACCEPT);
        }

        acknowledge("a", 0, 0, AcknowledgeType.RELEASE);

        assertThat(partition.startOffset()).isGreaterThanOrEqualTo(10);
        assertThat(partition.nextTimeoutMs()).isEmpty();
    }

    @Test
    void renewingStartsTheLockAnew() {
        acquire("a", 1, 10, false);
        nowMs += LOCK_MS - 1;
        acknowledge("a", 0, 4, AcknowledgeType.RENEW);

        nowMs += 1;
        partition.expire(nowMs);

        assertThat(partition.nextOffset()).hasValue(5);
        assertThat(partition.nextTimeoutMs()).hasValue(nowMs + LOCK_MS - 1);
    }

    /** So that one record that makes its consumers fail does not take a whole batch down. */
    @Test
    void offersWhatFailsInEverSmallerPartsAndTheLastTimeAlone() {
        SharePartition stored = new SharePartition(
                limits(1_000, Backoff.NONE), 0, List.of(new StoredRun(0, 99, RecordState.AVAILABLE, 3)));
        AcquireRequest claim = new AcquireRequest("a", List.of(new Batch(0, 99, false)), 500, false, 500);

        assertThat(stored.acquire(claim, nowMs)).containsExactly(new AcquiredRun(0, 49, 4));
        stored.release("a");
        assertThat(stored.acquire(claim, nowMs)).containsExactly(new AcquiredRun(0, 0, 5));
        assertThat(stored.acquire(claim, nowMs)).containsExactly(new AcquiredRun(1, 1, 5));
    }

    /** Kafka's tests count so: what was delivered in one range is halved, wherever batches end and however much of it is settled. */
    @Test
    void whatFailsIsDividedAsItWasDeliveredFirst() {
        int[] counts = {100, 100, 100, 50, 1};
        for (int delivery = 1; delivery <= counts.length; delivery++) {
            assertThat(acquireAll()).isEqualTo(new AcquiredRun(0, counts[delivery - 1] - 1, delivery));
            partition.release("a");
        }
        for (int offset = 1; offset < 50; offset++) {
            assertThat(acquireAll()).isEqualTo(new AcquiredRun(offset, offset, 5));
            partition.release("a");
        }

        assertThat(partition.startOffset()).isEqualTo(50);
        assertThat(acquireAll()).isEqualTo(new AcquiredRun(50, 99, 4));
    }

    /** Two batches of the log, read from where the partition says. */
    private AcquiredRun acquireAll() {
        long next = partition.nextOffset().orElseThrow();
        List<Batch> batches = Stream.of(new Batch(next, 29, false), new Batch(Math.max(30, next), 99, false))
                .filter(batch -> batch.first() <= batch.last())
                .toList();
        List<AcquiredRun> acquired = partition.acquire(new AcquireRequest("a", batches, 500, false, 500), nowMs);
        assertThat(acquired).hasSize(1);
        return acquired.get(0);
    }

    /** Java's consumer hands over one range with each poll, so that a marker must not end it. */
    @Test
    void markersBetweenRecordsAreInOneRangeWithThem() {
        AcquireRequest claim = new AcquireRequest(
                "a",
                List.of(
                        new Batch(0, 0, false, true),
                        new Batch(1, 2, false),
                        new Batch(3, 3, false, true),
                        new Batch(4, 4, false)),
                500,
                false,
                500);

        assertThat(partition.acquire(claim, nowMs)).containsExactly(new AcquiredRun(0, 4, 1));
        assertThat(acknowledge("a", 0, 4, AcknowledgeType.ACCEPT)).isEmpty();
        assertThat(partition.startOffset()).isEqualTo(5);
    }

    /** As in Kafka, where a consumer hears of an aborted transaction by the marker that it acknowledges. */
    @Test
    void aMarkerAloneIsHandedOverOnce() {
        List<Batch> aborted = List.of(new Batch(0, 4, true), new Batch(5, 5, false, true));
        AcquireRequest claim = new AcquireRequest("a", aborted, 500, false, 500);

        assertThat(partition.acquire(claim, nowMs)).containsExactly(new AcquiredRun(5, 5, 1));
        partition.release("a");

        assertThat(partition.acquire(claim, nowMs)).isEmpty();
        assertThat(partition.startOffset()).isEqualTo(6);
    }

    @Test
    void neverShowsWhatIsHidden() {
        var claim = new AcquireRequest(
                "a",
                List.of(new Batch(0, 9, true), new Batch(10, 19, false), new Batch(20, 20, true)),
                500,
                false,
                500);

        assertThat(partition.acquire(claim, nowMs)).containsExactly(new AcquiredRun(10, 19, 1));
        acknowledge("a", 10, 19, AcknowledgeType.ACCEPT);

        assertThat(partition.startOffset()).isEqualTo(21);
    }

    @Test
    void followsTheStartOfTheLog() {
        acquire("a", 2, 20, false);

        partition.advanceToLogStart(15);

        assertThat(partition.startOffset()).isEqualTo(15);
        assertThat(acknowledge("a", 0, 19, AcknowledgeType.ACCEPT)).isEmpty();
        assertThat(partition.startOffset()).isEqualTo(20);
        partition.advanceToLogStart(50);
        assertThat(partition.nextOffset()).hasValue(50);
        assertThat(partition.nextTimeoutMs()).isEmpty();
    }

    /** A replica that had less became the leader: what the group knows of records that are gone must not hide those that follow. */
    @Test
    void followsTheEndOfALogThatWasCut() {
        acquire("a", 3, 30, false);
        acknowledge("a", 0, 9, AcknowledgeType.ACCEPT);
        acknowledge("a", 20, 24, AcknowledgeType.ACCEPT);

        partition.truncateTo(15);

        SharePartition anew =
                new SharePartition(limits(100, Backoff.NONE), partition.startOffset(), partition.takeChanges());
        assertThat(partition.endOffset()).isEqualTo(15);
        assertThat(acquire("b", 1, 10, false)).containsExactly(new AcquiredRun(15, 19, 1));
        assertThat(anew.completedCount()).isZero();
        assertThat(anew.startOffset()).isEqualTo(10);
    }

    @Test
    void redrivesOnlyTheCompletedPartsOfARange() {
        acquire("a", 2, 20, false);
        acknowledge("a", 0, 4, AcknowledgeType.REJECT);
        acknowledge("a", 8, 9, AcknowledgeType.REJECT);

        partition.redrive(3, 8, 1);

        assertThat(partition.counts()).isEqualTo(new ShareCounts(3, 3, 20, 3, 13, 0, 0, 4));
    }

    /** What goes back to a group must not bring the records behind it back, nor be forgotten by the next leader. */
    @Test
    void aSettledRecordComesBackAlone() {
        acquire("a", 2, 20, false);
        acknowledge("a", 0, 19, AcknowledgeType.ACCEPT);

        assertThat(partition.redrive(7, 7, 1)).isTrue();
        assertThat(partition.redrive(3, 3, 1)).isTrue();
        assertThat(partition.redrive(3, 3, 1)).as("it is on its way").isFalse();

        SharePartition anew =
                new SharePartition(limits(100, Backoff.NONE), partition.startOffset(), partition.takeChanges());
        for (SharePartition each : List.of(partition, anew)) {
            AcquireRequest claim = new AcquireRequest("b", List.of(new Batch(3, 19, false)), 500, false, 500);
            assertThat(each.startOffset()).isEqualTo(3);
            assertThat(each.completedCount()).isEqualTo(15);
            assertThat(each.acquire(claim, nowMs)).containsExactly(new AcquiredRun(3, 3, 1), new AcquiredRun(7, 7, 1));
            each.acknowledge("b", List.of(new Acknowledgement(3, 3, AcknowledgeType.ACCEPT)), nowMs);
            each.acknowledge("b", List.of(new Acknowledgement(7, 7, AcknowledgeType.ACCEPT)), nowMs);
            assertThat(each.startOffset()).isEqualTo(20);
        }
    }

    @Test
    void isMadeAnewFromWhatIsStored() {
        acquire("a", 2, 20, false);
        acknowledge("a", 0, 4, AcknowledgeType.ACCEPT);
        acknowledge("a", 10, 12, AcknowledgeType.ACCEPT);
        acknowledge("a", 5, 6, AcknowledgeType.RELEASE);

        SharePartition anew =
                new SharePartition(limits(100, Backoff.NONE), partition.startOffset(), partition.takeChanges());

        anew.expire(nowMs);

        assertThat(anew.startOffset()).isEqualTo(5);
        assertThat(anew.endOffset()).isEqualTo(20);
        var claim = new AcquireRequest("b", List.of(new Batch(5, 9, false), new Batch(10, 19, false)), 500, false, 500);
        assertThat(anew.acquire(claim, nowMs)).containsExactly(new AcquiredRun(5, 9, 2), new AcquiredRun(13, 19, 2));
        assertThat(partition.hasChanges()).isFalse();
    }

    @Test
    void splitsABatchThatFarExceedsTheRequestOrTheFreeLocks() {
        SharePartition large = new SharePartition(limits(1_200, Backoff.NONE), 0, List.of());
        List<Batch> batches = List.of(new Batch(0, 599, false), new Batch(600, 9_999, false));
        AcquireRequest request = new AcquireRequest("a", batches, 500, false, 500);

        assertThat(large.acquire(request, nowMs)).containsExactly(new AcquiredRun(0, 599, 1));
        assertThat(large.acquire(request, nowMs)).containsExactly(new AcquiredRun(600, 1_099, 1));
        assertThat(large.acquire(request, nowMs)).containsExactly(new AcquiredRun(1_100, 1_199, 1));
    }

    @Test
    void aWrongClockDoesNotProlongAStoredLock() {
        long yearMs = 365L * 86_400_000;
        StoredLock stored =
                StoredLock.of(LockOwners.ofRequest(1, 1), 30_000, false).onClock(0, yearMs);

        assertThat(stored.onClock(yearMs + 10_000, 100).untilMs()).isEqualTo(20_100);
        assertThat(stored.onClock(0, 100).untilMs()).isEqualTo(30_100);
    }
}
