package io.millrace.ageing;

import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One kind of work, repeated on its own thread with a pause after each round, so that it slows down on a loaded machine. Restarts and
 * elections may fail some rounds. A {@link Violation} ends the run.
 */
final class Activity {
    private static final int PRINTED_FAILURES = 10;

    private final String name;
    private final Duration pause;
    private final Round round;
    private final AtomicLong succeeded = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final FutureTask<Boolean> loop;

    @FunctionalInterface
    interface Round {
        void run(long number, Random random) throws Exception;
    }

    /** A result that no outage can explain. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1L;

        Violation(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    Activity(String name, Duration pause, long seed, Round round) {
        this.name = name;
        this.pause = pause;
        this.round = round;
        this.loop = new FutureTask<>(() -> repeat(new Random(seed + name.hashCode())));
    }

    /** Throws a {@link Violation} unless the values are equal. */
    static void require(String what, @Nullable Object actual, @Nullable Object expected) {
        if (!Objects.equals(actual, expected)) {
            throw new Violation(what + ": expected " + expected + ", but found " + actual, null);
        }
    }

    /** Makes every failure of a round a {@link Violation}. */
    static Round infallible(Round round) {
        return (number, random) -> {
            try {
                round.run(number, random);
            } catch (Exception | AssertionError failure) {
                throw new Violation(failure.toString(), failure);
            }
        };
    }

    /** Repeats a step of the preparation that a loaded machine may time out. */
    static void retry(String what, Await.Assertions step) {
        Await.untilAsserted(what, Duration.ofMinutes(10), step);
    }

    void start() {
        Thread thread = new Thread(loop, name);
        thread.setDaemon(true);
        thread.start();
    }

    private boolean repeat(Random random) throws InterruptedException {
        for (long number = 0; !stopping.await(pause.toMillis(), TimeUnit.MILLISECONDS); number++) {
            try {
                round.run(number, random);
                succeeded.incrementAndGet();
            } catch (Violation fatal) {
                throw fatal;
            } catch (Exception | AssertionError failure) {
                long count = failed.incrementAndGet();
                if (count <= PRINTED_FAILURES || Long.bitCount(count) == 1) {
                    System.out.println("  %s: failure %s, in round %s: %s"
                            .formatted(name, count, number, failure.toString().replaceAll("\\s+", " ")));
                }
            }
        }
        return true;
    }

    /** Throws what has ended the activity, if anything has. */
    void check() throws ExecutionException, InterruptedException {
        if (loop.isDone()) {
            loop.get();
        }
    }

    void requestStop() {
        stopping.countDown();
    }

    void awaitStop() throws Exception {
        loop.get(10, TimeUnit.MINUTES);
    }

    /** Returns whether it has run, and at most a tenth of its rounds failed. */
    boolean hasWorked() {
        return succeeded.get() > 0 && failed.get() <= Math.max(2, (succeeded.get() + failed.get()) / 10);
    }

    @Override
    public String toString() {
        return "%s: %s rounds, and %s that failed".formatted(name, succeeded, failed);
    }
}
