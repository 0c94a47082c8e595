package io.millrace.monitoring;

import io.millrace.common.Clock;
import io.millrace.common.metrics.FlushMeter;
import io.millrace.common.metrics.HttpLatencies;
import io.millrace.common.metrics.LatencyWindow;
import io.millrace.common.metrics.RequestMeters;
import io.millrace.log.directory.LogManager;
import io.millrace.monitoring.clients.TopicActivity;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The broker's metrics history for charts: the last hour at five-second resolution, the last day at two-minute
 * resolution, and the current rates. Samples are taken on a worker, one at a time; readers see published values.
 */
public final class NodeHistory {
    private static final Logger log = LoggerFactory.getLogger(NodeHistory.class);

    private static final long STEP_MS = 5_000;
    private static final int STEPS = 720;
    private static final int STEPS_PER_DAY_SAMPLE = 24;

    private final Clock clock;
    private final HostedPartitions partitions;
    private final LogManager logs;
    private final BlockingPool workers;
    private final LatencyWindow produce;
    private final LatencyWindow fetch;
    private final LatencyWindow flush;
    private final PartitionRates rates;
    private final TopicActivity activity;
    private final SampleRing hour = new SampleRing(STEPS, STEP_MS);
    private final SampleRing day = new SampleRing(STEPS, STEP_MS * STEPS_PER_DAY_SAMPLE);
    /** Set while a sample is being taken. The sampler owns the fields below and the windows. */
    private final AtomicBoolean sampling = new AtomicBoolean();

    private long sampled;

    public NodeHistory(
            Clock clock,
            HostedPartitions partitions,
            LogManager logs,
            BlockingPool workers,
            RequestMeters requests,
            HttpLatencies http,
            FlushMeter flushes,
            TopicActivity activity) {
        this.activity = activity;
        this.rates = new PartitionRates(activity::onSample);
        this.clock = clock;
        this.partitions = partitions;
        this.logs = logs;
        this.workers = workers;
        this.produce = new LatencyWindow(requests.latency("Produce"), http.produce());
        this.fetch = new LatencyWindow(requests.latency("Fetch"), http.fetch());
        this.flush = new LatencyWindow(flushes.latency());
    }

    /**
     * Starts sampling.
     *
     * @return an action that stops it
     */
    public Runnable start(Vertx vertx) {
        sampleOnWorker();
        long timer = vertx.setPeriodic(STEP_MS, tick -> sampleOnWorker());
        return () -> {
            vertx.cancelTimer(timer);
            if (sampling.compareAndSet(false, true)) { // A hung disk must not delay the shutdown.
                rates.sample(partitions, clock.nowNanos());
                activity.save();
            }
        };
    }

    private void sampleOnWorker() {
        if (!sampling.compareAndSet(false, true)) {
            return; // A disk is hung; skip the sample instead of queuing it.
        }
        workers.run(this::sample)
                .onFailure(failure -> log.debug("Failed to sample broker metrics", failure))
                .onComplete(ended -> sampling.set(false));
    }

    private NodeSample sample() {
        PartitionRates.Totals totals = rates.sample(partitions, clock.nowNanos());
        NodeSample sample = new NodeSample(
                clock.nowMs(),
                totals.traffic(),
                produce.nextQuantileMs(0.99),
                fetch.nextQuantileMs(0.99),
                flush.nextQuantileMs(0.99),
                totals.logBytes(),
                logs.directories().stream()
                        .map(LogManager.LogDirState::usableBytes)
                        .toList());
        hour.add(sample);
        if (sampled++ % STEPS_PER_DAY_SAMPLE == 0) {
            day.add(sample);
        }
        activity.saveIfDue();
        return sample;
    }

    public SampleRing hour() {
        return hour;
    }

    public SampleRing day() {
        return day;
    }

    public TopicActivity activity() {
        return activity;
    }

    public PartitionRates rates() {
        return rates;
    }
}
