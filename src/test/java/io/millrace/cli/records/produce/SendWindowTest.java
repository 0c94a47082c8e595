package io.millrace.cli.records.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ManualClock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendWindowTest {
    /** Each millisecond, the link acknowledges this many records of 100 bytes. */
    @ParameterizedTest
    @CsvSource({"1, 1000, 5000", "1000, 20480, 20480"})
    void holdsWhatTheLinkCarriesInAFewSeconds(int recordsPerMs, int least, int most) {
        ManualClock clock = new ManualClock(0);
        SendWindow window = new SendWindow(clock);
        int pending = 0;
        int highest = 0;

        for (int elapsedMs = 0; elapsedMs < 60_000 / recordsPerMs; elapsedMs++) {
            for (; !window.isFull(); pending++) {
                window.add(100);
            }
            highest = Math.max(highest, pending);
            clock.advanceMs(1);
            for (int record = 0; record < recordsPerMs && pending > 0; record++, pending--) {
                window.release(100);
            }
        }

        assertThat(highest).isBetween(least, most);
    }
}
