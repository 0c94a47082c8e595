package io.millrace.partition.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FetchWindowTest {
    private static final int MEMORY_BYTES = 16 << 20;

    private final Semaphore memory = new Semaphore(MEMORY_BYTES);
    private final FetchWindow window = new FetchWindow(memory, 0);
    private long nowNanos;

    /** Replicates a backlog over a link, and returns the final rate in MB/s. */
    private double catchUp(FetchWindow used, int roundTripMicros, int megabytesPerSecond) {
        double rate = 0;
        for (int response = 0; response < 20; response++) {
            int sizeBytes = response == 0 ? 100 : used.responseBytes();
            long tookNanos = roundTripMicros * 1_000L + sizeBytes * 1_000L / megabytesPerSecond;
            used.onResponse(sizeBytes, nowNanos, nowNanos + tookNanos);
            nowNanos += tookNanos;
            rate = sizeBytes * 1e3 / tookNanos;
        }
        return rate;
    }

    @ParameterizedTest
    @CsvSource({"100, 1000", "2000, 1000", "2000, 100", "20000, 100"})
    void usesMostOfTheBandwidth(int roundTripMicros, int megabytesPerSecond) {
        assertThat(catchUp(window, roundTripMicros, megabytesPerSecond)).isGreaterThan(0.65 * megabytesPerSecond);
    }

    @Test
    void shrinksWhenTheLinkSlowsDown() {
        catchUp(window, 2_000, 1_000);

        catchUp(window, 2_000, 10);

        assertThat(window.responseBytes()).isEqualTo(FetchWindow.MIN_RESPONSE_BYTES);
    }

    @Test
    void leadersShareTheMemory() {
        FetchWindow second = new FetchWindow(memory, 0);
        catchUp(window, 2_000, 1_000);

        catchUp(second, 2_000, 1_000);

        assertThat(window.responseBytes()).isEqualTo(FetchWindow.MAX_RESPONSE_BYTES);
        assertThat(second.responseBytes()).isEqualTo(2 * FetchWindow.MIN_RESPONSE_BYTES);
    }

    @Test
    void anIdleWindowReturnsItsMemory() {
        catchUp(window, 2_000, 1_000);

        for (int response = 0; response < 40; response++, nowNanos += 250_000_000) {
            window.onResponse(100, nowNanos, nowNanos + 250_000_000);
        }

        assertThat(memory.availablePermits()).isEqualTo(MEMORY_BYTES);
    }
}
