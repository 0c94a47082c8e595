package io.millrace.common.concurrent;

import io.millrace.common.Clock;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Makes a broker's background work yield to acknowledgments. While clients write, all tasks together get half of each log directory's
 * time and a quarter of the CPUs. These shares are also guaranteed, so no task starves. Thread-safe.
 */
public final class BackgroundBudget implements MetricsSource {
    private static final double DISK_SHARE = 0.5;
    private static final double CPU_SHARE = 0.25;
    /** Shorter steps are charged together, because reading a thread's CPU time is a system call. */
    private static final long MIN_STEP_NANOS = 500_000;

    private final Clock clock;
    private final TimeBudget cpu;
    private final Map<Path, Disk> disks = new ConcurrentHashMap<>();
    private final CountDownLatch lifted = new CountDownLatch(1);
    private final LongAdder totalWorkNanos = new LongAdder();
    private final LongAdder totalCpuNanos = new LongAdder();
    private final LongAdder totalPausedNanos = new LongAdder();

    public BackgroundBudget(Clock clock) {
        this.clock = clock;
        this.cpu = new TimeBudget(CPU_SHARE * Runtime.getRuntime().availableProcessors(), clock.nowNanos());
    }

    /** Returns the budget of a directory of {@code log.dirs}. */
    public Disk disk(Path logDirectory) {
        return disks.computeIfAbsent(logDirectory, _ -> new Disk());
    }

    /** Returns a pacer for a task that uses a file at any depth of a log directory. For other files, only CPU time is limited. */
    public Pacer pacerFor(Path file) {
        for (Path parent = file; parent != null; parent = parent.getParent()) {
            Disk disk = disks.get(parent);
            if (disk != null) {
                return disk.pacer();
            }
        }
        return cpuPacer();
    }

    /** Returns a pacer that limits only CPU time. */
    public Pacer cpuPacer() {
        return new Disk().pacer();
    }

    /** Returns whether a log was flushed recently, so that the budgets apply. */
    public boolean areClientsWriting() {
        return cpu.isShared(clock.nowNanos());
    }

    /** Ends all pauses for good, so that they do not delay a shutdown. */
    public void lift() {
        lifted.countDown();
    }

    /** Returns how long all tasks together have paused so far. */
    public long pausedNanos() {
        return totalPausedNanos.sum();
    }

    @Override
    public void addTo(Exposition out) {
        out.counter("millrace_background_work_seconds_total", "Time that budgeted background tasks have worked")
                .sample(totalWorkNanos.sum() / 1e9);
        out.counter("millrace_background_cpu_seconds_total", "CPU time of budgeted background tasks")
                .sample(totalCpuNanos.sum() / 1e9);
        out.counter(
                        "millrace_background_paused_seconds_total",
                        "Time that background tasks have paused to stay within their budgets")
                .sample(pausedNanos() / 1e9);
    }

    /** The budget of one log directory. */
    public final class Disk {
        private final TimeBudget time = new TimeBudget(DISK_SHARE, clock.nowNanos());
        private volatile boolean lowOnSpace;

        private Disk() {}

        /** Set by the owner of disk space. While it is set, freeing space matters more than latency, and optional files are not kept. */
        public void setLowOnSpace(boolean low) {
            lowOnSpace = low;
        }

        public boolean isLowOnSpace() {
            return lowOnSpace;
        }

        /** Records that a log in this directory was flushed. */
        public void onFlushed(long nowNanos) {
            time.onForeground(nowNanos);
            cpu.onForeground(nowNanos);
        }

        /** Starts to measure a task on the calling thread. It does not pause if the disk is low on space. */
        public Pacer pacer() {
            return lowOnSpace ? Pacer.NONE : new MeasuredPacer(time);
        }
    }

    /** The time that a step did not spend on a CPU counts as disk time. */
    private final class MeasuredPacer implements Pacer {
        private final TimeBudget disk;
        private long startNanos = clock.nowNanos();
        private long startCpuNanos = threadCpuNanos();

        MeasuredPacer(TimeBudget disk) {
            this.disk = disk;
        }

        @Override
        public void pause() {
            long pauseNanos = endStep();
            try {
                if (pauseNanos > 0 && !lifted.await(pauseNanos, TimeUnit.NANOSECONDS)) {
                    totalPausedNanos.add(pauseNanos);
                    startNanos = clock.nowNanos();
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void charge() {
            endStep();
        }

        @Override
        public int stepBytes() {
            return disk.isShared(clock.nowNanos()) ? STEP_BYTES : IDLE_STEP_BYTES;
        }

        private long endStep() {
            long nowNanos = clock.nowNanos();
            long stepNanos = nowNanos - startNanos;
            if (stepNanos < MIN_STEP_NANOS) {
                return 0;
            }
            long nowCpuNanos = threadCpuNanos();
            long cpuNanos = Math.min(stepNanos, nowCpuNanos - startCpuNanos);
            totalWorkNanos.add(stepNanos);
            totalCpuNanos.add(cpuNanos);
            long pauseNanos = Math.max(
                    cpu.charge(cpuNanos, startNanos, nowNanos),
                    disk.charge(stepNanos - cpuNanos, startNanos, nowNanos));
            startNanos = nowNanos;
            startCpuNanos = nowCpuNanos;
            return pauseNanos;
        }

        private static long threadCpuNanos() {
            return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        }
    }
}
