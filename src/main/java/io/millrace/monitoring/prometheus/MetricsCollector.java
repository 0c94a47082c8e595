package io.millrace.monitoring.prometheus;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.Exposition.Family;
import io.millrace.common.metrics.Exposition.Sample;
import io.millrace.common.metrics.MetricsSource;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.util.List;

/**
 * Collects Millrace's metrics on each scrape, so hot paths update plain adders and never touch a registry. Immutable.
 *
 * <p>A counter whose name lacks the {@code _total} suffix, for compatibility with dashboards, is exposed as untyped.
 */
final class MetricsCollector implements MultiCollector {
    private static final String COUNTER_SUFFIX = "_total";

    private final List<MetricsSource> sources;

    MetricsCollector(List<MetricsSource> sources) {
        this.sources = List.copyOf(sources);
    }

    @Override
    public MetricSnapshots collect() {
        Exposition out = new Exposition();
        sources.forEach(source -> source.addTo(out));
        MetricSnapshots.Builder snapshots = MetricSnapshots.builder();
        out.families().forEach(family -> snapshots.metricSnapshot(snapshot(family)));
        return snapshots.build();
    }

    private static MetricSnapshot snapshot(Family family) {
        if (!family.counter()) {
            return gauge(family);
        }
        return family.name().endsWith(COUNTER_SUFFIX) ? counter(family) : untyped(family);
    }

    private static MetricSnapshot gauge(Family family) {
        GaugeSnapshot.Builder gauge =
                GaugeSnapshot.builder().name(family.name()).help(family.help());
        for (Sample sample : family.samples()) {
            gauge.dataPoint(GaugeDataPointSnapshot.builder()
                    .value(sample.value())
                    .labels(labels(sample))
                    .build());
        }
        return gauge.build();
    }

    private static MetricSnapshot counter(Family family) {
        String name = family.name().substring(0, family.name().length() - COUNTER_SUFFIX.length());
        CounterSnapshot.Builder counter = CounterSnapshot.builder().name(name).help(family.help());
        for (Sample sample : family.samples()) {
            counter.dataPoint(CounterDataPointSnapshot.builder()
                    .value(sample.value())
                    .labels(labels(sample))
                    .build());
        }
        return counter.build();
    }

    private static MetricSnapshot untyped(Family family) {
        UnknownSnapshot.Builder untyped =
                UnknownSnapshot.builder().name(family.name()).help(family.help());
        for (Sample sample : family.samples()) {
            untyped.dataPoint(UnknownDataPointSnapshot.builder()
                    .value(sample.value())
                    .labels(labels(sample))
                    .build());
        }
        return untyped.build();
    }

    private static Labels labels(Sample sample) {
        return Labels.of(sample.labels().toArray(String[]::new));
    }
}
