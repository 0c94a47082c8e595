package io.millrace.partition.housekeeping;

import io.millrace.common.ByteRateLimiter;
import io.millrace.common.Clock;
import io.millrace.common.config.HousekeepingConfig;
import io.millrace.common.file.LastCompletion;
import io.millrace.common.text.Amounts;
import io.millrace.log.LogScrub;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scrubs logs for disk corruption at up to {@code log.scrub.bytes.per.second}: pre-existing records soon after startup,
 * then all records every {@code log.scrub.interval.ms}. Findings are recorded in each log, where the partition picks
 * them up.
 *
 * <p>Owned by the context that runs the steps, which are sequential. Only the reads run on a worker.
 */
final class LogScrubber {
    /** Has the time of the last complete scan, because a broker that restarts often may never complete one. */
    static final String COMPLETION_FILE = "millrace-corruption-scan";

    static final long STEP_INTERVAL_MS = 100;

    private static final Logger log = LoggerFactory.getLogger(LogScrubber.class);

    private final Clock clock;
    private final LogManager logs;
    private final BlockingPool files;
    private final LastCompletion last;
    private final long stepBytes;
    private final long intervalNanos;

    /** The logs that remain to be scrubbed in this round. */
    private final Deque<PartitionLog> remaining = new ArrayDeque<>();

    private @Nullable LogScrub current;
    private boolean firstRound = true;
    private long nextRoundNanos;
    private long roundBytes;
    private int skippedLogs;

    LogScrubber(HousekeepingConfig config, Clock clock, LogManager logs, BlockingPool files, LastCompletion last) {
        this.clock = clock;
        this.logs = logs;
        this.files = files;
        this.last = last;
        this.stepBytes = ByteRateLimiter.bytesIn(STEP_INTERVAL_MS, config.scrubBytesPerSecond());
        this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(config.scrubIntervalMs());
        this.nextRoundNanos = clock.nowNanos();
    }

    /** Runs the next step, if a round is in progress or due. */
    Future<Void> step() {
        if (current == null && remaining.isEmpty()) {
            if (clock.nowNanos() - nextRoundNanos < 0) {
                return Future.succeededFuture();
            }
            nextRoundNanos = clock.nowNanos() + intervalNanos;
            remaining.addAll(List.copyOf(logs.logs()));
        }
        boolean all = !firstRound;
        return files.run(() -> {
            read(all);
            return null;
        });
    }

    private void read(boolean all) {
        long bytes = 0;
        while (bytes < stepBytes && (current != null || !remaining.isEmpty())) {
            if (current == null) {
                current = remaining.removeFirst().corruption().scrub(all);
            }
            long read = read(current, stepBytes - bytes);
            bytes += read;
            current = read == 0 ? null : current;
        }
        roundBytes += bytes;
        if (current == null && remaining.isEmpty()) {
            endRound();
        }
    }

    private void endRound() {
        if (skippedLogs > 0) {
            log.warn(
                    "The corruption scan is incomplete, because it could not read {}. Check the disks in log.dirs",
                    Amounts.count(skippedLogs, "log"));
        } else {
            last.onCompleted(clock.nowMs());
            if (roundBytes > 0) {
                log.info("The corruption scan has completed after reading {} bytes", roundBytes);
            }
        }
        firstRound = false;
        roundBytes = 0;
        skippedLogs = 0;
    }

    private long read(LogScrub scrub, long maxBytes) {
        try {
            long read = scrub.step(maxBytes);
            if (read == 0) {
                scrub.mismatched()
                        .forEach(file -> log.warn(
                                "{} does not match its indexes, so it may have been replaced with another segment. Its records are still served. Check them with 'millrace dump-log'. If they are right, stop the broker and delete the segment's .timeindex file, which rebuilds the indexes",
                                file));
            }
            return read;
        } catch (IOException unreadable) {
            log.warn("The corruption scan is skipping a log that cannot be read: {}", unreadable.toString());
            skippedLogs++;
            return 0;
        }
    }
}
