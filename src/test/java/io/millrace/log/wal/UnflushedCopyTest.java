package io.millrace.log.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class UnflushedCopyTest {
    private final Semaphore budget = new Semaphore(5);
    private final UnflushedCopy copy = new UnflushedCopy(budget);
    private final ByteBuffer source = ByteBuffer.wrap(new byte[] {0, 1, 2, 3, 4, 5, 6, 7});

    @Test
    void returnsOnlyTheExactRange() {
        copy.add(source, 1, 2, 100);
        copy.add(source, 6, 1, 102);

        assertThat(copy.of(100, 3)).startsWith(1, 2, 6);
        assertThat(copy.of(100, 2)).isNull();
        assertThat(copy.of(99, 3)).isNull();
    }

    @Test
    void aGapDiscardsTheCopy() {
        copy.add(source, 0, 2, 100);
        copy.add(source, 0, 1, 103);

        assertThat(copy.of(100, 3)).isNull();
        assertThat(budget.availablePermits()).isEqualTo(5);
    }

    @Test
    void theBudgetIsSharedAndReturned() {
        UnflushedCopy other = new UnflushedCopy(budget);
        copy.add(source, 0, 4, 0);
        other.add(source, 0, 2, 0);
        assertThat(other.of(0, 2)).isNull();

        copy.clear();
        other.clear();
        other.add(source, 2, 2, 2);

        assertThat(other.of(2, 2)).containsExactly(2, 3);
    }
}
