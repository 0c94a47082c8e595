package io.millrace.monitoring;

import io.millrace.cluster.isrmap.LogDirReport;
import io.millrace.cluster.isrmap.LogDirReport.LowSpace;
import io.millrace.log.directory.LogManager.LogDirState;
import io.millrace.partition.disk.LowDiskSpaceState;
import io.millrace.partition.logdir.LogDirService.LogDirDescription;

/** Describes this broker's log directories for operators and other brokers. Thread-safe because it reads published state. */
public record LogDirReports(NodeHistory history, LowDiskSpaceState lowSpace) {
    /** Describes the directory that has the given position in {@code log.dirs}. */
    public LogDirReport of(LogDirState directory, int index, int replicas) {
        return new LogDirReport(
                directory.path().toString(),
                directory.totalBytes(),
                directory.usableBytes(),
                directory.cordoned(),
                directory.offlineReason(),
                replicas,
                DiskForecast.hoursLeft(history, index, directory.usableBytes()),
                lowSpace.of(directory.path()).map(low -> new LowSpace(low.rejectsWrites(), low.describe())));
    }

    public LogDirReport of(LogDirDescription directory, int index) {
        LogDirState state = new LogDirState(
                directory.path(),
                directory.totalBytes(),
                directory.usableBytes(),
                directory.offlineReason(),
                directory.cordoned());
        return of(state, index, directory.replicas().size());
    }
}
