package io.millrace.partition.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.ReaderId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.testkit.ManualClock;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReaderHoldTest {
    private static final long GRACE_MS = 900_000;
    private static final long ROUND_MS = 300_000;
    private static final ReaderId READER = ReaderId.of("billing");

    private final ManualClock clock = new ManualClock(0);
    private final ReaderHold hold = new ReaderHold(GRACE_MS, clock);
    private long logStart;

    private long round(long expiredEnd) {
        logStart = hold.release(logStart, expiredEnd, expiredEnd, true);
        return logStart;
    }

    @Test
    void defaultsToFifteenMinutesUnlessRetentionIsCheckedVeryOften() {
        BrokerConfig fast = BrokerConfig.defaults().with("log.retention.check.interval.ms", "500");

        assertThat(BrokerConfig.defaults().housekeeping().readerGraceMs()).isEqualTo(GRACE_MS);
        assertThat(fast.housekeeping().readerGraceMs()).isEqualTo(30_000);
    }

    @Test
    void keepsAnOffsetForTheGracePeriod() {
        hold.onRead(READER, 5);
        clock.advanceMs(GRACE_MS - 1);

        assertThat(round(10)).isEqualTo(5);
        assertThat(hold.lookUpEarliest(logStart)).isEqualTo(5);
        clock.advanceMs(GRACE_MS + ROUND_MS);
        assertThat(round(10)).isEqualTo(10);
    }

    @Test
    void keepsNothingBehindAReaderOrForALagCheck() {
        hold.onRead(READER, 5);
        hold.onRead(READER, 10);
        hold.onRead(ReaderId.MONITOR, 0);

        assertThat(round(10)).isEqualTo(10);
    }

    @Test
    void keepsTheLowestOffsetOfAnyNumberOfReaders() {
        for (int offset = 1_000; offset >= 3; offset--) {
            hold.onRead(ReaderId.of("reader-" + offset), offset);
        }
        hold.onRead(ReaderId.ANONYMOUS, 900);

        assertThat(round(2_000)).isEqualTo(3);
    }

    @Test
    void aMonitorDelaysDeletionByOneGracePeriod() {
        assertThat(hold.lookUpEarliest(logStart)).isZero();

        for (long ms = 0; ms <= GRACE_MS; ms += ROUND_MS) {
            assertThat(round(10)).isZero();
            assertThat(hold.lookUpEarliest(logStart)).isEqualTo(10);
            clock.advanceMs(ROUND_MS);
        }

        assertThat(round(10)).isEqualTo(10);
    }

    @Test
    void keepsTheSlowerOfTwoConsumersOnOneConnection() {
        hold.onRead(READER, 100);
        hold.onRead(READER, 5);
        hold.onRead(READER, 100);

        assertThat(round(10)).isEqualTo(5);
    }

    @Test
    void theEarliestOffsetReturnsToAReaderOrAHoldThatFollowsALookup() {
        assertThat(hold.lookUpEarliest(0)).isZero();
        round(10);
        assertThat(hold.lookUpEarliest(0)).isEqualTo(10);

        hold.release(0, 10, 4, true);
        assertThat(hold.lookUpEarliest(0)).isEqualTo(4);
        hold.onRead(READER, 0);
        assertThat(hold.lookUpEarliest(0)).isZero();
    }

    @Test
    void aFollowerWaitsForItsLeaderUpToTheLimit() {
        assertThat(hold.release(0, 10, 10, false)).isZero();
        clock.advanceMs(ReaderHold.MAX_GRACE_PERIODS * GRACE_MS - 1);
        assertThat(hold.release(0, 20, 20, false)).isZero();
        clock.advanceMs(1);

        assertThat(hold.release(0, 20, 20, false)).isEqualTo(10);
    }

    @Test
    void offersRecordsAgainAfterTheLimitWasRaised() {
        hold.onLookup(0);
        round(10);

        round(0);

        assertThat(hold.lookUpEarliest(logStart)).isZero();
    }

    @Test
    void neverPassesAnotherHold() {
        hold.release(0, 10, 4, true);
        clock.advanceMs(10 * GRACE_MS);

        assertThat(hold.lookUpEarliest(0)).isEqualTo(4);
        assertThat(hold.release(0, 10, 4, true)).isEqualTo(4);
    }

    @Test
    void waitsForNobodyWithoutAGracePeriod() {
        ReaderHold none = new ReaderHold(0, clock);
        none.onRead(READER, 0);

        assertThat(none.release(0, 10, 10, true)).isEqualTo(10);
        assertThat(none.release(10, 20, 20, false)).isEqualTo(20);
    }

    /** One record expires in each millisecond, and a consumer that never advances takes all the time that it can get. */
    @Test
    void everyLookupLastsAndEveryRecordGoesWhateverOtherReadersDo() {
        long seed = 134;
        Random random = new Random(seed);
        TreeMap<Long, Long> lookups = new TreeMap<>();
        long nowMs = 0;
        for (int step = 0; step < 20_000; step++) {
            long passedMs = 1 + random.nextLong(ROUND_MS / 4);
            clock.advanceMs(passedMs);
            nowMs += passedMs;
            if (step / 500 % 2 == 0) {
                hold.onRead(random.nextBoolean() ? READER : ReaderId.ANONYMOUS, logStart);
            }
            if (random.nextBoolean()) {
                lookups.put(nowMs, hold.lookUpEarliest(logStart));
            }
            round(nowMs);

            lookups.headMap(nowMs - GRACE_MS, true).clear();
            assertThat(lookups.values()).as("seed %s, step %s", seed, step).allMatch(offset -> offset >= logStart);
            assertThat(nowMs - logStart).isLessThan(ReaderHold.MAX_GRACE_PERIODS * GRACE_MS + ROUND_MS);
        }
    }
}
