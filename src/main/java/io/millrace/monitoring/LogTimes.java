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
    private final HostedPartitions directory;
    private final BlockingPool coldReads;

    public LogTimes(HostedPartitions directory, BlockingPool coldReads) {
        this.directory = directory;
        this.coldReads = coldReads;
    }

    /** A range from the first to the last timestamp. Immutable. */
    public record Span(long fromMs, long toMs) {
        private Span with(Span other) {
            return new Span(Math.min(fromMs, other.fromMs), Math.max(toMs, other.toMs));
        }
    }

    private List<HostedPartition> led(TopicRegistration topic) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(partition -> directory.find(topic.id(), partition))
                .flatMap(Optional::stream)
                .filter(hosted -> hosted.snapshot().closed().isEmpty())
                .toList();
    }

    /** Returns the time span of a topic's records on this broker; empty if there are none. */
    public Future<Optional<Span>> span(TopicRegistration topic) {
        return coldReads.run(() ->
                led(topic).stream().flatMap(hosted -> span(hosted).stream()).reduce(Span::with));
    }

    private static Optional<Span> span(HostedPartition hosted) {
        try {
            long[] times = hosted.log().timeline().firstAndLast();
            return times[0] < 0 ? Optional.empty() : Optional.of(new Span(times[0], times[1]));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(hosted.topicPartition() + ": failed to read timestamps", unreadable);
        }
    }

    /** Returns the record count of each time bucket, starting at {@code fromMs}. */
    public Future<long[]> volume(TopicRegistration topic, long fromMs, long bucketMs, int buckets) {
        return coldReads.run(() -> {
            long[] counts = new long[buckets];
            for (HostedPartition hosted : led(topic)) {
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
