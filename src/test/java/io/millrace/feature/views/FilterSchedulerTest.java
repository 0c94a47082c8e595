package io.millrace.feature.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clock advances only when a task says how long it took. */
class FilterSchedulerTest {
    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(0);
    private final AtomicBoolean areClientsWriting = new AtomicBoolean();
    private final FilterScheduler scheduler = new FilterScheduler(vertx, clock, 1, areClientsWriting::get);

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "1000, 0", "1000, 5"})
    void viewsWithLongerTasksDoNotOccupyTheThreadsOfOthers(int expensiveMs, int cheapMs) throws Exception {
        FilterScheduler.Queue cheap = new FilterScheduler.Queue();
        run(cheap, cheapMs, true);
        List<FilterScheduler.Queue> expensive =
                Stream.generate(FilterScheduler.Queue::new).limit(3).toList();
        for (FilterScheduler.Queue view : expensive) {
            run(view, expensiveMs, true);
            for (int partition = 0; partition < 20; partition++) {
                run(view, 0, false);
            }
        }

        assertIsNotDelayed(cheap, expensive);
    }

    @Test
    void onePauseDoesNotPutAFastViewBehindSlowOnes() throws Exception {
        FilterScheduler.Queue cheap = new FilterScheduler.Queue();
        FilterScheduler.Queue expensive = new FilterScheduler.Queue();
        run(expensive, 1_000, true);
        run(cheap, 0, true);

        run(cheap, 1_000, true);

        assertIsNotDelayed(cheap, List.of(expensive));
    }

    @Test
    void runsConcurrentTasksOfABusyViewBesideItsRunningOne() throws Exception {
        FilterScheduler.Queue view = new FilterScheduler.Queue();
        CountDownLatch others = new CountDownLatch(3);

        Future<Boolean> first = scheduler.run(view, () -> others.await(1, TimeUnit.MINUTES));
        for (int task = 0; task < 3; task++) {
            scheduler.runConcurrently(view, () -> countDown(others), _ -> true);
        }

        assertThat(await(first)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, false"})
    void usesNoSecondThreadWhileClientsWriteOrForAnOrdinaryTask(boolean writing, boolean concurrent) throws Exception {
        areClientsWriting.set(writing);
        FilterScheduler.Queue view = new FilterScheduler.Queue();
        CountDownLatch second = new CountDownLatch(1);

        Future<Boolean> first = scheduler.run(view, () -> second.await(300, TimeUnit.MILLISECONDS));
        Future<Boolean> later = concurrent
                ? scheduler.runConcurrently(view, () -> countDown(second), _ -> true)
                : scheduler.run(view, () -> countDown(second));

        assertThat(await(first)).isFalse();
        assertThat(await(later)).isTrue();
    }

    private static boolean countDown(CountDownLatch latch) {
        latch.countDown();
        return true;
    }

    private void run(FilterScheduler.Queue view, int tookMs, boolean isTypical) throws Exception {
        await(scheduler.run(
                view,
                () -> {
                    clock.advanceMs(tookMs);
                    return isTypical;
                },
                result -> result));
    }

    private void assertIsNotDelayed(FilterScheduler.Queue cheap, List<FilterScheduler.Queue> others) throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        List<Future<Boolean>> stuck = others.stream()
                .map(view -> scheduler.run(view, () -> release.await(1, TimeUnit.MINUTES)))
                .toList();

        assertThat(await(scheduler.run(cheap, () -> "done"))).isEqualTo("done");

        assertThat(stuck).noneMatch(Future::isComplete);
        release.countDown();
        await(Future.all(stuck));
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(Await.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }
}
