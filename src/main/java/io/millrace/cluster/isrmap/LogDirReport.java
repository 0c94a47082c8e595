package io.millrace.cluster.isrmap;

import java.util.Optional;
import java.util.OptionalDouble;

/**
 * One log directory of a broker. Immutable.
 *
 * @param totalBytes the capacity of its file system; not positive if unknown
 * @param usableBytes the free space of its file system
 * @param cordoned whether it accepts no new replicas
 * @param offlineReason why it is not usable; empty while it is online
 * @param replicas the number of replicas in it
 * @param hoursLeft the forecast time until it is full; empty if it is not filling up
 * @param lowSpace present while producers are throttled or rejected for lack of space
 */
public record LogDirReport(
        String path,
        long totalBytes,
        long usableBytes,
        boolean cordoned,
        Optional<String> offlineReason,
        int replicas,
        OptionalDouble hoursLeft,
        Optional<LowSpace> lowSpace) {

    /** Creates the report of an online directory that is not filling up. */
    public LogDirReport(String path, long totalBytes, long usableBytes, boolean cordoned, int replicas) {
        this(
                path,
                totalBytes,
                usableBytes,
                cordoned,
                Optional.empty(),
                replicas,
                OptionalDouble.empty(),
                Optional.empty());
    }

    /** The effect of low disk space on producers, and what the operator can do. */
    public record LowSpace(boolean rejectsWrites, String advice) {}
}
