package io.millrace.cluster.health;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import java.util.Map;
import java.util.Optional;

/**
 * What a broker has observed. It is both the request and the response of a health check. Immutable.
 *
 * @param metadataVersion the latest committed version that the broker knows
 * @param demotedLeader the broker that is demoted as a leader in that version, or {@link #NO_BROKER}
 * @param disk its slowest log directory; empty while it does not measure its disks
 * @param silentMs how long each active broker has left checks or fetches unanswered, if it has
 */
public record HealthReport(
        int nodeId, long metadataVersion, int demotedLeader, Optional<Disk> disk, Map<Integer, Long> silentMs) {
    public static final int NO_BROKER = -1;
    public static final PeerRequest<HealthReport, HealthReport> EXCHANGE =
            new PeerRequest<>("health-report", WireFormat.SHORT_STRINGS) {};

    public HealthReport {
        silentMs = Map.copyOf(silentMs);
    }

    /**
     * The state of a log directory.
     *
     * @param fsyncMs the duration of the last fsync, or of a current fsync or write if that is already longer
     * @param slowForMs how long its fsyncs have been slow; 0 if they are not
     */
    public record Disk(String directory, long fsyncMs, long slowForMs) {}

    long silenceOf(int broker) {
        return silentMs.getOrDefault(broker, 0L);
    }

    boolean hasSlowDisk() {
        return disk.isPresent() && disk.get().slowForMs() > 0;
    }
}
