package io.millrace.restore;

import io.millrace.cluster.BrokerRegistration;
import io.millrace.cluster.ClusterState;
import io.millrace.cluster.InternalTopics;
import io.millrace.cluster.MetadataChange;
import io.millrace.cluster.MetadataChange.BrokerRegistered;
import io.millrace.cluster.MetadataChange.PartitionChanged;
import io.millrace.cluster.MetadataChange.ProducerIdsClaimed;
import io.millrace.cluster.MetadataChange.TierChanged;
import io.millrace.cluster.PartitionRegistration;
import io.millrace.cluster.TierKey;
import io.millrace.cluster.TierMark;
import io.millrace.cluster.TopicRegistration;
import io.millrace.cluster.journal.MetadataCopy;
import io.millrace.common.TopicPartition;
import io.millrace.restore.Restore.ReplicaPlan;
import io.millrace.restore.Restore.Source;
import io.millrace.store.LogBackup;
import io.millrace.store.LogBackup.Piece;
import io.millrace.store.ObjectNames;
import io.millrace.store.UnreadableObjectException;
import io.millrace.store.s3.ObjectStore.Listed;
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

/**
 * Decides what a node gets of a cluster whose disks are lost. Every node that asks decides the same about the metadata, since nobody writes to
 * the store meanwhile: so all begin with one history. Confined to one thread.
 */
final class RestorePlanner {
    /** Nodes that run write to the store each minute. */
    private static final Duration SILENT = Duration.ofMinutes(3);

    /** More than a cluster gives to producers between two copies of its metadata: logs know those, and must not take new ones for them. */
    private static final long PRODUCER_IDS = 10_000_000;

    /** Topics by which a cluster is recognized. */
    private static final int NAMED = 3;

    private final Bucket bucket;

    RestorePlanner(Bucket bucket) {
        this.bucket = bucket;
    }

    /** By what a person knows a cluster: when it was last copied, and some of its topics. */
    String summary() throws IOException {
        Optional<Listed> copy = bucket.last(bucket.names().metadata());
        if (copy.isEmpty()) {
            return "without metadata";
        }
        List<String> topics = MetadataCopy.of(bucket.read(copy.get().key())).image().topicsByName().keySet().stream()
                .filter(name -> !InternalTopics.contains(name))
                .sorted()
                .toList();
        return "copied at " + copy.get().modified() + ", "
                + (topics.isEmpty()
                        ? "no topics"
                        : "with " + String.join(", ", topics.subList(0, Math.min(NAMED, topics.size())))
                                + (topics.size() > NAMED ? " and " + (topics.size() - NAMED) + " more" : ""));
    }

    Restore plan(int nodeId) throws IOException {
        String clusterId = bucket.names().clusterId();
        requireSilence(clusterId);
        Listed copy = bucket.last(bucket.names().metadata())
                .orElseThrow(() -> new IOException("The store has no metadata of cluster " + clusterId
                        + ": it was never copied there (remote.backup.interval.ms)."));
        ClusterState found = MetadataCopy.of(bucket.read(copy.key()));
        if (!found.image().brokers().containsKey(nodeId)) {
            throw new IOException("Cluster " + clusterId + " has no node " + nodeId + ", only "
                    + found.image().brokers().keySet().stream().sorted().toList()
                    + ": say with node.id which one this is to be.");
        }
        Map<String, String> lists = bucket.newest(bucket.names().tiers(), ".manifest");
        Map<String, String> backups = bucket.newest(bucket.names().backups(), ".list");
        List<MetadataChange> changes = new ArrayList<>();
        changes.add(new ProducerIdsClaimed(found.nextProducerId() + PRODUCER_IDS));
        found.image().brokers().values().stream()
                .sorted(Comparator.comparing(BrokerRegistration::nodeId))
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
                TierKey key = new TierKey(topic.id(), partition.partition());
                String tier = bucket.names().folder(key);
                String tierList = lists.getOrDefault(tier, "");
                String backup = bucket.names().backups(key);
                String backupList = backups.getOrDefault(backup, "");
                Optional<TierMark> mark = Optional.empty();
                if (!tierList.isEmpty()) {
                    mark = Optional.of(StoredTier.of(
                            bucket, tier, tierList, found.image().tier(topic.id(), partition.partition())));
                    changes.add(new TierChanged(topic.id(), partition.partition(), mark));
                } else if (found.image().tiers().containsKey(key)) { // Its objects were deleted since that copy.
                    changes.add(new TierChanged(topic.id(), partition.partition(), mark));
                }
                changes.add(
                        new PartitionChanged(topic.id(), anew(partition, lastEpoch(partition, tierList, backupList))));
                ReplicaPlan replica = replica(topic, partition, mark, backup, backupList);
                List<Piece> pieces = replica.pieces().pieces();
                ends.put(
                        replica.partition(),
                        mark.map(TierMark::endOffset)
                                .orElse(
                                        pieces.isEmpty()
                                                ? 0L
                                                : pieces.get(pieces.size() - 1).endOffset()));
                if (replica.source() == Source.COPY && partition.replicas().size() <= minority) {
                    scarce.add(topic.name());
                }
                if (partition.replicas().contains(nodeId)) {
                    logs.add(replica);
                }
            }
        }
        return new Restore(found.apply(changes), nodeId, copy.modified(), logs, ends, List.copyOf(scarce));
    }

    /** All replicas begin with the same records, so that each may lead. */
    private static PartitionRegistration anew(PartitionRegistration partition, int lastEpoch) {
        return partition.behindEpoch(lastEpoch).withIsr(partition.replicas());
    }

    private void requireSilence(String clusterId) throws IOException {
        Optional<Duration> youngest = bucket.youngest(bucket.names().processes());
        if (youngest.isPresent() && youngest.get().compareTo(SILENT) < 0) {
            throw new IOException("A node of cluster " + clusterId + " was at work in the store "
                    + Math.max(0, youngest.get().toSeconds())
                    + " s ago. A restore is for a cluster that is gone: stop all its nodes, and wait for three minutes if they were killed."
                    + " A new node of one that runs needs no restore, it copies everything from the others.");
        }
    }

    /** Terms begin above every one that left something in the store. */
    private static int lastEpoch(PartitionRegistration partition, String... lists) {
        int last = partition.leaderEpoch();
        for (String list : lists) {
            last = Math.max(last, ObjectNames.termOf(list));
        }
        return last;
    }

    private ReplicaPlan replica(
            TopicRegistration topic,
            PartitionRegistration partition,
            Optional<TierMark> mark,
            String folder,
            String list)
            throws IOException {
        TopicPartition name = new TopicPartition(topic.name(), partition.partition());
        if (mark.isPresent() || list.isEmpty()) {
            boolean stored = mark.filter(known -> !known.isEmpty()).isPresent();
            return new ReplicaPlan(name, topic.id(), stored ? Source.STORE : Source.NOWHERE, folder, LogBackup.EMPTY);
        }
        try {
            LogBackup pieces = LogBackup.of(bucket.read(folder + list));
            Source source = pieces.pieces().isEmpty() ? Source.NOWHERE : Source.COPY;
            return new ReplicaPlan(name, topic.id(), source, folder, pieces);
        } catch (UnreadableObjectException broken) {
            throw new IOException("Object " + folder + list + " cannot be used: " + broken.getMessage() + ".", broken);
        }
    }
}
