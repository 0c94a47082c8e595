package io.millrace.cluster.health;

import io.millrace.common.file.FileWrites.Write;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures a log directory on demand. Every broker times the same small fsync, so the results are comparable whatever
 * each has to write. A write that does not return counts as an fsync of that duration, because one file can hang while
 * the probe's does not. Owned by one context, which the disk never blocks. At most one fsync is in flight.
 */
public final class DiskProbe {
    private static final Logger log = LoggerFactory.getLogger(DiskProbe.class);
    private static final long UNKNOWN = -1;

    private final String directory;
    private final Supplier<Future<Long>> timedFsync;
    private final Supplier<List<Write>> writes;
    private final long slowFsyncMs;
    private Map<Write, Long> writeAgesMs = Map.of();
    private @Nullable Future<Long> inFlight;
    private long inFlightMs;
    private long fsyncMs = UNKNOWN;
    private long slowForMs;

    /**
     * @param timedFsync starts an fsync, and completes with its duration in milliseconds
     * @param writes supplies the writes in progress in the directory
     */
    public DiskProbe(
            String directory, Supplier<Future<Long>> timedFsync, Supplier<List<Write>> writes, long slowFsyncMs) {
        this.directory = directory;
        this.timedFsync = timedFsync;
        this.writes = writes;
        this.slowFsyncMs = slowFsyncMs;
    }

    /**
     * Advances the time by one tick, and returns the current measurement, if there is one.
     *
     * @param wanted whether to go on measuring even if the disk is fast
     */
    public Optional<HealthReport.Disk> tick(boolean wanted) {
        if (inFlight == null) {
            fsyncMs = UNKNOWN;
        } else {
            sample(inFlight);
        }
        long writeMs = sampleWrites();
        long worstMs = writeMs > 0 && (wanted || slowForMs > 0) ? Math.max(fsyncMs, writeMs) : fsyncMs;
        // One fast fsync does not clear a disk that is mostly slow, but a few do.
        slowForMs = worstMs >= slowFsyncMs
                ? slowForMs + PeerReports.TICK_MS
                : Math.max(0, slowForMs / 2 - PeerReports.TICK_MS);
        if (inFlight == null && (wanted || slowForMs > 0)) {
            inFlightMs = 0;
            inFlight = timedFsync.get();
        }
        return worstMs == UNKNOWN
                ? Optional.empty()
                : Optional.of(new HealthReport.Disk(directory, worstMs, slowForMs));
    }

    /** Returns for how long the oldest write has been seen. */
    private long sampleWrites() {
        Map<Write, Long> ages = new HashMap<>();
        for (Write write : writes.get()) {
            ages.put(write, writeAgesMs.getOrDefault(write, -PeerReports.TICK_MS) + PeerReports.TICK_MS);
        }
        writeAgesMs = ages;
        return ages.values().stream().reduce(0L, Math::max);
    }

    private void sample(Future<Long> fsync) {
        inFlightMs += PeerReports.TICK_MS;
        if (!fsync.isComplete()) {
            fsyncMs = Math.max(fsyncMs, inFlightMs);
            return;
        }
        inFlight = null;
        if (fsync.succeeded()) {
            fsyncMs = Math.min(fsync.result(), inFlightMs);
        } else {
            fsyncMs = UNKNOWN; // The replicas on a failing disk report the error, and leave the ISR themselves.
            log.debug("Failed to measure the fsync time of {}", directory, fsync.cause());
        }
    }
}
