package io.millrace.metadata.log;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.MetadataLogState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Serializes the complete metadata for a backup outside the cluster, and initializes a metadata log from such a backup.
 * Stateless.
 */
public final class MetadataBackupCodec {
    private static final int CHANGES_PER_FRAME = 1_000;

    private MetadataBackupCodec() {}

    /** Serializes the state as snapshot frames, which {@link #of} reads. */
    public static byte[] toBytes(ClusterState state) throws IOException {
        List<MetadataChange> changes = state.toChanges();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int from = 0; from < changes.size(); from += CHANGES_PER_FRAME) {
            List<MetadataChange> part = changes.subList(from, Math.min(changes.size(), from + CHANGES_PER_FRAME));
            bytes.writeBytes(new MetadataLogFrame.Snapshot(state.image().version(), part)
                    .encode()
                    .array());
        }
        return bytes.toByteArray();
    }

    /**
     * Deserializes a state.
     *
     * @throws IOException if the bytes are corrupt or were written by a newer version
     */
    public static ClusterState of(byte[] bytes) throws IOException {
        return Fields.decode(() -> applyFrames(bytes));
    }

    private static ClusterState applyFrames(byte[] bytes) throws IOException {
        ClusterState state = MetadataLogState.EMPTY.state();
        int position = 0;
        while (position < bytes.length) {
            Optional<MetadataLogFrame.Located> located = MetadataLogFrame.decode(bytes, position);
            if (located.isEmpty() || !(located.get().frame() instanceof MetadataLogFrame.Snapshot part)) {
                throw new IOException("The metadata backup is corrupt at byte " + position + ".");
            }
            state = state.apply(part.changes()).withVersion(part.version());
            position = located.get().nextPosition();
        }
        return state;
    }

    /**
     * Initializes a broker's metadata log with a state. Brokers initialized with the same state have identical logs, so
     * any majority of them can form a quorum.
     *
     * @param directory the first log directory, which must not have a metadata log yet
     */
    public static void initializeLog(Path directory, ClusterState state) throws IOException {
        try (FileMetadataLog metadataLog = FileMetadataLog.open(directory)) {
            metadataLog.installSnapshot(logStateOf(state));
        }
    }

    /** Returns the content of the file that {@link #initializeLog} writes. */
    public static ByteBuffer toLogFile(ClusterState state) throws IOException {
        List<ByteBuffer> parts = MetadataLogSnapshot.encode(logStateOf(state), 0);
        ByteBuffer file = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(file::put);
        return file.flip();
    }

    private static MetadataLogState logStateOf(ClusterState state) {
        EntryId last = new EntryId(0, state.image().version(), 0, 0);
        return new MetadataLogState(last, state.image().brokers().keySet(), state);
    }
}
