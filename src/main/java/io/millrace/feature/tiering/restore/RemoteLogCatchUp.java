package io.millrace.feature.tiering.restore;

import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.feature.RestoredDirectories;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.TierChanged;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.log.StandaloneClusterStore;
import io.millrace.metadata.store.ClusterStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Points the metadata of a {@code millrace backup} at the newest manifests in the bucket, as a restore does. The original broker has deleted
 * those that the backup knows, and its later uploads would otherwise be deleted as orphans. Stateless.
 */
public final class RemoteLogCatchUp {
    private static final Logger log = LoggerFactory.getLogger(RemoteLogCatchUp.class);

    private RemoteLogCatchUp() {}

    /** Fails as {@link #run} would if the bucket is unreadable or in use, but changes nothing. */
    public static void check(BrokerConfig config, Clock clock) throws IOException {
        if (isNeeded(config)) {
            changes(
                    config,
                    FileMetadataLog.read(config.primaryLogDir(), true).state().image(),
                    clock);
        }
    }

    private static boolean isNeeded(BrokerConfig config) throws IOException {
        return config.remoteStore().isPresent() && RestoredDirectories.areUnused(config);
    }

    /** Does nothing unless a broker with a bucket is the first to use a backup. */
    public static void run(BrokerConfig config, Clock clock) throws IOException {
        if (!isNeeded(config)) {
            return;
        }
        try (ClusterStore store = StandaloneClusterStore.open(config.primaryLogDir(), config.nodeId())) {
            ClusterImage image = store.state().image();
            List<MetadataChange> changes = changes(config, image, clock);
            if (!changes.isEmpty()) {
                store.commit(changes, image.version());
                log.warn(
                        "The bucket has changed since the backup for {}, which continue from what it has now",
                        Amounts.count(changes.size(), "tiered partition"));
            }
        }
    }

    private static List<MetadataChange> changes(BrokerConfig config, ClusterImage image, Clock clock)
            throws IOException {
        Set<PartitionId> tiered = new HashSet<>(image.tiers().keySet());
        BrokerConfig defaults = EffectiveConfigs.ofBroker(config, image);
        image.topicsById().values().stream()
                .filter(topic ->
                        EffectiveConfigs.ofTopic(defaults, topic).tier().enabled())
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> tiered.add(new PartitionId(topic.id(), partition.partition()))));
        List<MetadataChange> changes = new ArrayList<>();
        try (StoredCluster cluster = new StoredCluster(config.remoteStore().orElseThrow(), System.getenv(), clock)) {
            Bucket bucket = cluster.bucket(image.clusterId());
            new RestorePlanner(bucket).requireNoLiveBrokers();
            Map<String, String> newest = bucket.newest(bucket.names().tiers(), ".manifest");
            for (PartitionId id : tiered) {
                String folder = bucket.names().folder(id);
                String manifest = newest.getOrDefault(folder, "");
                Optional<RemoteLogRange> known =
                        Optional.ofNullable(image.tiers().get(id));
                if (manifest.compareTo(known.map(ObjectNames::manifest).orElse("")) > 0) {
                    changes.add(new TierChanged(
                            id.topicId(), id.partition(), Optional.of(StoredTier.of(bucket, folder, manifest, known))));
                }
            }
            return changes;
        } catch (IOException failed) {
            throw new IOException(
                    "The first start from a backup must read the bucket, and be the only broker that uses it: "
                            + FileErrorMessages.describe(failed),
                    failed);
        }
    }
}
