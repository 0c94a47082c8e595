package io.millrace.common.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class ExecutorLaneTest {
    private final List<Runnable> submitted = new ArrayList<>();
    private final ExecutorLane lane = new ExecutorLane(submitted::add);

    @Test
    void shutdownRejectsNewTasksAndFinishesQueuedOnesInOrder() {
        List<Integer> ran = new ArrayList<>();
        lane.execute(() -> ran.add(1));
        lane.execute(() -> ran.add(2));

        lane.shutdown();

        assertThatThrownBy(() -> lane.execute(() -> ran.add(3))).isInstanceOf(RejectedExecutionException.class);
        assertThat(lane.isTerminated()).isFalse();
        submitted.forEach(Runnable::run);
        assertThat(ran).containsExactly(1, 2);
        assertThat(lane.isTerminated()).isTrue();
    }

    @Test
    void shutdownNowDropsQueuedTasksAndItsInterruptEndsWithTheRunningTask() {
        List<Boolean> interrupted = new ArrayList<>();
        Runnable check = () -> interrupted.add(Thread.currentThread().isInterrupted());
        lane.execute(() -> {
            assertThat(lane.shutdownNow()).containsExactly(check);
            check.run();
        });
        lane.execute(check);

        submitted.forEach(Runnable::run);

        assertThat(Thread.interrupted()).isFalse();
        assertThat(interrupted).containsExactly(true);
        assertThat(lane.isTerminated()).isTrue();
    }

    @Test
    void shutdownNowDoesNotInterruptAThreadThatHasLeftTheLane() {
        lane.execute(() -> {});
        submitted.forEach(Runnable::run);

        lane.shutdownNow();

        assertThat(Thread.interrupted()).isFalse();
    }
}
