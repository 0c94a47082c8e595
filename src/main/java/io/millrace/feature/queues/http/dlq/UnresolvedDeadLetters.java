package io.millrace.feature.queues.http.dlq;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.common.text.Amounts;
import io.millrace.feature.queues.http.dlq.DeadLetterViews.OpenCount;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LocalAlert;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The gauge and the alert for the unresolved records of the DLQs that this broker checks. Thread-safe because its state is one snapshot. */
public final class UnresolvedDeadLetters implements MetricsSource, AlertSource {
    /** The alert lasts while a record that failed within this time is unresolved. */
    static final long RECENT_MS = 3_600_000;

    private volatile List<Count> counts = List.of();

    /**
     * The unresolved records of one DLQ.
     *
     * @param groups the groups whose config names it
     * @param recent how many of them failed within {@link #RECENT_MS}
     */
    record Count(String topic, List<String> groups, OpenCount open, OpenCount recent) {}

    Optional<Count> of(String topic) {
        return counts.stream().filter(count -> count.topic().equals(topic)).findFirst();
    }

    void set(List<Count> latest) {
        counts = List.copyOf(latest);
    }

    @Override
    public void addTo(Exposition out) {
        out.gauge(
                "millrace_dlq_unresolved_records",
                "Failed records that are neither redriven nor discarded, by DLQ topic. An upper bound for a large DLQ of a schedule topic. The leader of its first partition exports it");
        counts.forEach(count -> out.sample(count.open().records(), "topic", count.topic()));
    }

    @Override
    public List<LocalAlert> current() {
        return counts.stream()
                .filter(count -> count.recent().records() > 0)
                .map(UnresolvedDeadLetters::alert)
                .toList();
    }

    /** A DLQ that several groups share does not show which of them is failing. */
    private static LocalAlert alert(Count count) {
        return new LocalAlert(
                "failed_jobs",
                "DLQ " + count.topic() + " has " + qualifier(count.open())
                        + Amounts.count(count.open().records(), "unresolved record") + ", of which "
                        + qualifier(count.recent())
                        + Amounts.count(count.recent().records())
                        + " failed in the last hour. Fix the cause, then redrive or discard them.",
                count.groups().size() == 1
                        ? Map.of("topic", count.topic(), "group", count.groups().get(0))
                        : Map.of("topic", count.topic()),
                false);
    }

    private static String qualifier(OpenCount count) {
        return count.approximate() ? "at most " : "";
    }
}
