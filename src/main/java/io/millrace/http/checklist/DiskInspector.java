package io.millrace.http.checklist;

import io.millrace.common.Clock;
import io.millrace.common.file.ProbeFile;
import io.millrace.common.text.FileErrorMessages;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Times fsyncs in a log directory, and finds its mount. Concurrent requests share a measurement, so a hung disk holds
 * one thread. Thread-safe because its map is.
 */
final class DiskInspector {
    private static final Path MOUNTS = Path.of("/proc/self/mounts");
    private static final int SAMPLES = 7;
    private static final long SAMPLING_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Shorter than the time that a broker waits for another. */
    private static final long TIMEOUT_SECONDS = 4;

    private final WorkerExecutor workers;
    private final Clock clock;
    private final Map<Path, Future<BrokerFacts.Disk>> measurements = new ConcurrentHashMap<>();

    /** @param workers has a thread for each directory */
    DiskInspector(WorkerExecutor workers, Clock clock) {
        this.workers = workers;
        this.clock = clock;
    }

    Future<BrokerFacts.Disk> inspect(Path directory) {
        return measurements
                .compute(
                        directory,
                        (path, last) -> last == null || last.isComplete()
                                ? workers.executeBlocking(() -> measure(path), false)
                                : last)
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .otherwise(failure -> new BrokerFacts.Disk(
                        directory.toString(),
                        "",
                        0,
                        failure instanceof IOException failed
                                ? FileErrorMessages.describe(failed)
                                : String.valueOf(failure.getMessage())));
    }

    private BrokerFacts.Disk measure(Path directory) throws IOException {
        List<Long> nanos = new ArrayList<>();
        try (ProbeFile probe = new ProbeFile(directory)) {
            probe.fsync(); // The first one also creates the file.
            long startNanos = clock.nowNanos();
            do {
                long beforeNanos = clock.nowNanos();
                probe.fsync();
                nanos.add(clock.nowNanos() - beforeNanos);
            } while (nanos.size() < SAMPLES && clock.nowNanos() - startNanos < SAMPLING_NANOS);
        }
        nanos.sort(null);
        String mounts = Files.isReadable(MOUNTS) ? new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8) : "";
        return new BrokerFacts.Disk(
                directory.toString(),
                mountOf(directory.toRealPath().toString(), mounts),
                TimeUnit.NANOSECONDS.toMicros(nanos.get(nanos.size() / 2)),
                "");
    }

    /** Returns the line with the innermost mount point that contains the path. Of equal ones, the last is in use. */
    static String mountOf(String path, String mounts) {
        String escaped = path.replace("\\", "\\134").replace(" ", "\\040") + "/";
        String found = "";
        int longest = 0;
        for (String line : mounts.lines().toList()) {
            String point = line.split(" ", -1)[1].replaceFirst("/?$", "/");
            if (escaped.startsWith(point) && point.length() >= longest) {
                found = line;
                longest = point.length();
            }
        }
        return found;
    }
}
