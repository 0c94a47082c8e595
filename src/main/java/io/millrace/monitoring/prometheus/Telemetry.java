package io.millrace.monitoring.prometheus;

import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.millrace.common.metrics.LatencyHistogram;
import io.millrace.common.metrics.MetricsSource;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.micrometer.Label;
import io.vertx.micrometer.MetricsDomain;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import java.util.EnumSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The Micrometer registry of one broker. Thread-safe because the registry is.
 *
 * <p>Vert.x reports metrics for HTTP, the event bus, worker pools and verticles. Its socket metrics are disabled,
 * because they would add overhead to every read and write of the Kafka connections, which have their own metrics. No
 * label value of a meter is controlled by a client.
 */
public final class Telemetry implements LatencyHistogram.Factory {
    private final CoarseClock clock = new CoarseClock();
    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), clock);
    /** Listens to the JVM's garbage collectors until closed. Created late because it is slow to initialize. */
    private final AtomicReference<@Nullable JvmGcMetrics> gcMetrics = new AtomicReference<>();

    /** Returns a bootstrap for a Vert.x instance that reports to this registry. */
    public VertxBootstrap vertx(VertxOptions options) {
        MicrometerMetricsOptions metrics = new MicrometerMetricsOptions()
                .setEnabled(true)
                .setRegistryName(
                        UUID.randomUUID().toString()) // Otherwise brokers in one process would share a registry.
                .addDisabledMetricsCategory(MetricsDomain.NET_SERVER)
                .addDisabledMetricsCategory(MetricsDomain.NET_CLIENT)
                .addDisabledMetricsCategory(MetricsDomain.DATAGRAM_SOCKET)
                .setLabels(
                        EnumSet.of(Label.HTTP_CODE, Label.POOL_TYPE, Label.POOL_NAME, Label.CLASS_NAME, Label.EB_SIDE));
        return VertxBootstrap.create()
                .options(options.setMetricsOptions(metrics))
                .metricsFactory(new MicrometerMetricsFactory(registry));
    }

    /** Starts the clock that expires the maximums of the timers. Call once. */
    public void startClock(Vertx vertx) {
        clock.start(vertx);
    }

    @Override
    public LatencyHistogram create(String name, String help, String... labels) {
        return new LazyTimer(registry, name, help, labels);
    }

    /**
     * Registers the JVM and broker metrics. Call once, when the broker is ready.
     *
     * @return a blocking function that renders all metrics in the format of the given media type
     */
    public UnaryOperator<String> bind(List<MetricsSource> sources) {
        JvmGcMetrics listening = new JvmGcMetrics();
        gcMetrics.set(listening);
        List.of(
                        new JvmMemoryMetrics(),
                        new JvmThreadMetrics(),
                        new ClassLoaderMetrics(),
                        new ProcessorMetrics(),
                        new FileDescriptorMetrics(),
                        listening)
                .forEach(binder -> binder.bindTo(registry));
        return new Scraper(registry, sources)::scrape;
    }

    /** Releases the resources held by the JVM metrics. */
    public void close() {
        JvmGcMetrics listening = gcMetrics.getAndSet(null);
        if (listening != null) {
            listening.close();
        }
        registry.close();
    }
}
