package io.millrace.cli.records.consume;

import io.millrace.cli.client.ReadPlan;
import io.millrace.cli.client.StartPosition;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The records that {@code --from} and {@code --until} select. Timestamps need not increase with offsets, so a time
 * selects by each record's own timestamp, and only an offset ends a read early. Immutable.
 *
 * @param until exclusive; the end, an offset or a time
 */
record ReadRange(StartPosition from, StartPosition until) {

    boolean includesTime(long timestampMs) {
        return !(from instanceof StartPosition.Since since && timestampMs < since.timestampMs())
                && !(until instanceof StartPosition.Since end && timestampMs >= end.timestampMs());
    }

    /** Returns the part of a plan that is before {@code until}. */
    ReadPlan limit(ReadPlan plan) {
        if (!(until instanceof StartPosition.At end)) {
            return plan;
        }
        Map<TopicPartition, Long> ends = new HashMap<>(plan.endsExclusive());
        ends.replaceAll((partition, offset) -> Math.min(offset, end.offset()));
        return new ReadPlan(plan.starts(), ends);
    }

    /** Returns whether the range ends before it starts, as far as the options alone show. */
    boolean isReversed() {
        return switch (until) {
            case StartPosition.At end -> from instanceof StartPosition.At first && end.offset() < first.offset();
            case StartPosition.Since end ->
                from instanceof StartPosition.Since first && end.timestampMs() < first.timestampMs();
            case StartPosition.Beginning _ -> true;
            case StartPosition.End _, StartPosition.Last _ -> false;
        };
    }
}
