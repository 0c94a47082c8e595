package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;

/**
 * Runs one round of a {@link Load} on its own thread, and measures it. Only one thread of the load at a time may call
 * {@link #completed}.
 */
final class Meter {
    static final Duration TIMELINE_STEP = Duration.ofMillis(250);

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private enum Phase {
        CONNECTING,
        RAMPING_UP,
        MEASURING,
        STOPPED
    }

    private final LongStream.Builder latenciesNanos = LongStream.builder();
    private final List<Long> worstNanos = new ArrayList<>();
    private final List<Second> seconds = new ArrayList<>();
    private long records;
    private long requests;
    private long startNanos;
    private volatile Phase phase = Phase.CONNECTING;

    /** The totals at the start of a second. */
    private record Second(long records, int requests) {}

    /** The result of a round, and the means to narrow it to some of its seconds. */
    static final class Round {
        private final Measurement whole;
        private final long[] latenciesNanos;
        private final List<Second> seconds;

        private Round(Measurement whole, long[] latenciesNanos, List<Second> seconds) {
            this.whole = whole;
            this.latenciesNanos = latenciesNanos;
            this.seconds = seconds;
        }

        Measurement whole() {
            return whole;
        }

        /** Returns only the records and latencies of a range of seconds, which count from 1. Other figures are NaN or 0. */
        Measurement during(int first, int last) {
            Second from = seconds.get(Math.min(first - 1, seconds.size() - 1));
            Second to = seconds.get(Math.min(last, seconds.size() - 1));
            return new Measurement(
                    to.records() - from.records(),
                    whole.recordBytes(),
                    last - first + 1,
                    Double.NaN,
                    Double.NaN,
                    0,
                    new IoProbe.Counts(Double.NaN, Double.NaN),
                    latencies(Arrays.copyOfRange(latenciesNanos, from.requests(), to.requests()), List.of()));
        }
    }

    private Meter() {}

    /**
     * Fails unless the end offsets of the topic advance by exactly the number of acknowledged records.
     *
     * @param rampUp how long the load runs before the measurement starts
     */
    static Round measure(Load load, Topic topic, Duration rampUp, Duration duration)
            throws IOException, InterruptedException, ExecutionException {
        Meter meter = new Meter();
        long recordsBefore = LongStream.of(topic.endOffsets()).sum();
        FutureTask<Long> acknowledged = new FutureTask<>(() -> load.run(topic, meter));
        new Thread(acknowledged, "load").start();
        Await.until("the clients connect", () -> meter.phase != Phase.CONNECTING || acknowledged.isDone());
        long writtenBefore = Disk.writtenBytes();
        Await.passing(rampUp);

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
        if (meter.requests == 0) {
            throw new IllegalStateException("no request completed in the measured time");
        }
        long[] latencies = meter.latenciesNanos.build().toArray();
        meter.seconds.add(new Second(meter.records, latencies.length));
        Measurement whole = new Measurement(
                meter.records,
                load.recordBytes(),
                seconds,
                cpuSeconds,
                amplification,
                topic.cluster().residentBytes(),
                calls.perRequestSince(callsBefore, meter.requests),
                latencies(latencies, meter.worstNanos));
        return new Round(whole, latencies, meter.seconds);
    }

    /** A time in which no request completed counts as a latency of one second. */
    private static Measurement.Latencies latencies(long[] nanos, List<Long> worstNanos) {
        long[] sorted = nanos.length == 0
                ? new long[] {NANOS_PER_SECOND}
                : LongStream.of(nanos).sorted().toArray();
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
            long nowNanos = System.nanoTime();
            while (seconds.size() <= (nowNanos - startNanos) / NANOS_PER_SECOND) {
                seconds.add(new Second(records, Math.toIntExact(requests)));
            }
            records += count;
            requests++;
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
