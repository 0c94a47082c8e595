package io.millrace.feature.iceberg.runtime;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.coordinator.TableHead.EndOffset;
import io.millrace.log.record.RecordBatch;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Detects that a partition was truncated below its table's end offset and has grown past it again, as after an unclean
 * leader election. Continuing would keep rows that the topic has lost, and skip the records that replaced them.
 * Immutable.
 */
record LogDivergenceCheck(TableLog records) {
    /** After any other error, the next attempt can still compare the record. */
    private static final Set<Reason> RECORD_IS_GONE =
            Set.of(Reason.OFFSET_OUT_OF_RANGE, Reason.CORRUPT_MESSAGE, Reason.RECORDS_UNREADABLE);

    /** Fails with a {@link TableException} if a planned range does not continue the records in the table. */
    Future<Void> verify(TopicRegistration topic, Map<Integer, EndOffset> tableEnds, List<PlannedRange> plan) {
        return Future.all(plan.stream()
                        .map(range -> {
                            EndOffset end = tableEnds.get(range.partition());
                            return end != null && mayHaveDiverged(topic, range.partition(), end)
                                    ? verify(topic, range.partition(), end)
                                    : Future.<Void>succeededFuture();
                        })
                        .toList())
                .mapEmpty();
    }

    /** Only another leader can have replaced the table's last record. */
    private static boolean mayHaveDiverged(TopicRegistration topic, int partition, EndOffset end) {
        return end.offset() > 0
                && end.leaderEpoch() >= 0
                && topic.partitions().get(partition).leaderEpoch() != end.leaderEpoch();
    }

    /** The table's last record may since have been deleted or compacted away, which leaves nothing to compare. */
    private Future<Void> verify(TopicRegistration topic, int partition, EndOffset end) {
        long lastOffset = end.offset() - 1;
        return records.read(topic, partition, lastOffset, 1).compose(read -> {
            if (read instanceof Outcome.Done<TableLog.ReadResult> done) {
                done.value().requireCommitted(topic.name() + "-" + partition, end.offset());
                int epoch = epochAt(done.value().batches(), lastOffset);
                if (epoch > end.leaderEpoch()) {
                    return Future.failedFuture(new TableException("Partition " + partition + " of " + topic.name()
                            + " has a record of leader epoch " + epoch + " at offset " + lastOffset
                            + ", but the table has one of epoch " + end.leaderEpoch()
                            + ". Committed records were replaced, for example in an unclean leader election. To"
                            + " rebuild the table, run: millrace table drop " + topic.name()));
                }
            } else if (!RECORD_IS_GONE.contains(read.error().reason())) {
                return Future.failedFuture(new TableException(read.error().message()));
            }
            return Future.succeededFuture();
        });
    }

    private static int epochAt(ByteBuffer batches, long offset) {
        if (batches.remaining() < RecordBatch.HEADER_BYTES) {
            return RecordBatch.NO_LEADER_EPOCH;
        }
        RecordBatch first = new RecordBatch().wrap(batches, batches.position());
        return first.baseOffset() <= offset ? first.leaderEpoch() : RecordBatch.NO_LEADER_EPOCH;
    }
}
