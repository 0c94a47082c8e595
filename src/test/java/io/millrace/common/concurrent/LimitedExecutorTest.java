package io.millrace.common.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class LimitedExecutorTest {
    private final Queue<Runnable> threads = new ArrayDeque<>();
    private final List<Integer> ran = new ArrayList<>();

    @Test
    void startsTasksInOrderOnALimitedNumberOfThreads() {
        LimitedExecutor lane = new LimitedExecutor(threads::add, 2);
        List.of(1, 2, 3, 4).forEach(number -> lane.execute(() -> ran.add(number)));
        assertThat(threads).hasSize(2);

        threads.remove().run();

        assertThat(ran).containsExactly(1, 2, 3, 4);
    }

    @Test
    void continuesAfterATaskThrows() {
        LimitedExecutor lane = new LimitedExecutor(threads::add, 1);
        lane.execute(() -> {
            throw new IllegalStateException();
        });
        lane.execute(() -> ran.add(2));
        assertThatIllegalStateException().isThrownBy(threads.remove()::run);

        threads.remove().run();

        assertThat(ran).containsExactly(2);
    }
}
