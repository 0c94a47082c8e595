package io.millrace.feature.backup.source;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.hosting.OwnerPause;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * One broker's part in fixing the instant of a backup. The coordinator takes each step on all brokers before it begins the next:
 *
 * <ol>
 * <li>Hold: the controller thread waits here, so that no log is created, removed or restored. Producers continue.
 * <li>Pause: the partition owners stop, and the ends of the logs are noted.
 * <li>Resume: they continue. It succeeds only if they were still paused, so all brokers were paused at once.
 * </ol>
 *
 * <p>Every wait has a time limit, because the coordinator can vanish. Thread-safe because its latches and promises are.
 */
final class Barrier {
    /** How long the coordinator waits for a broker of a cluster to be held, which those that are held already must outlast. */
    static final long HOLD_TIMEOUT_MS = 1_500;

    private static final long MAX_HOLD_MS = HOLD_TIMEOUT_MS + 1_000;

    private final CountDownLatch pause = new CountDownLatch(1);
    private final CountDownLatch resume = new CountDownLatch(1);
    private final Promise<Outcome<Boolean>> held = Promise.promise();
    private final Promise<Outcome<Boolean>> paused = Promise.promise();
    private final Promise<Outcome<Boolean>> resumed = Promise.promise();

    Future<Outcome<Boolean>> held() {
        return held.future();
    }

    Future<Outcome<Boolean>> pause() {
        pause.countDown();
        return paused.future();
    }

    Future<Outcome<Boolean>> resume() {
        resume.countDown();
        return resumed.future();
    }

    /** Blocks until the pause is requested. Returns false if the barrier has ended instead. */
    boolean hold() {
        held.tryComplete(Outcome.done(true));
        try {
            return pause.await(MAX_HOLD_MS, TimeUnit.MILLISECONDS)
                    && !resumed.future().isComplete();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Runs a task while the owners are paused, and blocks until they resume. Returns false if they did not wait for the request. */
    boolean whilePaused(List<HostedPartition> partitions, Runnable task) {
        return OwnerPause.run(
                partitions,
                () -> {
                    task.run();
                    paused.tryComplete(Outcome.done(true));
                },
                resume);
    }

    /** Gives the result to the steps that have none yet, and ends all waits. */
    void end(Outcome<Boolean> result) {
        List.of(resumed, paused, held).forEach(step -> step.tryComplete(result));
        pause.countDown();
        resume.countDown();
    }

    static <T> Outcome<T> missed(int nodeId) {
        return Outcome.refused(
                Reason.NODE_NOT_AVAILABLE,
                "Broker " + nodeId
                        + " could not pause its partitions together with the others. Check whether a disk or a broker is stalled.");
    }
}
