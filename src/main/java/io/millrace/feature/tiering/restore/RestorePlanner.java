package io.millrace.feature.tiering.restore;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.feature.tiering.restore.RestorePlan.ReplicaPlan;
import io.millrace.feature.tiering.restore.RestorePlan.Source;
import io.millrace.feature.tiering.s3.ObjectStore.ListedObject;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.TierChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.log.MetadataBackupCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Plans the restore of one broker of a cluster that has lost its disks. Nothing writes to the bucket during a restore,
 * so every broker derives the same metadata and all start with an identical metadata log. Confined to one thread.
 */
final class RestorePlanner {
    /** Running brokers write a heartbeat to the bucket every minute. */
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofMinutes(3);

    /** The number of topic names in a cluster's summary. */
    private static final int NAMED = 3;

    private final Bucket bucket;

    RestorePlanner(Bucket bucket) {
        this.bucket = bucket;
    }

    /**
     * Returns a summary that helps an operator identify the cluster: the time of its last backup and some of its
     * topics.
     */
    String summary() throws IOException {
        Optional<ListedObject> copy = bucket.last(bucket.names().metadata());
        if (copy.isEmpty()) {
            return "no metadata backup";
        }
        List<String> topics =
                MetadataBackupCodec.of(bucket.read(copy.get().key())).image().topicsByName().keySet().stream()
                        .filter(name -> !InternalTopics.contains(name))
                        .sorted()
                        .toList();
        return "backed up at " + copy.get().modified() + ", "
                + (topics.isEmpty()
                        ? "no topics"
                        : "with " + String.join(", ", topics.subList(0, Math.min(NAMED, topics.size())))
                                + (topics.size() > NAMED ? " and " + (topics.size() - NAMED) + " more" : ""));
    }

    RestorePlan plan(int nodeId, StoredBackups backups) throws IOException {
        String clusterId = bucket.names().clusterId();
        ListedObject copy = bucket.last(bucket.names().metadata())
                .orElseThrow(() -> new IOException("The bucket has no metadata backup for cluster " + clusterId
                        + ". The metadata was never backed up (remote.backup.interval.ms)."));
        ClusterState found = MetadataBackupCodec.of(bucket.read(copy.key()));
        if (!found.image().brokers().containsKey(nodeId)) {
            throw new IOException("Cluster " + clusterId + " has no broker " + nodeId + ". Set node.id to one of "
                    + found.image().brokers().keySet().stream().sorted().toList() + ".");
        }
        Map<String, String> lists = bucket.newest(bucket.names().tiers(), ".manifest");
        List<String> missing = new ArrayList<>();
        List<MetadataChange> changes = new ArrayList<>();
        // The first broker that starts with these registrations skips the IDs that were issued since the backup.
        found.image().brokers().values().stream()
                .sorted(Comparator.comparingInt(BrokerRegistration::nodeId))
                .forEach(broker -> changes.add(new BrokerRegistered(broker.restored())));
        List<ReplicaPlan> logs = new ArrayList<>();
        Set<String> scarce = new TreeSet<>();
        int minority = (found.image().brokers().size() - 1) / 2;
        Map<TopicPartition, Long> ends = new HashMap<>();
        List<TopicRegistration> topics = found.image().topicsByName().values().stream()
                .sorted(Comparator.comparing(TopicRegistration::name))
                .toList();
        for (TopicRegistration topic : topics) {
            for (PartitionRegistration partition : topic.partitions()) {
                PartitionId key = new PartitionId(topic.id(), partition.partition());
                TopicPartition name = new TopicPartition(topic.name(), partition.partition());
                Consumer<String> losses = line -> missing.add(name + ", " + line + ".");
                String manifest = lists.getOrDefault(bucket.names().folder(key), "");
                Optional<RemoteLogRange> known = found.image().remoteLogRange(topic.id(), partition.partition());
                Optional<RemoteLogRange> mark = tier(topic, key, manifest, known, losses);
                if (mark.isPresent() || known.isPresent()) {
                    changes.add(new TierChanged(topic.id(), partition.partition(), mark));
                }
                Optional<Backup> backup = backups.newest(key, mark.isPresent() ? _ -> {} : losses);
                if (mark.isEmpty() && backup.isEmpty() && isBackedUp(found.image(), topic)) {
                    losses.accept(
                            "all offsets: no backup exists (a new partition has no backup until remote.backup.interval.ms"
                                    + " has passed)");
                }
                // New leader epochs start above every epoch that appears in the bucket.
                int lastEpoch = Math.max(
                        Math.max(partition.leaderEpoch(), ObjectNames.leaderEpochOf(manifest)),
                        backup.map(Backup::leaderEpoch).orElse(-1));
                changes.add(new PartitionChanged(
                        topic.id(), withFullIsr(partition, lastEpoch).withLossAccepted()));
                ReplicaPlan replica = replica(name, topic.id(), mark, backup);
                long end = mark.map(RemoteLogRange::endOffset)
                        .or(() -> backup.map(Backup::endOffset))
                        .orElse(0L);
                ends.put(name, end);
                found.image()
                        .views()
                        .of(topic.id())
                        .forEach(view -> ends.put(new TopicPartition(view.name(), name.partition()), end));
                if (replica.source() == Source.COPY && partition.replicas().size() <= minority) {
                    scarce.add(topic.name());
                }
                if (partition.replicas().contains(nodeId)) {
                    logs.add(replica);
                }
            }
        }
        return new RestorePlan(found.apply(changes), nodeId, copy.modified(), logs, ends, List.copyOf(scarce), missing);
    }

