package io.millrace.log.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ManualClock;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class WalQueueTest {
    private final Queue<Runnable> threads = new ArrayDeque<>();
    private int writes;
    private int completed;

    @Test
    void ownersShareOneWriteAndNoneWaitsForIt() {
        WalQueue queue = new WalQueue(entries -> writes++, new ManualClock(0));
        for (int owner = 0; owner < 8; owner++) {
            queue.submit(List.of(), ready -> completed++, threads::add);
        }
        assertThat(queue.tryWrite(List.of(), threads::add)).isFalse();

        threads.remove().run();

        assertThat(writes).isOne();
        assertThat(completed).isEqualTo(8);
        assertThat(threads).isEmpty();
    }

    @Test
    void aWriteThatThrowsStillCompletesItsSubmissions() {
        WalQueue queue = new WalQueue(
                entries -> {
                    throw new IllegalStateException("expected by the test");
                },
                new ManualClock(0));

        queue.submit(List.of(), ready -> completed++, Runnable::run);
        queue.submit(List.of(), ready -> completed++, Runnable::run);

        assertThat(completed).isEqualTo(2);
    }
}
