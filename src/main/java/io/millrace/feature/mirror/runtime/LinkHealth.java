package io.millrace.feature.mirror.runtime;

import io.millrace.common.Clock;
import io.millrace.common.TopicPartition;
import io.millrace.common.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The errors that this broker's periodic tasks found for a link, for its status and alerts. Written by one context;
 * read by any thread.
 */
public final class LinkHealth {
    private static final int MAX_NAMED = 10;

    private final Clock clock;
    private volatile List<String> offsetErrors = List.of();
    private volatile long offsetErrorsSinceMs;
    private volatile Optional<String> settingsError = Optional.empty();
    private volatile Map<TopicPartition, Long> unmirrored = Map.of();

    LinkHealth(Clock clock) {
        this.clock = clock;
    }

    /** Returns whether the errors changed. */
    boolean offsetErrors(List<String> errors) {
        List<String> before = offsetErrors;
        if (before.isEmpty()) {
            offsetErrorsSinceMs = clock.monotonicMs();
        }
        List<String> named = new ArrayList<>(errors.subList(0, Math.min(MAX_NAMED, errors.size())));
        if (errors.size() > MAX_NAMED) {
            named.add("Committed offsets of %s are not mirrored."
                    .formatted(Amounts.count(errors.size() - MAX_NAMED, "more group")));
        }
        offsetErrors = List.copyOf(named);
        return !before.equals(named);
    }

    /** Why committed offsets are not mirrored. */
    public List<String> offsetErrors() {
        return offsetErrors;
    }

    long offsetErrorsMs() {
        return offsetErrors.isEmpty() ? 0 : clock.monotonicMs() - offsetErrorsSinceMs;
    }

    void settingsError(Optional<String> error) {
        settingsError = error;
    }

    /** Why ACLs or group configs are not mirrored. */
    public Optional<String> settingsError() {
        return settingsError;
    }

    void unmirrored(Map<TopicPartition, Long> offsets) {
        unmirrored = Map.copyOf(offsets);
    }

    /** By topic, how many offsets the source has that were not mirrored before the promotion. */
    public SortedMap<String, Long> unmirrored() {
        SortedMap<String, Long> byTopic = new TreeMap<>();
        unmirrored.forEach((partition, offsets) -> byTopic.merge(partition.topic(), offsets, Long::sum));
        return byTopic;
    }

    /** The error message for records that only the source has. */
    public static String describeUnmirrored(String subject, long offsets) {
        return ("%s has up to %s at the source, written or committed after mirroring stopped. Stop the producers"
                        + " that still write there, and copy or discard those records.")
                .formatted(subject, Amounts.count(offsets, "record"));
    }
}
