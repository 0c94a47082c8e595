package io.millrace.server.memory;

import io.millrace.common.Clock;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.text.Amounts;
import io.millrace.server.memory.HeapPressure.Level;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples the heap on a dedicated thread, from before the first log is loaded until the broker has stopped. It notifies
 * the {@link HeapBudget} when the heap is full, and exits the process when the JVM is stuck in garbage collection.
 * Thread-safe.
 */
public final class HeapMonitor implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HeapMonitor.class);
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Coordinators load their state after the broker is ready. */
    private static final long LOADING_MS = TimeUnit.MINUTES.toMillis(10);

    private static final long LOG_INTERVAL_MS = TimeUnit.MINUTES.toMillis(1);
    private static final int RESERVE_BYTES = 512 << 10;

    private final HeapBudget budget;
    private final Clock clock;
    private final Consumer<String> exit;
    private final HeapPressure pressure;
    private final HeapRequirement requirement;
    private final HeapReport report;
    private final Thread thread = new Thread(this::run, "millrace-heap-monitor");

    /** Released before the last message is built. */
    @SuppressWarnings("UnusedVariable")
    private volatile byte @Nullable [] reserve = new byte[RESERVE_BYTES];

    private Level logged = Level.NORMAL;
    private long nextLogMs;
    private volatile long recommendedMb;

    /** Built in advance, because other threads can take the reserve before the last message is built. */
    private volatile String preparedReason;

    private volatile boolean closed;

    /**
     * Creates a monitor without starting it.
     *
     * @param exit called with the reason when the process must exit; not expected to return
     */
    public HeapMonitor(HeapBudget budget, Path logDir, Clock clock, Consumer<String> exit) {
        this.budget = budget;
        this.clock = clock;
        this.exit = exit;
        this.pressure = new HeapPressure(new JvmHeapGauge(), clock.monotonicMs());
        this.requirement = new HeapRequirement(logDir, budget);
        this.report = new HeapReport(budget, pressure, clock);
        this.recommendedMb = requirement.recommendedMb();
        this.preparedReason = reason("");
    }

    public void start() {
        thread.setDaemon(true);
        thread.start();
    }

    public HeapReport report() {
        return report;
    }

    /** Exits the process if a heap OutOfMemoryError is among the causes of a failed startup. */
    public void exitIfOutOfHeap(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError
                    && String.valueOf(cause.getMessage()).contains("heap")) {
                giveUp();
            }
        }
    }

    private void run() {
        long startMs = clock.monotonicMs();
        try {
            while (!closed && sample(clock.monotonicMs() - startMs > LOADING_MS)) {
                LockSupport.parkNanos(INTERVAL_NANOS);
            }
        } catch (OutOfMemoryError evenForThis) {
            giveUp();
        }
    }

    private boolean sample(boolean loaded) {
        Level before = pressure.level();
        Level level = pressure.sample(clock.monotonicMs());
        if (level == Level.EXHAUSTED) {
            giveUp();
            return false;
        }
        budget.setHeapLow(level.compareTo(Level.FULL) >= 0);
        if (level.compareTo(before) > 0 && (level.compareTo(logged) > 0 || clock.monotonicMs() >= nextLogMs)) {
            logged = level;
            nextLogMs = clock.monotonicMs() + LOG_INTERVAL_MS;
            log.warn("The broker is {}.", report.describeHeap());
        }
        report.recordRejections();
        requirement.update(loaded);
        long neededMb = requirement.recommendedMb();
        if (neededMb != recommendedMb) {
            recommendedMb = neededMb;
            preparedReason = reason("");
        }
        return true;
    }

    private void giveUp() {
        reserve = null;
        String reason = preparedReason;
        try {
            reason = reason(report.describeLargest());
        } finally {
            exit.accept(reason);
        }
    }

    private String reason(String largestUses) {
        return ("Millrace is exiting because its heap of %s is full%s. No acknowledged record is lost."
                        + " Restart it with at least MILLRACE_HEAP=%sm (java -Xmx%sm).")
                .formatted(Amounts.bytes(budget.maxHeapBytes()), largestUses, recommendedMb, recommendedMb);
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
