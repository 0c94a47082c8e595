package io.millrace.feature.queues.dlq;

import io.millrace.common.Clock;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Per-group DLQ metrics, matching Kafka's. Thread-safe because the map and the counters are. */
public final class DeadLetterMetrics implements MetricsSource {
    /** Further groups are counted together under an empty name. */
    private static final int MAX_GROUPS = 1_000;

    /** The series of a group without failed records for this long are dropped, since it may have been deleted. */
    public static final long IDLE_MS = Duration.ofDays(7).toMillis();

    private final Map<String, Meter> groups = new ConcurrentHashMap<>();
    private final Clock clock;

    public DeadLetterMetrics(Clock clock) {
        this.clock = clock;
    }

    /** The counters of one group. Thread-safe. */
    static final class Meter {
        private final LongAdder records = new LongAdder();
        private final LongAdder requests = new LongAdder();
        private final LongAdder failed = new LongAdder();
        private volatile long usedMs;

        void produced(boolean written, int count) {
            requests.increment();
            (written ? records : failed).add(written ? count : 1);
        }
    }

    Meter of(String groupId) {
        Meter known = groups.get(groupId);
        String name = known != null || groups.size() < MAX_GROUPS ? groupId : "";
        return groups.compute(name, (id, existing) -> {
            Meter meter = existing == null ? new Meter() : existing;
            meter.usedMs = clock.monotonicMs();
            return meter;
        });
    }

    @Override
    public void addTo(Exposition out) {
        long limitMs = clock.monotonicMs() - IDLE_MS;
        groups.values().removeIf(meter -> meter.usedMs < limitMs);
        out.counter(
                "kafka_server_sharegroupmetrics_deadletterqueuerecordcount_total",
                "DLQ records written by this broker, by group");
        groups.forEach((group, meter) -> out.sample(meter.records.sum(), "group", group));
        out.counter(
                "kafka_server_sharegroupmetrics_deadletterqueuetotalproducerequests_total",
                "DLQ produce requests, including failed requests, by group");
        groups.forEach((group, meter) -> out.sample(meter.requests.sum(), "group", group));
        out.counter(
                "kafka_server_sharegroupmetrics_deadletterqueuefailedproducerequests_total",
                "Failed DLQ produce requests, by group. Failed requests are retried");
        groups.forEach((group, meter) -> out.sample(meter.failed.sum(), "group", group));
    }
}
