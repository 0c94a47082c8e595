package io.millrace.feature.backup.restore;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.ControllerElected;
import io.millrace.metadata.MetadataChange.MoveChanged;
import io.millrace.metadata.MetadataChange.QuorumElectionsEnabled;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.MetadataChange.TopicSoftDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.ControllerTasks;
import io.millrace.metadata.controller.DefaultReplication;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rewrites the metadata of a backup for the brokers that take the original's place. The first of them has all records, and is the only
 * voter and the only in-sync replica. The others are assigned their replicas before they exist, so they catch up as after the loss of a
 * disk, and {@code min.insync.replicas} applies from the first write. Confined to one call.
 */
public final class Placement {
    /** The file of a cluster's backup with the cluster's own metadata. The backup's metadata log is that of a standalone broker. */
    public static final String CLUSTER_METADATA_FILE = "millrace.cluster-metadata";

    private final ClusterState original;
    private final List<Integer> before;
    private final List<Integer> after;
    private final int first;
    private final boolean standalone;
    private final Map<String, String> defaults;
    private int placed;

    private Placement(ClusterState original, List<Integer> brokers, boolean standalone, Map<String, String> defaults) {
        this.original = original;
        this.before = original.image().brokers().keySet().stream().sorted().toList();
        this.after = brokers.stream().sorted().toList();
        this.first = brokers.get(0);
        this.standalone = standalone;
        this.defaults = defaults;
    }

    public static ClusterState onStandaloneBroker(ClusterState original, int nodeId) {
        return new Placement(original, List.of(nodeId), true, Map.of()).rewrite();
    }

    /** Takes the IDs of the new brokers, beginning with the one that gets the backup. */
    public static ClusterState onCluster(ClusterState original, List<Integer> brokers, BrokerConfig config) {
        Map<String, String> defaults = DefaultReplication.atRestore(config, original.image(), brokers.size());
        return new Placement(original, brokers, false, defaults).rewrite();
    }

    /** Returns the ID of the broker that stands for all in a backup: the lowest one that has replicas. */
    public static int firstBroker(ClusterImage image) {
        return image.topicsById().values().stream()
                .flatMap(topic -> topic.replicaBrokers().stream())
                .filter(image.brokers()::containsKey)
                .min(Integer::compare)
                .or(() -> image.brokers().keySet().stream().min(Integer::compare))
                .orElseThrow();
    }

    /** Returns the IDs that this many new brokers presumably have: those of the original, and then the next ones. */
    public static List<Integer> presumedBrokers(ClusterImage image, int count) {
        int highest = image.brokers().keySet().stream().max(Integer::compare).orElseThrow();
        return Stream.of(
                        Stream.of(firstBroker(image)),
                        image.brokers().keySet().stream().sorted(),
                        IntStream.rangeClosed(highest + 1, highest + count).boxed())
                .flatMap(ids -> ids)
                .distinct()
                .limit(count)
                .toList();
    }

    private ClusterState rewrite() {
        List<MetadataChange> changes = new ArrayList<>();
        original.toChanges().forEach(change -> rewrite(change).ifPresent(changes::add));
        if (!defaults.isEmpty()) {
            changes.add(new BrokerConfigChanged(ClusterImage.RECORDED_DEFAULTS, defaults));
        }
        changes.add(new BrokerRegistered(new BrokerRegistration(first, List.of(), Optional.empty()).restored()));
        return ClusterState.empty(first)
                .apply(changes)
                .withVersion(original.image().version());
    }

    private Optional<MetadataChange> rewrite(MetadataChange change) {
        return switch (change) {
            case TopicCreated created -> Optional.of(new TopicCreated(place(created.topic())));
            case TopicSoftDeleted soft
            when original.softDeleted().containsKey(soft.topicId()) ->
                Optional.of(new TopicSoftDeleted(
                        soft.topicId(), soft.softDeleted().map(deleted -> deleted.withTopic(place(deleted.topic())))));
            case TopicDeleted deleted -> Optional.of(new TopicDeleted(deleted.topicId(), List.of(first)));
            case BrokerConfigChanged configs -> rewriteConfigs(configs.nodeId(), new HashMap<>(configs.overrides()));
            case ControllerElected elected
            when !standalone -> Optional.of(new ControllerElected(first, elected.controllerEpoch()));
            case BrokerRegistered _, ControllerElected _ -> Optional.empty();
            case QuorumElectionsEnabled _ when standalone -> Optional.empty();
            case MoveChanged moved when moved.move().end().isEmpty() -> Optional.empty();
            default -> Optional.of(change);
        };
    }

    private Optional<MetadataChange> rewriteConfigs(int nodeId, Map<String, String> configs) {
        if (nodeId == ClusterImage.LOG_DIRECTORIES || nodeId == ClusterImage.RECORDED_DEFAULTS) {
            return Optional.empty();
        }
        configs.remove(ControllerTasks.DRAINING_KEY);
        configs.computeIfPresent(
                DefaultReplication.KEY,
                (key, factor) -> Integer.toString(Math.min(Integer.parseInt(factor.strip()), after.size())));
        if (nodeId < 0) {
            return Optional.of(new BrokerConfigChanged(nodeId, configs));
        }
        return successorOf(nodeId)
                .or(() -> Optional.of(nodeId).filter(after::contains))
                .map(successor -> new BrokerConfigChanged(successor, configs));
    }

    /** Returns the broker that takes all replicas of an original one; empty if they are spread anew. */
    private Optional<Integer> successorOf(int nodeId) {
        if (before.equals(List.of(nodeId))) {
            return Optional.of(first);
        }
        return before.size() == after.size() && before.contains(nodeId)
                ? Optional.of(after.get(before.indexOf(nodeId)))
                : Optional.empty();
    }

    private TopicRegistration place(TopicRegistration topic) {
        return topic.withReplaced(topic.partitions().stream().map(this::place).toList());
    }

    private PartitionRegistration place(PartitionRegistration partition) {
        List<Integer> target = targetOf(partition.targetReplicas());
        // The first broker hands the partition over by a reassignment. With one replica listed as added, the
        // replication
        // factor that caps min.insync.replicas is the final one.
        boolean handedOver = !target.contains(first);
        return new PartitionRegistration(
                partition.partition(),
                first,
                partition.leaderEpoch(),
                partition.partitionEpoch(),
                handedOver ? Stream.concat(target.stream(), Stream.of(first)).toList() : target,
                List.of(first),
                handedOver ? target.subList(0, 1) : List.of(),
                handedOver ? List.of(first) : List.of(),
                new ElectionState(List.of(), partition.uncleanEpoch(), List.of(), List.of()));
    }

    private List<Integer> targetOf(List<Integer> replicas) {
        List<Integer> successors =
                replicas.stream().flatMap(node -> successorOf(node).stream()).toList();
        if (successors.size() == replicas.size()) {
            return successors;
        }
        int start = placed++;
        return IntStream.range(0, Math.min(replicas.size(), after.size()))
                .mapToObj(index -> after.get((start + index) % after.size()))
                .toList();
    }
}
