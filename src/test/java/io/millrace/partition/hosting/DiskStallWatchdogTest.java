package io.millrace.partition.hosting;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.partition.HostedPartitions;
import io.millrace.testkit.Await;
import io.millrace.testkit.Schedulers;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class DiskStallWatchdogTest {
    private static final long STALL_TIMEOUT_MS = 2_000;

    @Test
    void aProcessPauseIsNotAStallButIoThatStaysBlockedIs(Vertx vertx) throws IOException {
        Context context = vertx.getOrCreateContext();
        HostedPartitions partitions = new HostedPartitions();
        PartitionVerticles verticles = new PartitionVerticles(
                vertx,
                Schedulers.on(vertx),
                BrokerConfig.defaults(),
                SystemClock.INSTANCE,
                partitions,
                name -> context);
        DiskStallWatchdog watchdog = new DiskStallWatchdog(vertx, verticles, partitions, STALL_TIMEOUT_MS);
        AtomicInteger stalls = new AtomicInteger();
        watchdog.onStall(stalls::incrementAndGet);

        watchdog.unownedIo().run(() -> {
            Promise<Integer> stallsAfterPause = Promise.promise();
            context.runOnContext(ignored -> {
                watchdog.start();
                Await.passing(Duration.ofMillis(STALL_TIMEOUT_MS + 600));
                vertx.setTimer(1, overdueChecksHaveRun -> stallsAfterPause.complete(stalls.get()));
            });

            assertThat(await(stallsAfterPause.future())).isZero();
            Await.until("the stall is reported", () -> stalls.get() > 0);
        });
        watchdog.stop();
    }
}
