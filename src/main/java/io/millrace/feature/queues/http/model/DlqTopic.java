package io.millrace.feature.queues.http.model;

import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A DLQ topic and the groups that write to it. Immutable. */
public record DlqTopic(
        String topic,
        int partitions,
        List<String> groups,

        @Doc("Number of unresolved records, or null if a partition is unavailable") @Nullable
        Long open,

        @Doc("Whether `open` is only an upper bound, as in a large DLQ of a schedule topic")
        boolean approximate) {}
