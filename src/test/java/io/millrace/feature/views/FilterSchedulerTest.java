package io.millrace.feature.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The clock advances only when a task says how long it took. */
class FilterSchedulerTest {
    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(0);
    private final FilterScheduler scheduler = new FilterScheduler(vertx, clock, 1);

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void viewsThatOverranTheirTimeSliceDoNotOccupyTheThreadsOfOthers() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        List<Future<Boolean>> stuck = new ArrayList<>();
        for (int view = 0; view < 3; view++) {
            FilterScheduler.Queue expensive = new FilterScheduler.Queue();
            await(scheduler.run(expensive, () -> {
                clock.advanceMs(1_000);
                return true;
            }));
            stuck.add(scheduler.run(expensive, () -> release.await(1, TimeUnit.MINUTES)));
        }

        Object cheap = await(scheduler.run(new FilterScheduler.Queue(), () -> "done"));

        assertThat(cheap).isEqualTo("done");
        assertThat(stuck).noneMatch(Future::isComplete);
        release.countDown();
        await(Future.all(stuck));
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(Await.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }
}
