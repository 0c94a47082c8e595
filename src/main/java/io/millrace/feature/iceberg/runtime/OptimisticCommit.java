package io.millrace.feature.iceberg.runtime;

import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.io.IOException;

/** Commits a change that depends on the table's files, and prepares it again if another commit came first. Stateless. */
final class OptimisticCommit {
    private static final int ATTEMPTS = 5;

    private OptimisticCommit() {}

    /** Prepares the command for one version of the table. May block. */
    @FunctionalInterface
    interface Change {
        TableCommand<Outcome<TopicTable>> prepare(TopicTable table) throws IOException;
    }

    static Future<TopicTable> commit(BlockingPool pool, TableShards shards, TopicTable table, Change change) {
        return commit(pool, shards, table, change, ATTEMPTS);
    }

    private static Future<TopicTable> commit(
            BlockingPool pool, TableShards shards, TopicTable table, Change change, int attempts) {
        String name = table.head().name();
        return pool.run(() -> change.prepare(table))
                .compose(command -> shards.submit(name, command))
                .map(TableUpdater::valueOrThrow)
                .compose(answer -> answer instanceof Outcome.Done<TopicTable> done
                        ? Future.succeededFuture(done.value())
                        : shards.submit(name, new TableCommand.FindTable(table.topic()))
                                .map(TableUpdater::valueOrThrow)
                                .compose(now -> now.isPresent() && isNewer(now.get(), table) && attempts > 1
                                        ? commit(pool, shards, now.get(), change, attempts - 1)
                                        : Future.succeededFuture(TableUpdater.valueOrThrow(answer))));
    }

    /** A table that was dropped and created again is not a newer version: the files were written for the old one. */
    private static boolean isNewer(TopicTable now, TopicTable before) {
        return now.rows().uuid().equals(before.rows().uuid())
                && now.rows().lastSequence() > before.rows().lastSequence();
    }
}
