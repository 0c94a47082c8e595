package io.millrace.feature.iceberg.runtime;

import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TableHead.End;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Compares a topic with its table to find the records to commit and those that are lost. Immutable. */
record TableCommitPlanner(TableLog records, TableShards shards) {
    /**
     * The offsets of a partition and of its table.
     *
     * @param known the table's end offset; -1 if it has none yet
     * @param start the first offset that can still be added to the table
     */
    record Seen(int partition, long known, long start, long end) {}

    Future<List<Seen>> beside(TopicRegistration topic, TopicTable table) {
        return Future.all(topic.partitions().stream()
                        .map(PartitionRegistration::partition)
                        .map(number -> {
                            End known = table.head().ends().get(number);
                            return records.end(topic, number)
                                    .map(TableUpdater::granted)
                                    .compose(end -> look(topic, number, known == null ? -1 : known.offset(), end));
                        })
                        .toList())
                .map(all -> all.<Seen>list());
    }

    static List<PlannedRange> plan(List<Seen> partitions) {
        return partitions.stream()
                .filter(seen -> seen.start() < seen.end())
                .map(seen -> new PlannedRange(seen.partition(), seen.start(), seen.end()))
                .toList();
    }

    /**
     * Advances the table to the topic's log start offsets where it is behind them. The skipped records count as lost.
     */
    Future<TopicTable> skip(TopicRegistration topic, TopicTable table, List<Seen> partitions) {
        Map<Integer, Long> starts = partitions.stream()
                .filter(seen -> seen.known() < seen.start())
                .collect(Collectors.toMap(Seen::partition, Seen::start));
        return starts.isEmpty()
                ? Future.succeededFuture(table)
                : shards.submit(topic.name(), new TableCommand.Skip(table.topic(), starts))
                        .map(TableUpdater::granted)
                        .map(TableUpdater::granted);
    }

    /** Returns the offset ranges that open transactions block. */
    Future<List<OpenRange>> open(TopicRegistration topic) {
        List<Future<OpenRange>> ranges = topic.partitions().stream()
                .map(PartitionRegistration::partition)
                .map(number -> Future.all(records.end(topic, number), records.openEnd(topic, number))
                        .map(ends -> new OpenRange(
                                number,
                                TableUpdater.granted(ends.<Outcome<Long>>resultAt(0)),
                                TableUpdater.granted(ends.<Outcome<Long>>resultAt(1)))))
                .toList();
        return Future.all(ranges).map(all -> all.<OpenRange>list());
    }

    private Future<Seen> look(TopicRegistration topic, int partition, long known, long end) {
        if (end < known) {
            throw new TableException("Partition " + partition + " of " + topic.name() + " ends at offset " + end
                    + ", but the table has its records up to offset " + known
                    + ". Committed records were lost, for example in an unclean leader election. To rebuild the"
                    + " table, run: millrace table drop " + topic.name());
        }
        if (end == known) {
            return Future.succeededFuture(new Seen(partition, known, known, end));
        }
        return records.start(topic, partition)
                .map(TableUpdater::granted)
                .map(start -> new Seen(partition, known, Math.max(start, known), end));
    }
}
