package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;

/**
 * Runs one round of a {@link Load} on its own thread, and measures it after a short ramp-up. Only one thread of the load at a time may call
 * {@link #completed}.
 */
final class Meter {
    static final Duration TIMELINE_STEP = Duration.ofMillis(250);

    private static final Duration RAMP_UP = Duration.ofMillis(500);

    private enum Phase {
        CONNECTING,
        RAMPING_UP,
        MEASURING,
        STOPPED
    }

    private final LongStream.Builder latenciesNanos = LongStream.builder();
    private final List<Long> worstNanos = new ArrayList<>();
    private long records;
    private long requests;
    private long startNanos;
    private volatile Phase phase = Phase.CONNECTING;

    private Meter() {}

    /** Fails unless the end offsets of the topic advance by exactly the number of acknowledged records. */
    static Measurement measure(Load load, Topic topic, Duration duration)
            throws IOException, InterruptedException, ExecutionException {
        Meter meter = new Meter();
        long recordsBefore = LongStream.of(topic.endOffsets()).sum();
        FutureTask<Long> acknowledged = new FutureTask<>(() -> load.run(topic, meter));
        new Thread(acknowledged, "load").start();
        Await.until("the clients connect", () -> meter.phase != Phase.CONNECTING || acknowledged.isDone());
        long writtenBefore = Disk.writtenBytes();
        Await.passing(RAMP_UP);

        Duration cpuBefore = topic.cluster().cpuTime();
        IoProbe probe = IoProbe.in(topic.cluster().home());
        IoProbe.Counts callsBefore = probe.counts();
        meter.startNanos = System.nanoTime();
        meter.phase = Phase.MEASURING;
        Await.passing(duration);
        meter.phase = Phase.STOPPED;
        double seconds = (System.nanoTime() - meter.startNanos) / 1e9;
        double cpuSeconds = topic.cluster().cpuTime().minus(cpuBefore).toNanos() / 1e9;

        IoProbe.Counts calls = probe.counts();
        long expected = acknowledged.get();
        long stored = LongStream.of(topic.endOffsets()).sum() - recordsBefore;
        if (stored != expected) {
            throw new IllegalStateException(
                    expected + " records were acknowledged, but the end offsets advanced by " + stored);
        }
        Disk.sync();
        double amplification = (double) (Disk.writtenBytes() - writtenBefore) / (stored * load.recordBytes());
        return new Measurement(
                meter.records,
                load.recordBytes(),
                seconds,
                cpuSeconds,
                amplification,
                topic.cluster().residentBytes(),
                calls.perRequestSince(callsBefore, meter.requests),
                meter.latencies());
    }

    private Measurement.Latencies latencies() {
        long[] sorted = latenciesNanos.build().sorted().toArray();
        if (sorted.length == 0) {
            throw new IllegalStateException("no request completed in the measured time");
        }
        return new Measurement.Latencies(
                sorted[sorted.length / 2],
                sorted[(int) (sorted.length * 0.95)],
                sorted[(int) (sorted.length * 0.99)],
                sorted[(int) (sorted.length * 0.999)],
                worstNanos);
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
            requests++;
            long nowNanos = System.nanoTime();
            latenciesNanos.add(nowNanos - sentNanos);
            int step = (int) ((nowNanos - startNanos) / TIMELINE_STEP.toNanos());
            while (worstNanos.size() <= step) {
                worstNanos.add(0L);
            }
            if (nowNanos - sentNanos > worstNanos.get(step)) {
                worstNanos.set(step, nowNanos - sentNanos);
            }
        }
    }
}
