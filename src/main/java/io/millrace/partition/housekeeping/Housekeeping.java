package io.millrace.partition.housekeeping;

import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.HousekeepingConfig;
import io.millrace.common.file.LastCompletion;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.log.directory.LogManager;
import io.millrace.log.wal.WriteAheadLog;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BackgroundScheduler;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the broker's periodic log maintenance: checkpoints, delayed file deletion, scrubbing and compaction. Retention
 * and time-based flushes are run by the partition owners.
 *
 * <p>Owned by the context that created it. Each job is rescheduled with a delay after its last run has ended.
 */
public final class Housekeeping implements MetricsSource {
    private static final Logger log = LoggerFactory.getLogger(Housekeeping.class);

    /** How often to check whether enough data was flushed to warrant an early checkpoint. */
    private static final long BACKLOG_CHECK_MS = 1_000;

    private static final long WAL_CHECK_MS = 1_000;

    private static final long REMOVAL_MS = 1_000;
    /** Deletion and WAL maintenance pause, and must not hold up the checkpoints or each other. */
    private static final int FILE_JOBS = 3;

    private final Vertx vertx;
    private final Context control;
    private final HousekeepingConfig config;
    private final LongSupplier cleanerBackoffMs;
    private final LogManager logs;
    private final BlockingPool files;
    private final BlockingPool cleaners;
    private final Compaction compaction;
    private final LastCompletion lastScrub;
    private final LogScrubber logScrubber;

    /** The latest run of each job, finished or not. Confined to {@link #control}, like all fields below. */
    private final Map<String, Future<Void>> runs = new HashMap<>();

    private boolean stopped;

    /**
     * Creates the housekeeping of a broker, without starting it.
     *
     * @param config the broker's startup config
     * @param cleanerBackoffMs supplies the compaction backoff, which can change at runtime and is read before each
     *     backoff
     */
    public Housekeeping(
            Vertx vertx,
            BackgroundScheduler scheduler,
            BrokerConfig config,
            LongSupplier cleanerBackoffMs,
            Clock clock,
            LogManager logs,
            HostedPartitions directory) {
        this.vertx = vertx;
        this.control = vertx.getOrCreateContext();
        this.config = config.housekeeping();
        this.cleanerBackoffMs = cleanerBackoffMs;
        this.logs = logs;
        this.files = scheduler.lane("Housekeeping", FILE_JOBS);
        this.lastScrub = new LastCompletion(config.primaryLogDir().resolve(LogScrubber.COMPLETION_FILE));
        this.logScrubber = new LogScrubber(this.config, clock, logs, files, lastScrub);
        int cleanerThreads = this.config.cleanerThreads();
        this.cleaners = scheduler.lane("The log cleaner", cleanerThreads);
        this.compaction = new Compaction(
                control,
                clock,
                directory,
                cleaners,
                keyMapBytes(
                                this.config.cleanerBufferBytes(),
                                Runtime.getRuntime().maxMemory())
                        / cleanerThreads);
    }

    /** A smaller key map costs more rounds; one that does not fit the heap would stop the broker. */
    static long keyMapBytes(long configuredBytes, long maxHeapBytes) {
        long limitBytes = maxHeapBytes / 8;
        if (configuredBytes > limitBytes) {
            log.info(
                    "Limiting the compaction dedupe buffer to {} bytes (1/8 of the heap) instead of"
                            + " log.cleaner.dedupe.buffer.size={}",
                    limitBytes,
                    configuredBytes);
        }
        return Math.min(configuredBytes, limitBytes);
    }

    public void start() {
        control.runOnContext(ignored -> {
            repeat("checkpoint", config::checkpointIntervalMs, this::checkpoint);
            repeat("file deletion", () -> REMOVAL_MS, this::removeFiles);
            repeat("early checkpoint", () -> BACKLOG_CHECK_MS, this::checkpointLargeBacklog);
            repeat("write-ahead log maintenance", () -> WAL_CHECK_MS, this::maintainWriteAheadLogs);
            repeat("scrub", () -> LogScrubber.STEP_INTERVAL_MS, logScrubber::step);
            repeat("compaction", () -> compaction.mayHaveWork() ? 0 : cleanerBackoffMs.getAsLong(), compaction::round);
        });
    }

    /** Stops scheduling jobs and aborts compaction. Completes when the running jobs have ended. */
    public Future<Void> stop() {
        return Future.future(promise -> control.runOnContext(ignored -> {
            stopped = true;
            compaction.stop();
            Future.join(List.copyOf(runs.values()))
                    .transform(ended -> Future.join(files.drain(), cleaners.drain()))
                    .<Void>mapEmpty()
                    .onComplete(promise);
        }));
    }

    /** Returns the partitions whose last compaction failed. Any thread. */
    public List<CompactionFailure> compactionFailures() {
        return compaction.failures();
    }

    @Override
    public void addTo(Exposition out) {
        out.gauge("millrace_compaction_backlog_bytes", "Size of the sealed segments that await their first compaction")
                .sample(compaction.backlogBytes());
        out.gauge("millrace_compaction_failing_partitions", "Partitions whose last compaction failed")
                .sample(compaction.failures().size());
        out.gauge(
                        "millrace_corruption_scan_completed_timestamp_seconds",
                        "When the corruption scan last read all logs to the end, or 0 if it never has")
                .sample(lastScrub.completedMs() / 1_000);
    }

    private Future<Void> checkpoint() {
        return files.run(() -> {
            logs.checkpointIfStale();
            return null;
        });
    }

    /** A separate job, because a full disk cannot store a checkpoint until files are deleted. */
    private Future<Void> removeFiles() {
        return files.run(() -> {
            logs.deleteExpiredFiles();
            return null;
        });
    }

    private Future<Void> checkpointLargeBacklog() {
        return files.run(() -> {
            logs.checkpointLargeBacklog();
            return null;
        });
    }

    /** Group commits start the work that load causes. This job covers a WAL that is idle, or whose disk is filling up. */
    private Future<Void> maintainWriteAheadLogs() {
        return files.run(() -> {
            logs.writeAheadLogs().forEach(WriteAheadLog::maintain);
            return null;
        });
    }

    private void repeat(String name, LongSupplier delayMs, Supplier<Future<Void>> job) {
        vertx.setTimer(Math.max(1, delayMs.getAsLong()), ignored -> {
            if (!stopped) {
                // Composed, so that a job that throws counts as failed and runs again.
                Future<Void> run = Future.succeededFuture().compose(begin -> job.get());
                runs.put(name, run.onComplete(done -> reschedule(name, delayMs, job, done)));
            }
        });
    }

    private void reschedule(String name, LongSupplier delayMs, Supplier<Future<Void>> job, AsyncResult<Void> done) {
        if (done.failed()) {
            log.warn(
                    "Housekeeping task '{}' failed, retrying in {} ms: {}",
                    name,
                    delayMs.getAsLong(),
                    String.valueOf(done.cause()));
        }
        repeat(name, delayMs, job);
    }
}
