package io.millrace.feature.tiering.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RemoteStorageThrottleTest {
    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(0);
    private final AtomicLong rate = new AtomicLong(1_000);
    private final RemoteStorageThrottle pace = new RemoteStorageThrottle(vertx, clock, rate::get);

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void letsNobodyGoBeforeWhatWentBeforeHasHadItsTime() {
        boolean first = pace.admit(100_000).isComplete();
        clock.advanceMs(99_000);
        Future<Void> second = pace.admit(1);
        boolean early = second.isComplete();

        clock.advanceMs(1_000);

        assertThat(first).isTrue();
        assertThat(early).isFalse();
        Await.until("the second may go", second::isComplete);
    }

    @Test
    void letsThoseGoThatWaitWhenTheLimitIsLifted() {
        rate.set(1);
        var _ = pace.admit(16_000_000);
        Future<Void> waiting = pace.admit(16_000_000);
        boolean early = waiting.isComplete();

        rate.set(Long.MAX_VALUE);

        assertThat(early).isFalse();
        Await.until("it may go", waiting::isComplete);
    }
}
