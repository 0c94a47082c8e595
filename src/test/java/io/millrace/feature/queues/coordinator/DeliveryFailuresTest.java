package io.millrace.feature.queues.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeliveryFailuresTest {
    private static final String TRACE = "x".repeat(4_000);

    private final DeliveryFailures failures = new DeliveryFailures();

    @Test
    void countsAnErrorOnceHoweverManyJobsHaveIt() {
        for (int offset = 0; offset < 2_000; offset += 2) {
            put(offset, TRACE);
        }

        assertThat(failures.within(0, 2_000))
                .hasSize(1_000)
                .allMatch(run -> run.value().error().equals(TRACE));
    }

    @Test
    void keepsErrorsWhileSomeJobIsAlwaysWaiting() {
        for (int offset = 0; offset < 2_000; offset++) {
            put(offset, TRACE + offset);
            failures.removeBelow(offset - 200);

            assertThat(failures.first(offset).orElseThrow().value().error()).isEqualTo(TRACE + offset);
        }
    }

    @Test
    void dropsErrorsBeyondAMegabyte() {
        for (int offset = 0; offset < 1_000; offset++) {
            put(offset, TRACE + offset);
        }

        assertThat(failures.within(0, 1_000).stream()
                        .mapToInt(run -> run.value().error().length())
                        .sum())
                .isBetween(1_000_000, 1 << 20);
    }

    private void put(long offset, String error) {
        failures.put(offset, offset, new DeliveryFailure(true, "worker", error));
    }
}
