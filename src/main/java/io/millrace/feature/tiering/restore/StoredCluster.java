package io.millrace.feature.tiering.restore;

import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.config.RemoteStoreConfig;
import io.millrace.coordinator.restore.Correction;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.feature.tiering.restore.RestorePlan.ReplicaPlan;
import io.millrace.feature.tiering.runtime.ClaimFiles;
import io.millrace.feature.tiering.runtime.Tiering;
import io.millrace.feature.tiering.s3.ObjectStore;
import io.millrace.log.directory.RestoreDirectories;
import io.millrace.log.directory.RestoreLayout;
import io.millrace.metadata.log.MetadataBackupCodec;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster's data in remote storage, from which its brokers are restored. Confined to one thread, which blocks on
 * requests.
 */
public final class StoredCluster implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final ObjectStore store;
    private final RemoteStoreConfig config;

    /** The backups on which the last plan is based. */
    private Optional<StoredBackups> backups = Optional.empty();

    /** Creates the S3 client without sending any requests. */
    public StoredCluster(RemoteStoreConfig config, Map<String, String> environment, Clock clock) throws IOException {
        this.config = config;
        try {
            this.store = Tiering.reader(vertx, config, environment, clock);
        } catch (IOException unusable) {
            TimedWait.await("the event loops to stop", vertx.close());
            throw unusable;
        }
    }

    /** Returns the bucket address for display. */
    public String address() {
        return store.address().toString();
    }

    /**
     * Plans the restore of one broker without changing anything.
     *
     * @param clusterId may be empty if the bucket holds only one cluster
     * @throws IOException with a user-facing message
     */
    public RestorePlan plan(String clusterId, int nodeId) throws IOException {
        String id = clusterId.isEmpty() ? onlyOne() : clusterId;
        RestorePlanner planner = new RestorePlanner(bucket(id));
        planner.requireNoLiveBrokers();
        backups = Optional.of(new StoredBackups(bucket(id)));
        return planner.plan(nodeId, backups.get());
    }

    Bucket bucket(String clusterId) {
        return new Bucket(store, new ObjectNames(config.prefix(), clusterId));
    }

    private String onlyOne() throws IOException {
        List<String> clusters = Bucket.clusters(store, config.prefix());
        if (clusters.isEmpty()) {
            throw new IOException("No cluster data found in " + address()
                    + (config.prefix().isEmpty() ? "" : " under " + config.prefix())
                    + ". Check remote.store.bucket and remote.store.prefix.");
        }
        if (clusters.size() > 1) {
            List<String> told = new ArrayList<>();
            for (String id : clusters) {
                told.add(id + " (" + new RestorePlanner(bucket(id)).summary() + ")");
            }
            throw new IOException("Found several clusters in " + address() + ": " + String.join(", ", told)
                    + ". Select one with --cluster-id. An entry with no metadata backup may be a folder that"
                    + " belongs in remote.store.prefix.");
        }
        return clusters.get(0);
    }

    /**
     * Writes the broker's log directories according to the last plan, and verifies the logs. The metadata log is
     * written last; the broker does not start without it.
     *
     * @param provided the corrections that other features provide for their internal topics
     * @param allowDefects whether to keep logs that fail verification
     * @return a line for each such log
     */
    public List<String> restore(
            RestorePlan restorePlan, RestoreLayout layout, List<Correction.ForTopic> provided, boolean allowDefects)
            throws IOException {
        Corrections corrections = new Corrections(restorePlan, provided);
        corrections.requireComplete();
        List<Path> logDirs = layout.logDirs();
        try (RestoreDirectories directories = new RestoreDirectories(logDirs)) {
            directories.requireEmpty();
            layout.requireSpace();
            directories.begin();
            Map<PartitionId, RestoredLog> logs = new HashMap<>();
            for (ReplicaPlan plan : restorePlan.logs()) {
                Path directory = directories.add(layout, plan.directoryName(), plan.topicId());
                plan.backup().ifPresent(backup -> logs.put(key(plan), new RestoredLog(directory, backup)));
            }
            backups.orElseThrow().download(logs);
            List<String> defects = new ArrayList<>();
            for (ReplicaPlan plan : restorePlan.logs()) {
                RestoredLog log = logs.get(key(plan));
                if (log != null) {
                    log.finish(corrections.of(plan))
                            .ifPresent(
                                    defect -> defects.add(plan.partition() + " failed verification: " + defect + "."));
                }
            }
            if (!defects.isEmpty() && !allowDefects) {
                throw new IOException(
                        defects.get(0) + " The restore is incomplete. To keep the logs that failed verification ("
                                + defects.size() + " in total), run it again with --allow-missing.");
            }
            ClaimFiles claim = new ClaimFiles(logDirs.get(0));
            claim.markClone();
            claim.acceptAnyClaim();
            MetadataBackupCodec.initializeLog(logDirs.get(0), restorePlan.state());
            directories.finish(restorePlan.state().image().clusterId(), restorePlan.nodeId());
            return defects;
        }
    }

    private static PartitionId key(ReplicaPlan plan) {
        return new PartitionId(plan.topicId(), plan.partition().partition());
    }

    @Override
    public void close() {
        TimedWait.await("the object store client to close", store.close());
        TimedWait.await("the event loops to stop", vertx.close());
    }
}
