package io.millrace.monitoring.prometheus;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Reads the broker's metrics sources into a registry and scrapes it. Thread-safe because scrapes take turns, which also
 * keeps the samples of only one scrape in the heap.
 */
final class Scraper {
    private final PrometheusMeterRegistry registry;
    private final List<MetricsSource> sources;
    private final SourceMeters meters;
    private final SampleCollector collector = new SampleCollector();
    private final Lock scraping = new ReentrantLock();

    Scraper(PrometheusMeterRegistry registry, List<MetricsSource> sources) {
        this.registry = registry;
        this.sources = List.copyOf(sources);
        this.meters = new SourceMeters(registry);
        registry.getPrometheusRegistry().register(collector);
    }

    /** Returns all metrics in the format of the given media type. Blocks while another scrape runs. */
    String scrape(String mediaType) {
        scraping.lock();
        try {
            Exposition out = new Exposition();
            sources.forEach(source -> source.addTo(out));
            collector.set(meters.update(out.families()));
            return registry.scrape(mediaType);
        } finally {
            collector.set(List.of());
            scraping.unlock();
        }
    }
}
