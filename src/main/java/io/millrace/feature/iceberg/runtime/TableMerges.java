package io.millrace.feature.iceberg.runtime;

import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.feature.iceberg.table.latest.DeleteFiles;
import io.millrace.feature.iceberg.table.merge.FileMerge;
import io.millrace.feature.iceberg.table.metadata.Deletes;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.List;

/** Rewrites a table's files without changing its rows. Immutable. */
record TableMerges(BlockingPool pool, TableShards shards, TableUpdater.Dependencies ports) {
    /** Merges data files of the table, or of its table of rejected records. */
    Future<TopicTable> merge(TopicTable table, List<TableFile> files, boolean isRejected) {
        return pool.run(() -> write(table, files, isRejected))
                .compose(merged ->
                        OptimisticCommit.commit(pool, shards, table, now -> command(now, merged, isRejected)));
    }

    private FileMerge write(TopicTable table, List<TableFile> files, boolean isRejected) throws IOException {
        TableVersion version = isRejected ? table.rejected() : table.rows();
        return FileMerge.write(
                version.columns(),
                files,
                ports.deletes(table)::deletedRows,
                table.head().isUpsert() && !isRejected,
                ports.rangeReader(version),
                ports.newFiles(table, version));
    }

    private TableCommand.Replace command(TopicTable now, FileMerge merged, boolean isRejected) throws IOException {
        Deletes deletes = now.head().isUpsert() && !isRejected ? merged.deletesSince(ports.deletes(now)) : null;
        return TableCommand.Replace.forMerge(now, merged.inputs(), merged.output(), isRejected, deletes);
    }

    /** Converts delete files that an earlier version wrote; does nothing if there are none. */
    Future<TopicTable> splitDeletes(TopicTable table) {
        return DeleteFiles.needsSplit(table.rows())
                ? OptimisticCommit.commit(
                        pool,
                        shards,
                        table,
                        now -> TableCommand.Replace.forMerge(
                                now,
                                List.of(),
                                List.of(),
                                false,
                                ports.deletes(now).split()))
                : Future.succeededFuture(table);
    }
}
