package io.millrace.monitoring.prometheus;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.millrace.common.metrics.Exposition.Family;
import io.millrace.common.metrics.Exposition.Sample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The Micrometer gauges and counters of a broker and its features. Like Micrometer's {@code MultiGauge}, they follow
 * the samples of each update: a new series is registered, and a missing one is removed. Confined to one scrape at a time.
 *
 * <p>Three kinds of series do not become meters, and are left to {@link SampleCollector}:
 *
 * <ul>
 * <li>Series of a topic, partition, group, client or error code. There can be hundreds of thousands, and a meter would keep heap
 *     between scrapes for each.
 * <li>Counters that Kafka's dashboards know without the {@code _total} suffix, which Micrometer would add.
 *   <li>Gauges with the {@code _info} suffix, which Micrometer would remove.
 * </ul>
 */
final class SourceMeters {
    /** A series of a partition also has a topic label. */
    private static final Set<String> ENTITY_LABELS = Set.of("topic", "consumergroup", "group", "client_id", "error");

    private final MeterRegistry registry;
    private final Map<Series, SampledMeter> meters = new HashMap<>();
    private long updates;

    SourceMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    private record Series(String name, List<String> labels) {}

    /** A meter with its latest value. The registry refers to the value only weakly. */
    private final class SampledMeter {
        private final Meter meter;
        private volatile double value;
        private long lastUpdate;

        SampledMeter(Family family, Sample sample) {
            String[] tags = sample.labels().toArray(String[]::new);
            this.meter = family.counter()
                    ? FunctionCounter.builder(family.name(), this, sampled -> sampled.value)
                            .description(family.help())
                            .tags(tags)
                            .register(registry)
                    : Gauge.builder(family.name(), this, sampled -> sampled.value)
                            .description(family.help())
                            .tags(tags)
                            .register(registry);
        }
    }

    /** Sets the meters to the given samples, and returns the samples that have no meter. */
    List<Family> update(List<Family> families) {
        updates++;
        List<Family> remaining = new ArrayList<>();
        for (Family family : families) {
            List<Sample> withoutMeter = new ArrayList<>();
            for (Sample sample : family.samples()) {
                if (SampleCollector.isUntyped(family) || SampleCollector.isInfo(family) || isOfEntity(sample)) {
                    withoutMeter.add(sample);
                } else {
                    set(family, sample);
                }
            }
            if (!withoutMeter.isEmpty()) {
                remaining.add(new Family(family.name(), family.counter(), family.help(), withoutMeter));
            }
        }
        removeMissing();
        return remaining;
    }

    private static boolean isOfEntity(Sample sample) {
        for (int name = 0; name < sample.labels().size(); name += 2) {
            if (ENTITY_LABELS.contains(sample.labels().get(name))) {
                return true;
            }
        }
        return false;
    }

    private void set(Family family, Sample sample) {
        SampledMeter sampled = meters.computeIfAbsent(
                new Series(family.name(), sample.labels()), series -> new SampledMeter(family, sample));
        sampled.value = sample.value();
        sampled.lastUpdate = updates;
    }

    private void removeMissing() {
        for (var all = meters.values().iterator(); all.hasNext(); ) {
            SampledMeter sampled = all.next();
            if (sampled.lastUpdate != updates) {
                registry.remove(sampled.meter);
                all.remove();
            }
        }
    }
}
