package io.millrace.feature.queues.partition;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the records that share consumers have accepted, released, rejected and renewed. Thread-safe; shared by the
 * verticles of all groups.
 */
public final class AcknowledgementMetrics implements MetricsSource {
    private final Map<AcknowledgeType, LongAdder> records = new EnumMap<>(AcknowledgeType.class);

    public AcknowledgementMetrics() {
        EnumSet.complementOf(EnumSet.of(AcknowledgeType.GAP)).forEach(verdict -> records.put(verdict, new LongAdder()));
    }

    void count(Acknowledgement said) {
        LongAdder known = records.get(said.type());
        if (known != null) {
            known.add(said.last() - said.first() + 1);
        }
    }

    @Override
    public void addTo(Exposition out) {
        out.counter(
                "kafka_server_sharegroupmetrics_recordacknowledgements_total",
                "Records acknowledged by share consumers, by acknowledgement type");
        records.forEach((verdict, count) -> out.sample(count.sum(), "ackType", nameOf(verdict)));
    }

    /** Returns the acknowledgement type as Kafka spells it. */
    private static String nameOf(AcknowledgeType verdict) {
        String name = verdict.name();
        return name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT);
    }
}
