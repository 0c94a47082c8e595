package io.millrace.common.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TimeBudgetTest {
    private static final long MS = 1_000_000;

    private final TimeBudget half = new TimeBudget(0.5, 0);

    @Test
    void pausesOnlyWhileClientsWrite() {
        assertThat(half.charge(2 * MS, 0, 2 * MS)).isZero();

        half.onForeground(2 * MS);

        assertThat(half.charge(2 * MS, 2 * MS, 4 * MS)).isEqualTo(2 * MS);
        assertThat(half.charge(2 * MS, 1_000 * MS, 1_002 * MS)).isZero();
    }

    @Test
    void concurrentTasksShareTheBudget() {
        half.onForeground(0);
        half.charge(2 * MS, 0, 2 * MS);

        assertThat(half.charge(2 * MS, 0, 2 * MS)).isEqualTo(6 * MS);
    }

    @Test
    void aStalledDiskLeavesALimitedDebt() {
        half.onForeground(60_000 * MS);

        assertThat(half.charge(60_000 * MS, 0, 60_000 * MS)).isEqualTo(TimeBudget.MAX_PAUSE_NANOS);
    }

    @Test
    void eightTasksFitAShareOfEightCpus() {
        TimeBudget cpus = new TimeBudget(8, 0);
        cpus.onForeground(0);
        for (int task = 0; task < 8; task++) {
            assertThat(cpus.charge(8 * MS, 0, 8 * MS)).isZero();
        }

        assertThat(cpus.charge(8 * MS, 0, 8 * MS)).isEqualTo(MS);
    }
}
