package io.millrace.cluster.health;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a broker has observed. It is both the request and the response of a health check. Immutable.
 *
 * @param metadataVersion the latest committed version that the broker knows
 * @param demotedLeader the broker that is demoted as a leader in that version, or {@link #NO_BROKER}
 * @param disk its slowest log directory; empty while it does not measure its disks
 * @param silentMs how long each broker that has missed a check has been silent
 */
public record HealthReport(
        int nodeId, long metadataVersion, int demotedLeader, Optional<Disk> disk, Map<Integer, Long> silentMs) {
    public static final int NO_BROKER = -1;
    public static final PeerRequest<HealthReport, HealthReport> EXCHANGE =
            new PeerRequest<>("health-report", 1, new Codec(), new Codec());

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

    private static final class Codec implements PeerCodec<HealthReport> {
        @Override
        public void write(DataOutput out, HealthReport report) throws IOException {
            out.writeInt(report.nodeId());
            out.writeLong(report.metadataVersion());
            out.writeInt(report.demotedLeader());
            out.writeBoolean(report.disk().isPresent());
            if (report.disk().isPresent()) {
                Disk disk = report.disk().get();
                out.writeUTF(disk.directory());
                out.writeLong(disk.fsyncMs());
                out.writeLong(disk.slowForMs());
            }
            out.writeInt(report.silentMs().size());
            for (Map.Entry<Integer, Long> silent : report.silentMs().entrySet()) {
                out.writeInt(silent.getKey());
                out.writeLong(silent.getValue());
            }
        }

        @Override
        public HealthReport read(DataInput in) throws IOException {
            int nodeId = in.readInt();
            long metadataVersion = in.readLong();
            int demotedLeader = in.readInt();
            Optional<Disk> disk = in.readBoolean()
                    ? Optional.of(new Disk(in.readUTF(), in.readLong(), in.readLong()))
                    : Optional.empty();
            Map<Integer, Long> silentMs = new HashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                silentMs.put(in.readInt(), in.readLong());
            }
            return new HealthReport(nodeId, metadataVersion, demotedLeader, disk, silentMs);
        }
    }
}
