package io.millrace.feature.schedules.runtime;

import io.millrace.common.Clock;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.schedules.delivery.DeliveryTotals;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LocalAlert;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The metrics and alerts of the schedule partitions that this broker leads. Thread-safe because it reads published state. */
public final class ScheduleMonitor implements MetricsSource, AlertSource {
    /** Longer than a failover takes. */
    private static final long LATE_MS = 30_000;

    private final Schedules schedules;
    private final Clock clock;

    public ScheduleMonitor(Schedules schedules, Clock clock) {
        this.schedules = schedules;
        this.clock = clock;
    }

    @Override
    public void addTo(Exposition out) {
        Map<String, List<PartitionStatus>> topics = ledByTopic(schedules.statuses());
        long nowMs = clock.nowMs();
        out.gauge("millrace_schedule_pending_records", "Scheduled records that have not been delivered or canceled");
        topics.forEach((topic, led) ->
                out.sample(led.stream().mapToLong(PartitionStatus::pending).sum(), "topic", topic));
        out.gauge("millrace_schedule_overdue_seconds", "Time since the oldest undelivered record became due");
        topics.forEach((topic, led) -> out.sample(
                led.stream().mapToLong(status -> status.overdueMs(nowMs)).max().orElse(0) / 1_000.0, "topic", topic));
        DeliveryTotals totals = schedules.totals();
        out.counter(
                        "millrace_schedule_delivered_records_total",
                        "Scheduled records that were delivered to their target")
                .sample(totals.delivered());
        out.counter("millrace_schedule_dead_letters_total", "Scheduled records that were written to a DLQ")
                .sample(totals.deadLettered());
        out.counter(
                        "millrace_schedule_failures_total",
                        "Attempts to deliver scheduled records that failed and are retried")
                .sample(totals.failures());
        out.gauge("millrace_schedule_index_bytes", "Disk space of the indexes of pending records")
                .sample(schedules.indexBytes());
    }

    @Override
    public List<LocalAlert> current() {
        return alerts(schedules.statuses(), clock);
    }

    /** Returns at most one alert for each topic. */
    static List<LocalAlert> alerts(List<PartitionStatus> statuses, Clock clock) {
        List<LocalAlert> alerts = new ArrayList<>();
        ledByTopic(statuses)
                .forEach((topic, led) -> led.stream()
                        .flatMap(status -> problem(status, clock).stream())
                        .findFirst()
                        .ifPresent(
                                message -> alerts.add(LocalAlert.warning("schedule_late", message, "topic", topic))));
        return alerts;
    }

    private static Optional<String> problem(PartitionStatus status, Clock clock) {
        long overdueMs = status.overdueMs(clock.nowMs());
        if (overdueMs >= LATE_MS) {
            return Optional.of(
                    "Scheduled records of " + status.partition() + " are " + overdueMs / 1_000 + " s overdue. "
                            + status.error()
                                    .orElse(
                                            "Records are becoming due faster than they are delivered, repeating records exceed schedule.repeat.max.bytes.per.second, or a transaction cannot complete."));
        }
        if (status.isLoading() && clock.monotonicMs() - status.loadingSinceMs() >= LATE_MS) {
            return Optional.of(status.partition() + " delivers nothing until it has loaded its pending records. "
                    + status.error().orElse("It has found " + status.pending() + " so far."));
        }
        return status.postponement()
                .map(cause -> "Scheduled records of " + status.partition() + " are being postponed. " + cause);
    }

    private static Map<String, List<PartitionStatus>> ledByTopic(List<PartitionStatus> statuses) {
        return statuses.stream()
                .filter(PartitionStatus::isLeader)
                .collect(
                        Collectors.groupingBy(status -> status.partition().topic(), TreeMap::new, Collectors.toList()));
    }
}
