package io.millrace.cli.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Sets and removes reassignment throttles as Kafka's reassignment tool does: a rate on the brokers, and the throttled
 * replicas on the topic. Confined to its command.
 */
final class ReassignmentThrottle {
    private static final String LEADER_RATE = "leader.replication.throttled.rate";
    private static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
    private static final String LEADER_REPLICAS = "leader.replication.throttled.replicas";
    private static final String FOLLOWER_REPLICAS = "follower.replication.throttled.replicas";

    /** Kafka's resource name for the cluster-wide broker default. */
    private static final String CLUSTER_DEFAULT = "";

    private final Admin admin;
    private final ConfigResource topic;

    ReassignmentThrottle(Admin admin, String topic) {
        this.admin = admin;
        this.topic = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    /**
     * Throttles the leaders and the new replicas of the moving partitions.
     *
     * @param running the brokers that can be configured now; the others pick up the rate from the cluster-wide default
     *     when they return
     */
    void set(List<TopicPartitionInfo> moving, List<Integer> target, Set<Integer> running, long bytesPerSecond)
            throws InterruptedException, ExecutionException {
        List<String> leaders = new ArrayList<>();
        List<String> followers = new ArrayList<>();
        Set<Integer> nodes = new TreeSet<>(target);
        for (TopicPartitionInfo partition : moving) {
            List<Integer> present = partition.replicas().stream().map(Node::id).toList();
            nodes.addAll(present);
            present.forEach(node -> leaders.add(partition.partition() + ":" + node));
            target.stream()
                    .filter(node -> !present.contains(node))
                    .forEach(node -> followers.add(partition.partition() + ":" + node));
        }
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        changes.put(
                topic,
                List.of(
                        set(LEADER_REPLICAS, String.join(",", leaders)),
                        set(FOLLOWER_REPLICAS, String.join(",", followers))));
        String rate = Long.toString(bytesPerSecond);
        nodes.forEach(node -> changes.put(
                running.contains(node) ? broker(Integer.toString(node)) : broker(CLUSTER_DEFAULT),
                List.of(set(LEADER_RATE, rate), set(FOLLOWER_RATE, rate))));
        admin.incrementalAlterConfigs(changes).all().get();
    }

    /**
     * Removes the throttle from the topic, and from all brokers if no reassignment remains in the cluster.
     *
     * @return whether a throttle was set
     */
    boolean remove() throws InterruptedException, ExecutionException {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        removals(topic, LEADER_REPLICAS, FOLLOWER_REPLICAS, changes);
        if (admin.listPartitionReassignments().reassignments().get().isEmpty()) {
            for (Node node : admin.describeCluster().nodes().get()) {
                removals(broker(Integer.toString(node.id())), LEADER_RATE, FOLLOWER_RATE, changes);
            }
            removals(broker(CLUSTER_DEFAULT), LEADER_RATE, FOLLOWER_RATE, changes);
        }
        if (!changes.isEmpty()) {
            admin.incrementalAlterConfigs(changes).all().get();
        }
        return !changes.isEmpty();
    }

    private void removals(
            ConfigResource resource, String one, String other, Map<ConfigResource, Collection<AlterConfigOp>> changes)
            throws InterruptedException, ExecutionException {
        Config config = Objects.requireNonNull(
                admin.describeConfigs(List.of(resource)).all().get().get(resource));
        List<AlterConfigOp> removals = Stream.of(one, other)
                .filter(key -> isSet(config.get(key)))
                .map(key -> new AlterConfigOp(new ConfigEntry(key, ""), OpType.DELETE))
                .collect(Collectors.toList());
        if (!removals.isEmpty()) {
            changes.put(resource, removals);
        }
    }

    private static boolean isSet(ConfigEntry entry) {
        return entry != null
                && (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                        || entry.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG
                        || entry.source() == ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
    }

    private static ConfigResource broker(String node) {
        return new ConfigResource(ConfigResource.Type.BROKER, node);
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), OpType.SET);
    }
}
