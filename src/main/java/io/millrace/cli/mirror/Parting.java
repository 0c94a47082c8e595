package io.millrace.cli.mirror;

import io.millrace.cli.mirror.Intruders.Range;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.mirror.compare.WayBackGroup;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds where the logs of two clusters part: what is behind that here is missing there.
 *
 * @param here a consumer of this cluster with the partitions assigned
 * @param there the other cluster
 * @param readersHere make other consumers of this cluster
 * @param readersThere make consumers of the other one
 */
record Parting(
        KafkaConsumer<byte[], byte[]> here,
        Admin there,
        Supplier<KafkaConsumer<byte[], byte[]>> readersHere,
        Supplier<KafkaConsumer<byte[], byte[]>> readersThere) {
    /**
     * Puts the consumer where records have to go back from on, and tells the offsets of that in both clusters. What an earlier way back noted
     * counts only if it began where the logs part now: since another one, the topic may have come from there again.
     */
    void seek(Set<TopicPartition> partitions, OffsetsThere offsets, ForeignWrites foreign)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, ListOffsetsResultInfo> ends = ends(partitions, IsolationLevel.READ_UNCOMMITTED);
        Map<TopicPartition, OffsetAndMetadata> before = there.listConsumerGroupOffsets(WayBack.GROUP)
                .partitionsToOffsetAndMetadata()
                .get();
        here.endOffsets(
                partitions, WayBack.PATIENCE); // Finds the leaders: without their epochs nothing would be compared.
        partitions.forEach(partition -> here.seek(partition, 0));
        Map<TopicPartition, ListOffsetsResultInfo> settled = ends(partitions, IsolationLevel.READ_COMMITTED);
        Set<TopicPartition> unclear = new HashSet<>();
        for (Map.Entry<TopicPartition, ListOffsetsResultInfo> found : ends.entrySet()) {
            TopicPartition partition = found.getKey();
            long end = found.getValue().offset();
            long shared = shared(partition, found.getValue(), unclear);
            OffsetAndMetadata known = before.get(partition);
            OffsetAndMetadata next =
                    known != null && (unclear.contains(partition) || OffsetsThere.sharedEnd(known.metadata()) == shared)
                            ? known
                            : new OffsetAndMetadata(shared, Long.toString(shared));
            OffsetsThere.Mark last = OffsetsThere.last(next.metadata());
            if (end > last.there()) {
                refuseOpenTransaction(partition, settled.getOrDefault(partition, found.getValue()), end);
                refuseOwnRecords(partition, new Range(last.here(), next.offset()), new Range(last.there(), end));
            }
            here.seek(partition, new OffsetAndMetadata(next.offset()));
            offsets.begin(partition, next.metadata(), next.offset(), end);
            foreign.begin(partition, WayBackGroup.written(next.metadata()), end);
        }
    }

    private Map<TopicPartition, ListOffsetsResultInfo> ends(Set<TopicPartition> partitions, IsolationLevel isolation)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        partitions.forEach(partition -> latest.put(partition, OffsetSpec.latest()));
        return there.listOffsets(latest, new ListOffsetsOptions(isolation))
                .all()
                .get();
    }

    /**
     * Where the logs of a partition part, as a consumer hears it that names the leader epoch of its last record. One partition after the
     * other: of several answers at a time the client drops all but one, and asks again only when the time for an answer is over.
     *
     * @param unclear gets a partition of which this cluster has deleted that part
     */
    private long shared(TopicPartition partition, ListOffsetsResultInfo end, Set<TopicPartition> unclear) {
        here.seek(partition, new OffsetAndMetadata(end.offset(), end.leaderEpoch(), ""));
        try {
            return here.position(partition, WayBack.PATIENCE);
        } catch (LogTruncationException parting) {
            OffsetAndMetadata offset = parting.divergentOffsets().get(partition);
            if (offset == null) {
                unclear.add(partition);
            }
            here.seek(partition, offset == null ? 0 : offset.offset());
            return here.position(partition, WayBack.PATIENCE);
        }
    }

    /** What is behind the start of one cannot be read before it ends, and that can take for ever. */
    private static void refuseOpenTransaction(TopicPartition partition, ListOffsetsResultInfo settled, long end) {
        if (settled.offset() < end) {
            throw CommandFailure.failed(
                    "A transaction is open in " + partition + " at the source, from offset " + settled.offset()
                            + ". Stop its producer and wait until the transaction ends or times out, or abort it with"
                            + " 'kafka-transactions.sh abort'. Then run the command again. Nothing was changed.");
        }
    }

    /** Ends of transactions that were open at the cut-over may stand there, and are nobody's loss; records of others may not. */
    private void refuseOwnRecords(TopicPartition partition, Range sent, Range theirs)
            throws ExecutionException, InterruptedException {
        try (KafkaConsumer<byte[], byte[]> ours = readersHere.get();
                KafkaConsumer<byte[], byte[]> others = readersThere.get()) {
            Optional<Long> first = new Intruders(ours, others).first(partition, sent, theirs);
            if (first.isPresent() && !BackTopics.isCompacted(there, partition.topic())) {
                throw CommandFailure.failed("Another producer wrote to " + partition
                        + " at the source after the cut-over, starting at offset " + first.get()
                        + ", so the logs have diverged. Exclude the topic with --exclude-topics. Nothing was changed.");
            }
        }
    }
}
