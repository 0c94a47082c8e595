package io.millrace.monitoring.prometheus;

import io.millrace.common.Clock;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The share of time in which a set of threads used no CPU, between two scrapes. Thread-safe. */
final class ThreadIdleRatio {
    private static final long MIN_WINDOW_NANOS = 1_000_000_000;

    private final Clock clock;
    private final Set<Long> threadIds = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable Reading> latest = new AtomicReference<>();

    private record Reading(long timeNanos, long cpuNanos, double idle) {}

    ThreadIdleRatio(Clock clock) {
        this.clock = clock;
    }

    void addCurrentThread() {
        threadIds.add(Thread.currentThread().threadId());
    }

    /** Returns a value from 0 to 1, or empty if the JVM cannot measure it. The first one covers the JVM's uptime. */
    OptionalDouble read() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        if (threadIds.isEmpty() || !threads.isThreadCpuTimeSupported()) {
            return OptionalDouble.empty();
        }
        long nowNanos = clock.nowNanos();
        Reading previous = latest.get();
        if (previous == null) {
            previous =
                    new Reading(nowNanos - ManagementFactory.getRuntimeMXBean().getUptime() * 1_000_000, 0, 1);
        } else if (nowNanos - previous.timeNanos() < MIN_WINDOW_NANOS) {
            return OptionalDouble.of(previous.idle());
        }
        long cpuNanos = threadIds.stream().mapToLong(threads::getThreadCpuTime).sum();
        double busy = (double) (cpuNanos - previous.cpuNanos()) / threadIds.size() / (nowNanos - previous.timeNanos());
        double idle = Math.max(0, Math.min(1, 1 - busy));
        latest.set(new Reading(nowNanos, cpuNanos, idle));
        return OptionalDouble.of(idle);
    }
}
