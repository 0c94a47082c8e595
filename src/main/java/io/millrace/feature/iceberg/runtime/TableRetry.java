package io.millrace.feature.iceberg.runtime;

import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.RejectionReasons;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.merge.FileMerge;
import io.millrace.feature.iceberg.table.merge.RejectedRecords;
import io.millrace.feature.iceberg.table.metadata.OffsetRange;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.rows.RangeTranslation;
import io.millrace.feature.iceberg.table.rows.RangeTranslation.Translated;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates the rejected records of a table again, and only those: existing rows are never touched. Records that the log no longer has stay
 * rejected. Confined to its context.
 */
final class TableRetry {
    private final Context context;
    private final BlockingPool pool;
    private final TableShards shards;
    private final TableUpdater.Dependencies ports;
    private final TopicRegistration topic;
    private final TopicTable table;
    private final List<TableFile> files;
    private final RejectedRecords rejected;

    TableRetry(
            Context context,
            BlockingPool pool,
            TableShards shards,
            TableUpdater.Dependencies ports,
            TopicRegistration topic,
            TopicTable table) {
        this.context = context;
        this.pool = pool;
        this.shards = shards;
        this.ports = ports;
        this.topic = topic;
        this.table = table;
        this.files = table.rejected().currentFilesInOrder();
        this.rejected = new RejectedRecords(files, ports.rangeReader(table.rejected()));
    }

    /** Returns the table afterwards. If it fails, the table has not changed. */
    Future<TopicTable> run() {
        if (files.isEmpty()) {
            return Future.succeededFuture(table);
        }
        return pool.run(() -> TableUpdater.beginTranslation(ports, topic, table))
                .compose(translation -> {
                    Promise<Void> translated = Promise.promise();
                    translateNext(translation, translated);
                    return translated
                            .future()
                            .compose(done ->
                                    pool.run(() -> command(TableUpdater.withFirstColumns(table, translation.finish()))))
                            .compose(command -> shards.submit(topic.name(), command))
                            .map(TableUpdater::valueOrThrow)
                            .map(TableUpdater::valueOrThrow)
                            .onComplete(ended -> pool.run(() -> {
                                translation.close();
                                return null;
                            }));
                });
    }

    private void translateNext(RangeTranslation translation, Promise<Void> translated) {
        pool.run(rejected::next)
                .compose(hasMore -> hasMore ? translateGroup(translation).map(true) : Future.succeededFuture(false))
                .onFailure(translated::fail)
                .onSuccess(hasMore -> {
                    if (hasMore) {
                        translateNext(translation, translated);
                    } else {
                        translated.complete();
                    }
                });
    }

    private Future<?> translateGroup(RangeTranslation translation) {
        LogRangeReader.Sink onlyRejected = (partition, record) -> {
            if (rejected.claim(partition, record.offset())) {
                LogRangeReader.sinkFor(translation).add(partition, record);
            }
        };
        return logStarts().compose(starts -> {
            List<PlannedRange> plan = rejected.ranges(starts).stream()
                    .map(range -> new PlannedRange(range.partition(), range.fromInclusive(), range.toExclusive()))
                    .toList();
            return new LogRangeReader(context, pool, ports.records(), topic, plan, onlyRejected, () -> false).run();
        });
    }

    private Future<List<Long>> logStarts() {
        return Future.all(topic.partitions().stream()
                        .map(partition -> ports.records()
                                .logStartOffset(topic, partition.partition())
                                .map(TableUpdater::valueOrThrow))
                        .toList())
                .map(all -> all.<Long>list());
    }

    private TableCommand.Replace command(Translated translated) throws IOException {
        FileMerge missing = FileMerge.write(
                TableColumns.REJECTED,
                files,
                rejected::found,
                false,
                ports.rangeReader(table.rejected()),
                ports.newFiles(table, table.rejected()));
        List<DataFile> stillRejected = Stream.concat(missing.output().stream(), translated.rejected().stream())
                .toList();
        long before = TableFile.liveRows(files);
        long after = Stream.concat(translated.files().stream(), stillRejected.stream())
                .mapToLong(DataFile::rowCount)
                .sum();
        if (after != before) {
            throw new TableException("The retry for table " + topic.name() + " was not committed: it produced " + after
                    + " records from " + before + ".");
        }
        Map<String, Long> reasons = RejectionReasons.sum(Stream.of(translated.reasons(), rejected.missingReasons()));
        return new TableCommand.Replace(
                table.topic(),
                table.rows().schemas().lastKey(),
                Set.of(),
                files.stream().map(file -> file.file().name()).collect(Collectors.toSet()),
                OffsetRange.spanning(files.stream().flatMap(file -> file.ranges().stream())),
                new TableCommand.Content(
                        translated.columns(), translated.files(), stillRejected, reasons, translated.schemas(), null));
    }
}
