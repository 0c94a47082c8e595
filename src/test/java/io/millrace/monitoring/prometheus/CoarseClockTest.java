package io.millrace.monitoring.prometheus;

import io.millrace.testkit.Await;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class CoarseClockTest {
    @Test
    void advancesTheWallTimeOnceStarted(Vertx vertx) {
        CoarseClock clock = new CoarseClock();
        long beforeMs = clock.wallTime();

        clock.start(vertx);

        Await.until("the wall time advances", () -> clock.wallTime() != beforeMs);
    }
}
