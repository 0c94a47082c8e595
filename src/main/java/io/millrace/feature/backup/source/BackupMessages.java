package io.millrace.feature.backup.source;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.PartitionId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;

/** What the broker that coordinates a backup asks of each broker, including itself. All records are immutable. */
final class BackupMessages {
    static final PeerRequest<Step, Boolean> STEP = new PeerRequest<>("backup-step") {};
    static final PeerRequest<String, Part> LIST = new PeerRequest<>("backup-list") {};
    static final PeerRequest<Range, ByteBuffer> READ = new PeerRequest<>("backup-read") {};
    static final PeerRequest<Range, Long> CHECKSUM = new PeerRequest<>("backup-checksum") {};

    /** Announces the instant of the last complete backup. */
    static final PeerRequest<Long, Boolean> COMPLETED = new PeerRequest<>("backup-completed") {};

    private BackupMessages() {}

    /** The first three are those of the {@link Barrier}. */
    enum Phase {
        HOLD,
        PAUSE,
        RESUME,
        KEEP,
        END
    }

    /** @param corrupt the {@linkplain BackupCoordinator#replicaName replicas} to avoid */
    record Step(String id, Phase phase, Set<String> corrupt) {}

    /** @param file an index in the {@link Part#files} of the broker */
    record Range(String id, int file, long position, int length) {}

    /** What one broker contributes. */
    record Part(
            List<Log> logs,
            List<KeptLog> kept,
            List<File> files,
            List<SnapshotListing.Disk> disks,
            boolean hasLogsSetAside) {}

    record Log(PartitionId partition, int leaderEpoch, long startOffset, long endOffset, long firstDirtyOffset) {}

    /** A replica of a deleted topic. */
    record KeptLog(PartitionId partition, String directory, boolean intact, int lastEpoch, long endOffset) {}

    record File(String name, long sizeBytes, String version) {
        String topLevelName() {
            return name.split("/", 2)[0];
        }
    }
}
