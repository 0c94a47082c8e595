package io.millrace.monitoring.prometheus;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.millrace.common.metrics.LatencyHistogram;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A Micrometer timer with fixed buckets that is registered by its first value, so that unused APIs and routes export no
 * series. Thread-safe: threads that race to register it receive the same timer from the registry.
 */
final class LazyTimer implements LatencyHistogram {
    private static final long[] BUCKET_BOUNDS_MICROS = {
        100,
        250,
        500,
        1_000,
        2_500,
        5_000,
        10_000,
        25_000,
        50_000,
        100_000,
        250_000,
        500_000,
        1_000_000,
        2_500_000,
        5_000_000,
        10_000_000,
        30_000_000
    };

    private final MeterRegistry registry;
    private final String name;
    private final String help;
    private final String[] labels;
    private volatile @Nullable Timer timer;

    LazyTimer(MeterRegistry registry, String name, String help, String... labels) {
        this.registry = registry;
        this.name = name;
        this.help = help;
        this.labels = labels.clone();
    }

    @Override
    public void record(long nanos) {
        Timer registered = timer;
        if (registered == null) {
            registered = register();
            timer = registered;
        }
        registered.record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer register() {
        Duration[] bounds = new Duration[BUCKET_BOUNDS_MICROS.length];
        for (int index = 0; index < bounds.length; index++) {
            bounds[index] = Duration.ofNanos(BUCKET_BOUNDS_MICROS[index] * 1_000);
        }
        return Timer.builder(name)
                .description(help)
                .tags(labels)
                .serviceLevelObjectives(bounds)
                .register(registry);
    }
}
