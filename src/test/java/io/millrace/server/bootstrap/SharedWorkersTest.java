package io.millrace.server.bootstrap;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.VertxBootstrap;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SharedWorkersTest {
    private final Vertx vertx = VertxBootstrap.create()
            .executorServiceFactory(new SharedWorkers())
            .init()
            .vertx();

    @AfterEach
    void close() {
        await(vertx.close());
    }

    @Test
    void aBlockedPoolKeepsItsLimitAndDoesNotDelayAnother() throws InterruptedException {
        WorkerExecutor blocked = vertx.createSharedWorkerExecutor("blocked", 2);
        Semaphore started = new Semaphore(0);
        CountDownLatch release = new CountDownLatch(1);
        List<Future<Boolean>> tasks = Stream.generate(() -> blocked.executeBlocking(
                        () -> {
                            started.release();
                            return release.await(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS);
                        },
                        false))
                .limit(5)
                .toList();
        started.acquire(2);

        Thread other = threadOf("other");

        assertThat(other.getName()).startsWith("millrace-worker-");
        assertThat(started.availablePermits()).isZero();
        release.countDown();
        assertThat(tasks).allMatch(task -> await(task));
        await(blocked.close());
    }

    @Test
    void partitionOwnersKeepTheirOwnThreads() {
        assertThat(threadOf("millrace-partitions-1-0").getName()).startsWith("millrace-partitions-1-0");
    }

    @Test
    void closingVertxEndsTheThreadsBeforeTheirIdleTimeout() throws InterruptedException {
        Thread worker = threadOf("reads");

        await(vertx.close());

        worker.join(30_000);
        assertThat(worker.isAlive()).isFalse();
    }

    private Thread threadOf(String pool) {
        WorkerExecutor workers = vertx.createSharedWorkerExecutor(pool, 1);
        return await(workers.executeBlocking(Thread::currentThread).eventually(workers::close));
    }
}
