package io.millrace.tables;

import io.millrace.common.Clock;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.tables.KnownFiles.Known;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Instant;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes data files of this node that no table has any more, or never had: those of a commit that came to nothing. Only what all coordinators together do
 * not know may go. Thread-safe because it has no state of its own.
 */
final class FileSweep {
    private static final Logger log = LoggerFactory.getLogger(FileSweep.class);

    private static final long ROUND_MS = 1_800_000;
    /** A file is written, and then named, in less time. */
    private static final long YOUNG_MS = 2 * 3_600_000L;

    private final Vertx vertx;
    private final Clock clock;
    private final KnownFiles known;
    private final DataFolder files;
    private final BlockingPool pool;

    FileSweep(Vertx vertx, Clock clock, KnownFiles known, DataFolder files, BlockingPool pool) {
        this.vertx = vertx;
        this.clock = clock;
        this.known = known;
        this.files = files;
        this.pool = pool;
    }

    /** Begins the regular rounds; they end when the answer is run. */
    Runnable start() {
        long timer = vertx.setPeriodic(
                ROUND_MS,
                round -> known.ask()
                        .compose(heard -> pool.run(() -> remove(heard)))
                        .onFailure(failure -> log.warn("Failed to delete unreferenced data files", failure)));
        return () -> vertx.cancelTimer(timer);
    }

    private int remove(Known heard) throws IOException {
        if (!heard.isComplete()) {
            return 0;
        }
        Instant before = Instant.ofEpochMilli(clock.nowMs() - YOUNG_MS);
        int removed = 0;
        for (String table : files.tables()) {
            removed += files.sweep(table, heard.names().getOrDefault(table, Set.of()), before);
        }
        if (removed > 0) {
            log.info("Deleted {} data files that are no longer referenced by any table", removed);
        }
        return removed;
    }
}
