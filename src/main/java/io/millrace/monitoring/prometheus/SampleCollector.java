package io.millrace.monitoring.prometheus;

import io.millrace.common.metrics.Exposition.Family;
import io.millrace.common.metrics.Exposition.Sample;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.util.List;

/**
 * Exports the samples that {@link SourceMeters} leaves without a meter. Confined to one scrape at a time.
 *
 * <p>A counter whose name lacks the {@code _total} suffix, for compatibility with dashboards, is exposed as untyped.
 */
final class SampleCollector implements MultiCollector {
    private static final String COUNTER_SUFFIX = "_total";
    private static final String INFO_SUFFIX = "_info";

    private List<Family> families = List.of();

    /** Replaces the exported samples. */
    void set(List<Family> sampled) {
        families = sampled;
    }

    static boolean isUntyped(Family family) {
        return family.counter() && !family.name().endsWith(COUNTER_SUFFIX);
    }

    static boolean isInfo(Family family) {
        return family.name().endsWith(INFO_SUFFIX);
    }

    @Override
    public MetricSnapshots collect() {
        MetricSnapshots.Builder snapshots = MetricSnapshots.builder();
        families.forEach(family -> snapshots.metricSnapshot(snapshot(family)));
        return snapshots.build();
    }

    private static MetricSnapshot snapshot(Family family) {
        if (isUntyped(family)) {
            return untyped(family);
        }
        if (isInfo(family)) {
            return info(family);
        }
        return family.counter() ? counter(family) : gauge(family);
    }

    private static MetricSnapshot info(Family family) {
        String name = family.name().substring(0, family.name().length() - INFO_SUFFIX.length());
        InfoSnapshot.Builder info = InfoSnapshot.builder().name(name).help(family.help());
        family.samples().forEach(sample -> info.dataPoint(new InfoSnapshot.InfoDataPointSnapshot(labels(sample))));
        return info.build();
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
