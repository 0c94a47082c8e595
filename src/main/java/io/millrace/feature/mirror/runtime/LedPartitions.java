package io.millrace.feature.mirror.runtime;

import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.mirror.compare.Comparisons;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.feature.mirror.compare.RecordChecksum;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.RecordSlice;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The partitions that this broker leads, and comparisons of their records with a source. Thread-safe because it has no state. */
final class LedPartitions {
    private static final int READ_BYTES = 64 << 10;

    private final Context context;
    private final int nodeId;
    private final HostedPartitions directory;

    /** @param context its workers read the logs, which keep a direct buffer for each thread that reads them */
    LedPartitions(Context context, int nodeId, HostedPartitions directory) {
        this.context = context;
        this.nodeId = nodeId;
        this.directory = directory;
    }

    /** Returns the partitions that are online and have applied the metadata's leader epoch. */
    List<HostedPartition> of(Collection<TopicRegistration> topics) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() == nodeId)
                        .flatMap(partition -> directory
                                .find(topic.id(), partition.partition())
                                .filter(hosted ->
                                        hosted.snapshot().clientError().isEmpty())
                                .filter(hosted -> hosted.snapshot().leaderEpoch() >= partition.leaderEpoch())
                                .stream()))
                .toList();
    }

    static long end(HostedPartition hosted) {
        return hosted.snapshot().highWatermark().offset();
    }

    /** The last offsets before an end offset that both clusters still have. */
    static OffsetRange tail(HostedPartition hosted, long sourceStart, long end) {
        return OffsetRange.tail(Math.max(sourceStart, hosted.snapshot().logStartOffset()), end);
    }

    /** Compares a range of each partition with the checksums of the source; unknown where these are missing. */
    Future<List<Difference>> compare(
            Map<HostedPartition, OffsetRange> ranges, Map<TopicPartition, List<RecordChecksum>> source) {
        return context.executeBlocking(
                () -> ranges.entrySet().stream()
                        .flatMap(range ->
                                compare(
                                        range.getKey(),
                                        range.getValue(),
                                        source.get(range.getKey().topicPartition()))
                                        .stream())
                        .toList(),
                false);
    }

    private static Optional<Difference> compare(
            HostedPartition hosted, OffsetRange range, @Nullable List<RecordChecksum> source) {
        TopicPartition partition = hosted.topicPartition();
        if (source == null) {
            return Optional.of(Difference.unknown(
                    Check.RECORDS, "The last records of " + partition + " could not be read from the source in time."));
        }
        try {
            return Comparisons.records(
                    partition.toString(),
                    read(hosted, range),
                    source,
                    hosted.log().config().policyIncludesCompact()
                            || hosted.log().config().schedule().enabled());
        } catch (IOException | CorruptRecordException unreadable) {
            return Optional.of(Difference.unknown(
                    Check.RECORDS,
                    "The last records of " + partition + " could not be read here: "
                            + EmbeddedMessage.asSentence(unreadable.getMessage())));
        }
    }

    private static List<RecordChecksum> read(HostedPartition hosted, OffsetRange range)
            throws IOException, CorruptRecordException {
        List<RecordChecksum> checksums = new ArrayList<>();

        long next = range.start();
        while (next < range.endExclusive()) {
            try (LogCursor cursor = LogCursor.over(batches(hosted, next), next)
                    .until(range.endExclusive())
                    .verifying()) {
                while (cursor.next()) {
                    checksums.add(checksum(cursor.record()));
                }
                if (cursor.nextOffset() == next) {
                    break; // Compaction removed the rest.
                }
                next = cursor.nextOffset();
            }
        }
        return checksums;
    }

    private static ByteBuffer batches(HostedPartition hosted, long offset) throws IOException {
        Outcome<RecordSlice> read =
                hosted.log().read(offset, READ_BYTES, hosted.snapshot().highWatermark(), true);
        if (read instanceof Outcome.Refused<RecordSlice> refused) {
            throw new IOException(refused.error().message());
        }
        try (RecordSlice slice = read.orElseThrow()) {
            return RecordSlice.copyOf(slice);
        }
    }

    private static RecordChecksum checksum(RecordReader reader) throws CorruptRecordException {
        List<@Nullable ByteBuffer> fields = new ArrayList<>();
        fields.add(reader.key());
        fields.add(reader.value());
        for (RecordHeader header : reader.headers()) {
            fields.add(StandardCharsets.UTF_8.encode(header.key()));
            fields.add(header.value());
        }
        return RecordChecksum.of(reader.offset(), reader.timestampMs(), fields);
    }
}
