package io.millrace.feature.iceberg.runtime;

import io.millrace.common.Clock;
import io.millrace.feature.iceberg.files.LocalDataFiles;
import io.millrace.feature.iceberg.runtime.ReferencedDataFiles.References;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Instant;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes this broker's data files that no table references any longer, and those left by failed commits. Deletes only
 * after all coordinators have responded. Thread-safe because it has no state of its own.
 */
final class OrphanFileCleaner {
    private static final Logger log = LoggerFactory.getLogger(OrphanFileCleaner.class);

    private static final long INTERVAL_MS = 1_800_000;
    /** The minimum age for deletion. Writing and committing a file takes less time than this. */
    private static final long MIN_AGE_MS = 2 * 3_600_000L;

    private final Vertx vertx;
    private final Clock clock;
    private final ReferencedDataFiles referencedFiles;
    private final LocalDataFiles files;
    private final BlockingPool pool;

    OrphanFileCleaner(
            Vertx vertx, Clock clock, ReferencedDataFiles referencedFiles, LocalDataFiles files, BlockingPool pool) {
        this.vertx = vertx;
        this.clock = clock;
        this.referencedFiles = referencedFiles;
        this.files = files;
        this.pool = pool;
    }

    /** Starts the periodic rounds. Returns a handle that stops them. */
    Runnable start() {
        long timer = vertx.setPeriodic(
                INTERVAL_MS,
                round -> referencedFiles
                        .query()
                        .compose(heard -> pool.run(() -> remove(heard)))
                        .onFailure(failure -> log.warn("Failed to delete unreferenced data files", failure)));
        return () -> vertx.cancelTimer(timer);
    }

    private int remove(References heard) throws IOException {
        if (!heard.isComplete()) {
            return 0;
        }
        Instant before = Instant.ofEpochMilli(clock.nowMs() - MIN_AGE_MS);
        int removed = 0;
        for (String table : files.tables()) {
            removed += files.deleteOrphans(table, heard.names().getOrDefault(table, Set.of()), before);
        }
        if (removed > 0) {
            log.info("Deleted {} data files that are no longer referenced by any table", removed);
        }
        return removed;
    }
}
