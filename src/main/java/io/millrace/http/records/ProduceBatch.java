package io.millrace.http.records;

import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.AppendCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * One record batch of a produce request. Confined to that request.
 *
 * @param ordinal the number of earlier batches of the request for the same partition
 * @param indexes the positions of its records in the request
 */
public record ProduceBatch(AppendCommand command, int ordinal, List<Integer> indexes) {
    private static final int MAX_BYTES = 512 << 10;

    /**
     * Builds the batches of one partition. Only a batch with a single record can exceed {@code maxMessageBytes}.
     *
     * @param indexes the positions of the partition's records in {@code records}
     */
    static List<ProduceBatch> split(Target target, int partition, List<IncomingRecord> records, List<Integer> indexes) {
        List<ProduceBatch> batches = new ArrayList<>();
        for (int start = 0; start < indexes.size(); ) {
            List<Integer> rest = indexes.subList(start, indexes.size());
            ProduceBatch batch = first(target, partition, records, rest, batches.size(), last -> target.identity());
            batches.add(batch);
            start += batch.indexes().size();
        }
        return batches;
    }

    /**
     * Builds one batch from as many of the records at {@code indexes} as fit.
     *
     * @param identity receives the index of the batch's last record
     */
    public static ProduceBatch first(
            Target target,
            int partition,
            List<IncomingRecord> records,
            List<Integer> indexes,
            int ordinal,
            IntFunction<Optional<RequestIdentity>> identity) {
        int maxBytes = Math.min(MAX_BYTES, target.maxMessageBytes());
        int end = 0;
        int sizeBytes = RecordBatch.HEADER_BYTES;
        do {
            sizeBytes += records.get(indexes.get(end++)).maxSizeBytes();
        } while (end < indexes.size()
                && sizeBytes + records.get(indexes.get(end)).maxSizeBytes() <= maxBytes);
        List<Integer> part = indexes.subList(0, end);
        RecordBatchBuilder builder = RecordBatchBuilder.uncompressed(sizeBytes);
        part.forEach(index -> append(builder, records.get(index), target.nowMs()));
        identity.apply(part.get(end - 1)).ifPresent(known -> known.applyTo(builder, ordinal));
        AppendCommand command =
                new AppendCommand(target.topic().id(), target.topic().name(), partition, builder.build());
        return new ProduceBatch(command, ordinal, part);
    }

    /** Returns this batch as part of a request in which its records start at another position. */
    public ProduceBatch at(int firstIndex) {
        return new ProduceBatch(
                command,
                ordinal,
                IntStream.range(firstIndex, firstIndex + indexes.size()).boxed().toList());
    }

    /** What the batches of a request have in common. */
    public record Target(
            TopicRegistration topic, int maxMessageBytes, long nowMs, Optional<RequestIdentity> identity) {}

    private static void append(RecordBatchBuilder builder, IncomingRecord record, long nowMs) {
        long timestampMs = record.timestampMs() == IncomingRecord.NOW ? nowMs : record.timestampMs();
        if (record.headers().isEmpty()) {
            builder.append(timestampMs, record.key(), record.value());
        } else {
            builder.append(timestampMs, record.key(), record.value(), record.headers());
        }
    }
}
