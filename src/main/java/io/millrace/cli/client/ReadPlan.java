package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The offset range to read in each partition, based on the offsets when the command started. Immutable.
 *
 * @param starts the first offset to read
 * @param endsExclusive where reading stops unless the command follows the topic
 */
public record ReadPlan(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> endsExclusive) {
    public static ReadPlan resolve(
            Consumer<?, ?> consumer, Collection<TopicPartition> partitions, StartPosition position) {
        Map<TopicPartition, Long> beginnings = consumer.beginningOffsets(partitions);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        Map<TopicPartition, @Nullable OffsetAndTimestamp> found = new HashMap<>();
        if (position instanceof StartPosition.Since since) {
            Map<TopicPartition, Long> wanted = new HashMap<>();
            partitions.forEach(partition -> wanted.put(partition, since.timestampMs()));
            found.putAll(consumer.offsetsForTimes(wanted));
        }
        Map<TopicPartition, Long> starts = new HashMap<>();
        for (TopicPartition partition : partitions) {
            long beginning =
                    Objects.requireNonNull(beginnings.get(partition), "offsets were requested for every partition");
            long end = Objects.requireNonNull(ends.get(partition), "offsets were requested for every partition");
            OffsetAndTimestamp sinceThen = found.get(partition);
            long firstSince = sinceThen == null ? end : sinceThen.offset();
            starts.put(partition, start(position, partition, beginning, end, firstSince));
        }
        return new ReadPlan(starts, ends);
    }

    /**
     * Returns the first offset to read in one partition.
     *
     * @param firstSince the first offset at the requested time; used only by {@link StartPosition.Since}
     */
    static long start(
            StartPosition position, TopicPartition partition, long beginning, long endExclusive, long firstSince) {
        return switch (position) {
            case StartPosition.At at -> {
                if (at.offset() < beginning || at.offset() > endExclusive) {
                    throw CommandFailure.failed("Offset " + at.offset() + " is out of range for " + partition
                            + ": the log start offset is " + beginning + " and the end offset is " + endExclusive + "."
                            + at.timestampQuestion()
                                    .map(question -> " " + question)
                                    .orElse(""));
                }
                yield at.offset();
            }
            case StartPosition.Last last -> Math.max(beginning, endExclusive - last.count());
            case StartPosition.Since _ -> firstSince;
            case StartPosition.End _ -> endExclusive;
            case StartPosition.Beginning _ -> beginning;
        };
    }

    /** Returns a plan for the partitions of both plans. */
    public ReadPlan plus(ReadPlan other) {
        Map<TopicPartition, Long> allStarts = new HashMap<>(starts);
        Map<TopicPartition, Long> allEnds = new HashMap<>(endsExclusive);
        allStarts.putAll(other.starts);
        allEnds.putAll(other.endsExclusive);
        return new ReadPlan(allStarts, allEnds);
    }

    public boolean isDone(TopicPartition partition, long nextOffset) {
        return nextOffset >= endExclusive(partition);
    }

    public long endExclusive(TopicPartition partition) {
        return Objects.requireNonNull(endsExclusive.get(partition), "the plan covers every partition");
    }

    /** Returns whether the consumer has reached the end of every planned range. */
    public boolean isDone(Consumer<?, ?> consumer) {
        return endsExclusive.keySet().stream().allMatch(partition -> isDone(partition, consumer.position(partition)));
    }
}
