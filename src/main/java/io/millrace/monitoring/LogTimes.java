package io.millrace.monitoring;

import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Timestamp statistics of the partitions that this broker leads. Thread-safe because it reads state that logs publish.
 */
public final class LogTimes {
    private final HostedPartitions hostedPartitions;
    private final BlockingPool coldReads;

    public LogTimes(HostedPartitions hostedPartitions, BlockingPool coldReads) {
        this.hostedPartitions = hostedPartitions;
        this.coldReads = coldReads;
    }

    /** A range from the first to the last timestamp. Immutable. */
    public record TimeRange(long fromMs, long toMs) {
        private TimeRange with(TimeRange other) {
            return new TimeRange(Math.min(fromMs, other.fromMs), Math.max(toMs, other.toMs));
        }
    }

    private List<HostedPartition> leaderPartitions(TopicRegistration topic) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(partition -> hostedPartitions.find(topic.id(), partition))
                .flatMap(Optional::stream)
                .filter(hosted -> hosted.snapshot().clientError().isEmpty())
                .toList();
    }

    /** Returns the time span of a topic's records on this broker; empty if there are none. */
    public Future<Optional<TimeRange>> timeRange(TopicRegistration topic) {
        return coldReads.run(() -> leaderPartitions(topic).stream()
                .flatMap(hosted -> timeRange(hosted).stream())
                .reduce(TimeRange::with));
    }

    private static Optional<TimeRange> timeRange(HostedPartition hosted) {
        try {
            long[] times = hosted.log().timeline().firstAndLast();
            return times[0] < 0 ? Optional.empty() : Optional.of(new TimeRange(times[0], times[1]));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(hosted.topicPartition() + ": failed to read timestamps", unreadable);
        }
    }

    /** Returns the record count of each time bucket, starting at {@code fromMs}. */
    public Future<long[]> recordCounts(TopicRegistration topic, long fromMs, long bucketMs, int buckets) {
        return coldReads.run(() -> {
            long[] counts = new long[buckets];
            for (HostedPartition hosted : leaderPartitions(topic)) {
                try {
                    hosted.log().timeline().count(fromMs, bucketMs, counts);
                } catch (IOException unreadable) {
                    throw new UncheckedIOException(
                            hosted.topicPartition() + ": failed to count records by timestamp", unreadable);
                }
            }
            return counts;
        });
    }
}