    /** All replicas start with the same records, so all are in the ISR. */
    private static PartitionRegistration withFullIsr(PartitionRegistration partition, int lastEpoch) {
        return partition.withEpochAfter(lastEpoch).withIsr(partition.replicas());
    }

    void requireNoLiveBrokers() throws IOException {
        String clusterId = bucket.names().clusterId();
        Optional<Duration> youngest = bucket.newestObjectAge(bucket.names().processes());
        if (youngest.isPresent() && youngest.get().compareTo(HEARTBEAT_TIMEOUT) < 0) {
            throw new IOException("A broker of cluster " + clusterId + " used the bucket "
                    + Math.max(0, youngest.get().toSeconds())
                    + " s ago. A running cluster cannot be restored. Stop all of its brokers, and wait three"
                    + " minutes if they were killed. A new broker in a running cluster needs no restore, because it"
                    + " replicates its data from the other brokers.");
        }
    }

    /**
     * Derives a partition's remote log from the newest manifest in the bucket. Reports missing objects that the
     * metadata or the manifest references.
     */
    private Optional<RemoteLogRange> tier(
            TopicRegistration topic,
            PartitionId key,
            String manifest,
            Optional<RemoteLogRange> known,
            Consumer<String> losses)
            throws IOException {
        String folder = bucket.names().folder(key);
        boolean turnedOff = "false".equalsIgnoreCase(topic.overrides().get("remote.storage.enable"));
        known.filter(mark -> !mark.isEmpty()
                        && !turnedOff
                        && ObjectNames.manifest(mark).compareTo(manifest) > 0)
                .ifPresent(mark -> losses.accept("offsets " + mark.startOffset() + " to " + (mark.endOffset() - 1)
                        + ": the bucket does not list their manifest " + folder + ObjectNames.manifest(mark)));
        if (manifest.isEmpty()) {
            return Optional.empty();
        }
        RemoteLogRange mark = StoredTier.of(bucket, folder, manifest, known);
        if (!turnedOff) {
            bucket.missing(folder, mark).forEach(losses);
        }
        return Optional.of(mark);
    }

    /** Mirror topics are not backed up. */
    private static boolean isBackedUp(ClusterImage image, TopicRegistration topic) {
        return (topic.overrides().getOrDefault("cleanup.policy", "").contains("compact")
                        || topic.name().equals(InternalTopics.SHARE_GROUP_STATE))
                && image.mirrors().sourceOf(topic.id()).isEmpty();
    }

    private static ReplicaPlan replica(
            TopicPartition name, TopicId topicId, Optional<RemoteLogRange> mark, Optional<Backup> backup) {
        if (mark.isPresent()) {
            return new ReplicaPlan(
                    name, topicId, mark.get().isEmpty() ? Source.NOWHERE : Source.STORE, Optional.empty());
        }
        Optional<Backup> records = backup.filter(found -> found.sizeBytes() > 0);
        return new ReplicaPlan(name, topicId, records.isPresent() ? Source.COPY : Source.NOWHERE, records);
    }
}
