package io.millrace.kafka.net.memory;

import com.sun.management.UnixOperatingSystemMXBean;
import io.millrace.common.Clock;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits client connections, across all ports, to what the broker's heap and open-file limit allow. Thread-safe.
 *
 * <p>Half of the open-file limit is for segment files. Connections get the other half less a reserve. They may exceed
 * that by 1/32 of the limit while a quarter of it is unused; if segment files need those descriptors later, idle ones
 * are closed.
 *
 * <p>Neither protocol can lock out the other: HTTP gets at most half of the capacity, and its first connections are
 * always accepted, so that health checks and the console work on a full broker.
 */
public final class ConnectionCapacity {
    private static final Logger log = LoggerFactory.getLogger(ConnectionCapacity.class);

    static final int GUARANTEED_HTTP_CONNECTIONS = 32;

    /** File descriptors for the JVM, the inter-broker sockets and the guaranteed HTTP connections. */
    static final int RESERVED_FILES = 192;

    private static final int HEADERS_DIVISOR = 4;
    private static final int BORROWED_DIVISOR = 32;
    private static final long SAMPLE_INTERVAL_MS = 1_000;
    private static final long LOG_INTERVAL_MS = 10_000;

    private final HeapAccount heap;
    private final long fileLimit;
    private final long maxCount;
    private final LongSupplier openFiles;
    private final Clock clock;
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicInteger httpCount = new AtomicInteger();
    private final AtomicLong httpBytes = new AtomicLong();
    private final AtomicLong headerBytes = new AtomicLong();
    private final AtomicLong rejections = new AtomicLong();
    private final AtomicLong nextLogMs = new AtomicLong(Long.MIN_VALUE);
    private volatile long nextSampleMs = Long.MIN_VALUE;
    private volatile boolean hasSpareFiles;

    /** The kinds of connections, each with the heap of an idle one plus one small request in flight. */
    public enum Kind {
        KAFKA(5 << 10),
        KAFKA_TLS(14 << 10),
        HTTP(8 << 10),
        HTTPS(16 << 10);

        private final int heapBytes;

        Kind(int heapBytes) {
            this.heapBytes = heapBytes;
        }

        public int heapBytes() {
            return heapBytes;
        }

        private boolean isHttp() {
            return this == HTTP || this == HTTPS;
        }
    }

    /**
     * Starts with no connections.
     *
     * @param openFiles counts the descriptors that the process has open
     */
    public ConnectionCapacity(HeapAccount heap, long fileLimit, LongSupplier openFiles, Clock clock) {
        this.openFiles = openFiles;
        this.heap = heap;
        this.fileLimit = fileLimit;
        this.maxCount = Math.max(fileLimit / 2 - RESERVED_FILES, fileLimit / 4);
        this.clock = clock;
    }

    /** The capacity of this process. */
    public static ConnectionCapacity of(HeapBudget heap, Clock clock) {
        HeapAccount account = heap.account(HeapUse.CONNECTIONS);
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        && unix.getMaxFileDescriptorCount() > 0
                ? new ConnectionCapacity(
                        account, unix.getMaxFileDescriptorCount(), unix::getOpenFileDescriptorCount, clock)
                : new ConnectionCapacity(account, Long.MAX_VALUE, () -> 0, clock);
    }

    /** Counts a connection until {@link #release}. Returns false, and logs why, if it must be closed instead. */
    public boolean tryAcquire(Kind kind, String clientAddress) {
        boolean heapAdmits = heap.admits(kind.heapBytes);
        adjustCount(kind, 1);
        if (kind.isHttp() && httpCount.get() <= GUARANTEED_HTTP_CONNECTIONS) {
            return true;
        }
        String reason;
        if (count.get() > maxCount && !mayBorrowFile()) {
            reason = "the broker has " + (count.get() - 1) + " connections, the maximum for its open-file limit of "
                    + fileLimit + ". Increase the limit (ulimit -n, or LimitNOFILE with systemd).";
        } else if (!heapAdmits) {
            reason = heap.reject("accept a connection");
        } else if (kind.isHttp() && (httpCount.get() > maxCount / 2 || httpBytes.get() > heap.limitBytes() / 2)) {
            reason = (httpCount.get() - 1) + " HTTP connections use half of the capacity allowed by "
                    + heap.use().configKey() + " or the open-file limit (ulimit -n). Increase these limits.";
        } else {
            return true;
        }
        adjustCount(kind, -1);
        recordRejection(clientAddress, reason);
        return false;
    }

    private boolean mayBorrowFile() {
        if (count.get() > maxCount + fileLimit / BORROWED_DIVISOR) {
            return false;
        }
        long nowMs = clock.monotonicMs();
        if (nowMs >= nextSampleMs) { // Counting is expensive: it lists a directory in /proc.
            nextSampleMs = nowMs + SAMPLE_INTERVAL_MS;
            hasSpareFiles = openFiles.getAsLong() < fileLimit / 4 * 3;
        }
        return hasSpareFiles;
    }

    public void release(Kind kind) {
        adjustCount(kind, -1);
    }

    private void adjustCount(Kind kind, int connections) {
        count.addAndGet(connections);
        heap.add((long) connections * kind.heapBytes);
        if (kind.isHttp()) {
            httpCount.addAndGet(connections);
            httpBytes.addAndGet((long) connections * kind.heapBytes);
        }
    }

    /** Counts large HTTP headers until {@link #removeHeaders}. Returns false, and logs why, if their connection must be closed instead. */
    boolean addHeaders(long bytes, String clientAddress) {
        if (headerBytes.addAndGet(bytes) > heap.limitBytes() / HEADERS_DIVISOR) {
            headerBytes.addAndGet(-bytes);
            recordRejection(
                    clientAddress,
                    "large HTTP headers use a quarter of " + heap.use().configKey()
                            + ". Send smaller headers, or raise that limit.");
            return false;
        }
        heap.add(bytes);
        return true;
    }

    void removeHeaders(long bytes) {
        headerBytes.addAndGet(-bytes);
        heap.add(-bytes);
    }

    /** Counts a connection that a limit rejected. Logs one line for each interval, because clients retry at once. */
    public void recordRejection(String clientAddress, String reason) {
        long total = rejections.incrementAndGet();
        long nowMs = clock.monotonicMs();
        long dueMs = nextLogMs.get();
        if (nowMs >= dueMs && nextLogMs.compareAndSet(dueMs, nowMs + LOG_INTERVAL_MS)) {
            log.warn("{}: closing the connection: {} ({} rejected since startup)", clientAddress, reason, total);
        }
    }

    /** The connections that were rejected since the broker started. */
    public long rejections() {
        return rejections.get();
    }
}
