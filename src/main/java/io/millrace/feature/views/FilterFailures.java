package io.millrace.feature.views;

import io.millrace.common.text.Amounts;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.RecordFilter;
import io.millrace.http.alert.LocalAlert;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The records that a view has left out because its filter could not evaluate them. They outlive a change of the filter, which
 * does not move a group back to them. Thread-safe.
 */
final class FilterFailures {
    private static final long ALERT_NANOS = TimeUnit.HOURS.toNanos(24);
    private static final int MAX_LISTED_PARTITIONS = 10;
    private static final String GENERAL_HINT = "Search the topic with the same filter to see the error.";

    private final Map<Integer, Range> byPartition = new ConcurrentSkipListMap<>();
    private volatile @Nullable Latest latest;

    /** The failures in a partition. Only those that extend the range count, because each reader repeats them. */
    private record Range(long first, long last, long count) {
        Range plus(Range one) {
            return one.first >= first && one.last <= last
                    ? this
                    : new Range(Math.min(first, one.first), Math.max(last, one.last), count + 1);
        }
    }

    private record Latest(String expression, String hint, long atNanos) {}

    void add(String expression, RecordFilter filter, CandidateRecord record, long nowNanos) {
        // Otherwise two threads could both clear the expired ranges, and one would erase the other's failure.
        synchronized (this) {
            Latest before = latest;
            if (before != null && nowNanos - before.atNanos() >= ALERT_NANOS) {
                byPartition.clear();
            }
            byPartition.merge(record.partition(), new Range(record.offset(), record.offset(), 1), Range::plus);
            String hint = before != null && before.expression().equals(expression) ? before.hint() : hint(filter);
            latest = new Latest(expression, hint, nowNanos);
        }
    }

    /** Quotes nothing from a record, which the reader of an alert may not be allowed to see. */
    private static String hint(RecordFilter filter) {
        return filter.fields().stream()
                .filter(field -> filter.missingField(field).isPresent())
                .findFirst()
                .map(field -> "A record lacked the field " + String.join(".", field) + ".")
                .orElse(GENERAL_HINT);
    }

    Optional<LocalAlert> alert(ViewDefinition current, long nowNanos) {
        Latest failure = latest;
        if (failure == null || nowNanos - failure.atNanos() >= ALERT_NANOS) {
            return Optional.empty();
        }
        String view = current.view().name();
        // A field's path is part of the filter, which can quote a masked value.
        String hint = current.view().masksAny(current.topicConfigs()) ? GENERAL_HINT : failure.hint();
        String advice = failure.expression().equals(current.filter())
                ? hint + " Correct view.filter, or test optional fields with has()."
                : "The filter has been changed since.";
        long count = byPartition.values().stream().mapToLong(Range::count).sum();
        return Optional.of(LocalAlert.warning(
                "view_filter_failing",
                "View %s left out %s that its filter could not evaluate: %s. %s A group that has passed these records gets them only if you reset its offsets."
                        .formatted(view, Amounts.count(count, "record"), ranges(), advice),
                "topic",
                view));
    }

    private String ranges() {
        int unlisted = byPartition.size() - MAX_LISTED_PARTITIONS;
        return byPartition.entrySet().stream()
                .limit(MAX_LISTED_PARTITIONS)
                .map(each -> "offsets %s to %s of partition %s"
                        .formatted(each.getValue().first(), each.getValue().last(), each.getKey()))
                .collect(Collectors.joining(
                        ", ", "", unlisted > 0 ? ", and " + Amounts.count(unlisted, "other partition") : ""));
    }
}
