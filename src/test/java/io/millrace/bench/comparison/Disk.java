package io.millrace.bench.comparison;

import io.millrace.testkit.ChildProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The disk that all brokers write to. Immutable.
 *
 * <p>Latency is added by a preloaded library ({@code src/test/c/slow_fsync.c}). Unlike dm-delay, it needs no root privileges or kernel
 * module. Unlike a FUSE file system, it takes no CPU time from the brokers.
 */
record Disk(Path directory, Duration addedLatency) {
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(5);
    private static final int LARGE_WRITE_BYTES = 8 << 20;
    private static final int LARGE_WRITES = 48;
    private static final int SMALL_WRITE_BYTES = 4 << 10;
    private static final int SMALL_WRITES = 201;
    private static final int PACED_WRITE_BYTES = 250_000;
    private static final int PACED_WRITES = 1_000;
    private static final long PACED_INTERVAL_NANOS = 2_500_000;

    /** Returns the command that must precede a broker's own for the latency and the {@link IoProbe} in {@code home} to apply. */
    List<String> commandPrefix(Path home) throws IOException, InterruptedException {
        IoProbe probe = IoProbe.in(home);
        probe.setStalling(false);
        String libraries = compile("io_probe", "-shared").toString();
        if (!addedLatency.isZero()) {
            libraries += ":" + compile("slow_fsync", "-shared", "-DDELAY_NANOS=" + addedLatency.toNanos() + "L");
        }
        return List.of("env", "LD_PRELOAD=" + libraries, "IO_PROBE=" + probe.file());
    }

    /** Compiles a file of {@code src/test/c} once. */
    Path compile(String name, String... flags) throws IOException, InterruptedException {
        Path output = directory.resolve(name);
        if (Files.notExists(output)) {
            Stream<String> command = Stream.of(
                    "cc",
                    "-O2",
                    "-fPIC",
                    "-U_FORTIFY_SOURCE",
                    "-o",
                    output.toString(),
                    "src/test/c/" + name + ".c",
                    "-ldl");
            run(Stream.concat(command, Stream.of(flags)).toArray(String[]::new));
        }
        return output;
    }

    /** Writes back the page cache, so that the records that Kafka left there do not slow down the next round. */
    static void sync() throws IOException, InterruptedException {
        run("sync");
    }

    /** Removes the segments of a topic from the page cache. */
    static void evict(Path home, String topic) throws IOException, InterruptedException {
        run(
                "find",
                home.toString(),
                "-ignore_readdir_race",
                "-path",
                "*/" + topic + "-0/*.log",
                "-exec",
                "dd",
                "if={}",
                "iflag=nocache",
                "count=0",
                ";");
    }

    /** Returns the bytes that this machine has written to all of its disks. */
    static long writtenBytes() throws IOException {
        return kernelCounterBytes(Path.of("/proc/vmstat"), "pgpgout");
    }

    /** Reads a line of a file in {@code /proc} that counts kilobytes. */
    static long kernelCounterBytes(Path file, String name) throws IOException {
        return 1024
                * Files.readAllLines(file).stream()
                        .filter(line -> line.startsWith(name))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                        .sum();
    }

    /** Measures the disk without the added latency, and returns a description for the report. */
    String describe() throws IOException {
        try (FileChannel file = FileChannel.open(
                directory.resolve("probe"),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            double megabytesPerSecond =
                    LARGE_WRITE_BYTES * 1e3 / medianWriteNanos(file, LARGE_WRITE_BYTES, LARGE_WRITES);
            double latencyMs = medianWriteNanos(file, SMALL_WRITE_BYTES, SMALL_WRITES) / 1e6;
            file.truncate(0);
            long[] paced = sortedWriteNanos(file, PACED_WRITE_BYTES, PACED_WRITES, PACED_INTERVAL_NANOS);
            String measured = String.format(
                    Locale.ROOT,
                    "With fsync, the disk appends %,.0f MB/s and overwrites 4 KB in %.2f ms."
                            + " At a steady 100 MB/s, its appends have a p99 of %.1f ms.",
                    megabytesPerSecond,
                    latencyMs,
                    paced[PACED_WRITES * 99 / 100] / 1e6);
            return addedLatency.isZero()
                    ? measured
                    : measured + " An LD_PRELOAD library adds " + addedLatency.toNanos() / 1e6
                            + " ms to each fsync, fdatasync and synchronous write of the brokers.";
        }
    }

    private static long medianWriteNanos(FileChannel file, int bytes, int count) throws IOException {
        return sortedWriteNanos(file, bytes, count, 0)[count / 2];
    }

    private static long[] sortedWriteNanos(FileChannel file, int bytes, int count, long intervalNanos)
            throws IOException {
        byte[] content = new byte[bytes];
        new Random(1).nextBytes(content);
        ByteBuffer buffer = ByteBuffer.allocateDirect(bytes).put(content);
        long[] nanos = new long[count];
        file.position(0);
        long firstNanos = System.nanoTime();
        for (int index = 0; index < count; index++) {
            LockSupport.parkNanos(firstNanos + index * intervalNanos - System.nanoTime());
            long startNanos = System.nanoTime();
            for (buffer.clear(); buffer.hasRemaining(); ) {
                file.write(buffer);
            }
            file.force(false);
            nanos[index] = System.nanoTime() - startNanos;
        }
        Arrays.sort(nanos);
        return nanos;
    }

    static void run(String... command) throws IOException, InterruptedException {
        try (ChildProcess process = ChildProcess.start(command[0], List.of(command))) {
            if (process.awaitExit(COMMAND_TIMEOUT) != 0) {
                throw new IOException(process.story());
            }
        }
    }
}
