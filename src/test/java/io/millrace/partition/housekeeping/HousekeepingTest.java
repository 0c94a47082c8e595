package io.millrace.partition.housekeeping;

import io.millrace.common.Clock;
import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.testkit.Await;
import io.millrace.testkit.GatedDisk;
import io.millrace.testkit.HostedNode;
import io.millrace.testkit.Schedulers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HousekeepingTest {
    @Test
    void asksBeforeEachPauseOfCompactionHowLongItIs(@TempDir Path dir) throws IOException {
        AtomicInteger pauses = new AtomicInteger();
        try (HostedNode node = new HostedNode(dir, 1, new GatedDisk())) {
            Housekeeping housekeeping = new Housekeeping(
                    node.vertx,
                    Schedulers.on(node.vertx),
                    BrokerConfig.defaults().with("log.dirs", dir.toString()),
                    pauses::getAndIncrement,
                    SystemClock.INSTANCE,
                    node.logs,
                    node.directory);

            housekeeping.start();

            Await.until("compaction has paused three times", () -> pauses.get() >= 3);
            HostedNode.await(housekeeping.stop());
        }
    }

    @Test
    void runsAJobAgainAfterItThrew(@TempDir Path dir) throws IOException {
        AtomicInteger scrubs = new AtomicInteger();
        Clock failingForScrubs = new Clock() {
            @Override
            public long nowMs() {
                return SystemClock.INSTANCE.nowMs();
            }

            @Override
            public long nowNanos() {
                if (StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getMethodName().equals("step")))) {
                    throw new IllegalStateException("failure " + scrubs.incrementAndGet() + " of the test");
                }
                return SystemClock.INSTANCE.nowNanos();
            }
        };
        try (HostedNode node = new HostedNode(dir, 1, new GatedDisk())) {
            Housekeeping housekeeping = new Housekeeping(
                    node.vertx,
                    Schedulers.on(node.vertx),
                    BrokerConfig.defaults().with("log.dirs", dir.toString()),
                    () -> 60_000,
                    failingForScrubs,
                    node.logs,
                    node.directory);

            housekeeping.start();

            Await.until("the scrub has run three times", () -> scrubs.get() >= 3);
            HostedNode.await(housekeeping.stop());
        }
    }
}
