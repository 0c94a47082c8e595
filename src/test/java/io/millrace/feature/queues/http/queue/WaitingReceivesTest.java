package io.millrace.feature.queues.http.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.feature.queues.http.queue.WaitingReceives.Result;
import io.millrace.feature.queues.http.queue.WaitingReceives.Wakeup;
import io.millrace.feature.queues.http.share.ReadOnlyShareService;
import io.millrace.feature.queues.partition.LargeRecordPermit;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.metadata.ClusterState;
import io.millrace.testkit.Await;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.NoPeers;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WaitingReceivesTest {
    private static final ShareConfig CONFIG =
            GroupOverrides.of(BrokerConfig.defaults(), Map.of()).share();
    private static final QueueId QUEUE = new QueueId("workers", "jobs", new TopicId(1, 2), 1);

    private final Vertx vertx = Vertx.vertx();

    /** Ends every watch at once, as happens with a partition that is offline. */
    @SuppressWarnings("NullAway") // Fetches do not reach the wrapped service.
    private final RoutedShares shares = new RoutedShares(
            new ReadOnlyShareService(null), ClusterState.empty(1)::image, new NoPeers(), 1, new LargeRecordPermit());

    private final WaitingReceives waiting = new WaitingReceives(vertx, new ManualClock(0), shares, group -> CONFIG);

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void backsOffIfTheOnlyRequestIsWokenInVain() throws InterruptedException {
        shares.awaitRecords(QUEUE.groupId(), QUEUE.partitions(), 1).await(); // Loads the classes.
        CountDownLatch wakeups = new CountDownLatch(12);
        long beganMs = SystemClock.INSTANCE.monotonicMs();

        findNothing(wakeups, Result.EMPTY);
        wakeups.await();

        assertThat(SystemClock.INSTANCE.monotonicMs() - beganMs).isGreaterThanOrEqualTo(500);
    }

    @Test
    void aQueueIsIdleAfterAnEmptyFetchUntilItGrows() {
        findNothing(new CountDownLatch(Integer.MAX_VALUE), Result.EMPTY);

        Await.untilAsserted(
                "the queue is idle", () -> assertThat(waiting.isIdle(QUEUE)).isTrue());
        assertThat(waiting.isIdle(new QueueId("workers", "jobs", QUEUE.topicId(), 2)))
                .isFalse();
    }

    @Test
    void aQueueWithAnErrorIsNeverIdle() throws InterruptedException {
        CountDownLatch wakeups = new CountDownLatch(8);

        findNothing(wakeups, Result.ERROR);

        do {
            assertThat(waiting.isIdle(QUEUE)).isFalse();
        } while (!wakeups.await(1, TimeUnit.MILLISECONDS));
    }

    private void findNothing(CountDownLatch wakeups, Result result) {
        Promise<Optional<Wakeup>> request = Promise.promise();
        request.future().onSuccess(woken -> {
            woken.orElseThrow().handled().complete(result);
            wakeups.countDown();
            if (wakeups.getCount() > 0) {
                findNothing(wakeups, result);
            }
        });
        waiting.add(QUEUE, request);
    }
}
