package io.millrace.monitoring;

import com.sun.management.UnixOperatingSystemMXBean;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** JVM process metrics: memory, GC, threads and CPU time. Thread-safe because it only queries the JVM. */
public final class ProcessMetrics implements MetricsSource {
    private static final Logger log = LoggerFactory.getLogger(ProcessMetrics.class);
    private static final Path LINUX_IO = Path.of("/proc/self/io");

    @Override
    public void addTo(Exposition out) {
        memory(out);
        files(out);
        diskIo(out);
        out.counter("jvm_gc_collection_seconds_count", "Number of garbage collections");
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            out.sample(collector.getCollectionCount(), "gc", collector.getName());
        }
        out.counter("jvm_gc_collection_seconds_sum", "Time spent in garbage collection");
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            out.sample(collector.getCollectionTime() / 1e3, "gc", collector.getName());
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        out.gauge("jvm_threads_current", "Number of threads").sample(threads.getThreadCount());
        RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
        out.gauge("process_start_time_seconds", "Start time of the process, in seconds since the Unix epoch")
                .sample(runtime.getStartTime() / 1e3);
        ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .ifPresent(spent -> out.counter("process_cpu_seconds_total", "CPU time used by the process")
                        .sample(spent.toMillis() / 1e3));
    }

    /** Uses the same names as the Prometheus client libraries. */
    private static void files(Exposition out) {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            out.gauge("process_open_fds", "Number of open file descriptors").sample(unix.getOpenFileDescriptorCount());
            out.gauge("process_max_fds", "Maximum number of open file descriptors")
                    .sample(unix.getMaxFileDescriptorCount());
        }
    }

    private static void diskIo(Exposition out) {
        if (!Files.isReadable(LINUX_IO)) {
            return;
        }
        try {
            for (String line : Files.readAllLines(LINUX_IO)) {
                String[] field = line.split(": ", 2);
                if (field[0].equals("read_bytes") || field[0].equals("write_bytes")) {
                    out.counter("kafka_server_kafkaserver_linux_disk_" + field[0], "Disk I/O of the process, in bytes")
                            .sample(Long.parseLong(field[1].strip()));
                }
            }
        } catch (IOException unreadable) {
            log.debug("Failed to read {}, so the disk I/O metrics are omitted", LINUX_IO, unreadable);
        }
    }

    private static void memory(Exposition out) {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        MemoryUsage heap = memory.getHeapMemoryUsage();
        MemoryUsage other = memory.getNonHeapMemoryUsage();
        out.gauge("jvm_memory_bytes_used", "Memory in use")
                .sample(heap.getUsed(), "area", "heap")
                .sample(other.getUsed(), "area", "nonheap");
        out.gauge("jvm_memory_bytes_max", "Maximum memory, or -1 if unlimited")
                .sample(heap.getMax(), "area", "heap")
                .sample(other.getMax(), "area", "nonheap");
        out.gauge("jvm_buffer_pool_used_bytes", "Memory used by off-heap buffers");
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            out.sample(pool.getMemoryUsed(), "pool", pool.getName());
        }
    }
}
