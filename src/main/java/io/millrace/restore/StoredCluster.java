package io.millrace.restore;

import io.millrace.cluster.journal.MetadataCopy;
import io.millrace.common.Clock;
import io.millrace.config.RemoteStoreConfig;
import io.millrace.restore.Restore.ReplicaPlan;
import io.millrace.storage.directory.NewDirectories;
import io.millrace.storage.directory.NewSegment;
import io.millrace.store.LogBackup.Piece;
import io.millrace.store.ObjectNames;
import io.millrace.store.ObjectSums;
import io.millrace.store.s3.ObjectStore;
import io.millrace.tiering.Tiering;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A cluster as the object store has it, from which its nodes are made again. Confined to one thread, which waits for the store. */
public final class StoredCluster implements AutoCloseable {
    /** Pieces that are put into one segment. */
    private static final long SEGMENT_BYTES = 256 << 20;

    private final Vertx vertx = Vertx.vertx();
    private final ObjectStore store;
    private final RemoteStoreConfig config;

    /** Makes the way to the store; nothing is asked of it yet. */
    public StoredCluster(RemoteStoreConfig config, Map<String, String> environment, Clock clock) throws IOException {
        this.config = config;
        try {
            this.store = Tiering.reader(vertx, config, environment, clock);
        } catch (IOException unusable) {
            vertx.close().await();
            throw unusable;
        }
    }

    /** Where the objects are, for people. */
    public String address() {
        return store.address().toString();
    }

    /**
     * Finds out what one of its nodes gets; nothing is changed.
     *
     * @param clusterId empty where the store has one cluster only
     * @throws IOException with a sentence for a person
     */
    public Restore plan(String clusterId, int nodeId) throws IOException {
        String id = clusterId.isEmpty() ? onlyOne() : clusterId;
        return new RestorePlanner(bucket(id)).plan(nodeId);
    }

    private Bucket bucket(String clusterId) {
        return new Bucket(store, new ObjectNames(config.prefix(), clusterId));
    }

    private String onlyOne() throws IOException {
        List<String> clusters = Bucket.clusters(store, config.prefix());
        if (clusters.isEmpty()) {
            throw new IOException("There is nothing of any cluster in " + address()
                    + (config.prefix().isEmpty() ? "" : " under " + config.prefix())
                    + ". Check remote.store.bucket and remote.store.prefix.");
        }
        if (clusters.size() > 1) {
            List<String> told = new ArrayList<>();
            for (String id : clusters) {
                told.add(id + " (" + new RestorePlanner(bucket(id)).summary() + ")");
            }
            throw new IOException("There are several clusters in " + address() + ": say with --cluster-id which of "
                    + String.join(", ", told)
                    + " it is. One without metadata may be a folder that remote.store.prefix has to name.");
        }
        return clusters.get(0);
    }

    /** Fills the directories of a node; the journal comes last, without which nothing there counts. */
    public void carryOut(Restore restore, List<Path> logDirs) throws IOException {
        String clusterId = restore.state().image().clusterId();
        NewDirectories directories = new NewDirectories(logDirs);
        directories.requireEmpty();
        directories.begin();
        for (ReplicaPlan log : restore.logs()) {
            Path directory = directories.add(log.partition(), log.topicId());
            write(bucket(clusterId), log, directory, CorrectedLog.of(log, restore));
        }
        MetadataCopy.begin(logDirs.get(0), restore.state());
        directories.finish(clusterId, restore.nodeId());
    }

    private static void write(Bucket bucket, ReplicaPlan log, Path directory, Optional<CorrectedLog> corrected)
            throws IOException {
        List<Piece> pieces = log.pieces().pieces();
        int next = 0;
        while (next < pieces.size()) {
            try (NewSegment segment = new NewSegment(directory, pieces.get(next).baseOffset())) {
                while (next < pieces.size() && segment.sizeBytes() < SEGMENT_BYTES) {
                    byte[] batches = read(bucket, log.folder(), pieces.get(next++));
                    segment.add(batches);
                    if (corrected.isPresent()) {
                        corrected.get().read(batches);
                    }
                }
                if (next == pieces.size() && corrected.isPresent()) {
                    Optional<byte[]> correction = corrected.get().correction();
                    if (correction.isPresent()) {
                        segment.add(correction.get());
                    }
                }
            }
        }
    }

    private static byte[] read(Bucket bucket, String folder, Piece piece) throws IOException {
        String key = folder + ObjectNames.piece(piece);
        byte[] bytes = bucket.read(key);
        if (bytes.length != piece.sizeBytes() || !ObjectSums.holds(piece.crc(), bytes, bytes.length)) {
            throw new IOException("Object " + key
                    + " is not what was written: it was changed or damaged. Put it back as it"
                    + " was, or delete the objects under " + folder + " to have that partition come back empty.");
        }
        return bytes;
    }

    @Override
    public void close() {
        store.close().await();
        vertx.close().await();
    }
}
