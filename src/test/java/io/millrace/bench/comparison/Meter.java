package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Runs one round of a {@link Load} on its own thread, and measures it after a short ramp-up. Only one thread of the load may call
 * {@link #completed}.
 */
final class Meter {
    private static final Duration RAMP_UP = Duration.ofMillis(500);

    private enum Phase {
        CONNECTING,
        RAMPING_UP,
        MEASURING,
        STOPPED
    }

    private final LongStream.Builder latenciesNanos = LongStream.builder();
    private long records;
    private volatile Phase phase = Phase.CONNECTING;

    private Meter() {}

    /** Fails unless the end offsets of the topic advance by exactly the number of acknowledged records. */
    static Measurement measure(Load load, Topic topic, Duration duration, Supplier<Duration> brokerCpu)
            throws InterruptedException, ExecutionException {
        Meter meter = new Meter();
        long recordsBefore = LongStream.of(topic.endOffsets()).sum();
        FutureTask<Long> acknowledged = new FutureTask<>(() -> load.run(topic, meter));
        new Thread(acknowledged, "load").start();
        Await.until("the clients connect", () -> meter.phase != Phase.CONNECTING || acknowledged.isDone());
        Await.passing(RAMP_UP);

        Duration cpuBefore = brokerCpu.get();
        long startNanos = System.nanoTime();
        meter.phase = Phase.MEASURING;
        Await.passing(duration);
        meter.phase = Phase.STOPPED;
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        double cpuSeconds = brokerCpu.get().minus(cpuBefore).toNanos() / 1e9;

        long expected = acknowledged.get();
        long stored = LongStream.of(topic.endOffsets()).sum() - recordsBefore;
        if (stored != expected) {
            throw new IllegalStateException(
                    expected + " records were acknowledged, but the end offsets advanced by " + stored);
        }
        return meter.measurement(seconds, cpuSeconds);
    }

    private Measurement measurement(double seconds, double cpuSeconds) {
        long[] sorted = latenciesNanos.build().sorted().toArray();
        if (sorted.length == 0) {
            throw new IllegalStateException("no request completed in the measured time");
        }
        return new Measurement(
                records, seconds, cpuSeconds, sorted[sorted.length / 2], sorted[(int) (sorted.length * 0.99)]);
    }

    void connected() {
        phase = Phase.RAMPING_UP;
    }

    boolean isRunning() {
        return phase != Phase.STOPPED;
    }

    /** Counts records that were sent at {@code sentNanos} and have just been acknowledged or delivered. */
    void completed(int count, long sentNanos) {
        if (phase == Phase.MEASURING) {
            records += count;
            latenciesNanos.add(System.nanoTime() - sentNanos);
        }
    }
}
