package io.millrace.feature.iceberg.runtime;

import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TableHead.EndOffset;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Compares a topic with its table to find the records to commit and those that are lost. Immutable. */
record TableCommitPlanner(TableLog records, TableShards shards) {
    /**
     * The offsets of a partition and of its table.
     *
     * @param tableEndOffset the table's end offset; -1 if it has none yet
     * @param logStartOffset the first offset that can still be added to the table
     */
    record PartitionOffsets(int partition, long tableEndOffset, long logStartOffset, long lastStableOffset) {}

    Future<List<PartitionOffsets>> fetchOffsets(TopicRegistration topic, TopicTable table) {
        return Future.all(topic.partitions().stream()
                        .map(PartitionRegistration::partition)
                        .map(number -> {
                            EndOffset known = table.head().endOffsets().get(number);
                            return records.lastStableOffset(topic, number)
                                    .map(TableUpdater::valueOrThrow)
                                    .compose(end ->
                                            partitionOffsets(topic, number, known == null ? -1 : known.offset(), end));
                        })
                        .toList())
                .map(all -> all.<PartitionOffsets>list());
    }

    static List<PlannedRange> plan(List<PartitionOffsets> partitions) {
        return partitions.stream()
                .filter(seen -> seen.logStartOffset() < seen.lastStableOffset())
                .map(seen -> new PlannedRange(seen.partition(), seen.logStartOffset(), seen.lastStableOffset()))
                .toList();
    }

    /**
     * Advances the table to the topic's log start offsets where it is behind them. The skipped records count as lost.
     */
    Future<TopicTable> skipLostRecords(TopicRegistration topic, TopicTable table, List<PartitionOffsets> partitions) {
        Map<Integer, Long> starts = partitions.stream()
                .filter(seen -> seen.tableEndOffset() < seen.logStartOffset())
                .collect(Collectors.toMap(PartitionOffsets::partition, PartitionOffsets::logStartOffset));
        return starts.isEmpty()
                ? Future.succeededFuture(table)
                : shards.submit(topic.name(), new TableCommand.SkipOffsets(table.topic(), starts))
                        .map(TableUpdater::valueOrThrow)
                        .map(TableUpdater::valueOrThrow);
    }

    /** Returns the offset ranges that open transactions block. */
    Future<List<OpenRange>> openRanges(TopicRegistration topic) {
        List<Future<OpenRange>> ranges = topic.partitions().stream()
                .map(PartitionRegistration::partition)
                .map(number -> Future.all(records.lastStableOffset(topic, number), records.highWatermark(topic, number))
                        .map(ends -> new OpenRange(
                                number,
                                TableUpdater.valueOrThrow(ends.<Outcome<Long>>resultAt(0)),
                                TableUpdater.valueOrThrow(ends.<Outcome<Long>>resultAt(1)))))
                .toList();
        return Future.all(ranges).map(all -> all.<OpenRange>list());
    }

    private Future<PartitionOffsets> partitionOffsets(TopicRegistration topic, int partition, long known, long end) {
        if (end < known) {
            throw new TableException("Partition " + partition + " of " + topic.name() + " ends at offset " + end
                    + ", but the table has its records up to offset " + known
                    + ". Committed records were lost, for example in an unclean leader election. To rebuild the"
                    + " table, run: millrace table drop " + topic.name());
        }
        if (end == known) {
            return Future.succeededFuture(new PartitionOffsets(partition, known, known, end));
        }
        return records.logStartOffset(topic, partition)
                .map(TableUpdater::valueOrThrow)
                .map(start -> new PartitionOffsets(partition, known, Math.max(start, known), end));
    }
}
