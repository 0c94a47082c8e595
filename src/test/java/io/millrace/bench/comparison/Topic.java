package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** The topic of one row in one cluster. Thread-safe. */
class Topic implements AutoCloseable {
    private static final Duration CREATION_TIMEOUT = Duration.ofMinutes(3);

    /** Kafka and older builds do not have this config. */
    private static final String RESTORE_TIME = "deleted.topics.retention.ms";

    private final Cluster cluster;
    private final String name;
    private final int partitions;
    private @Nullable Admin admin;

    Topic(Cluster cluster, String name, int partitions) {
        this.cluster = cluster;
        this.name = name;
        this.partitions = partitions;
    }

    private synchronized Admin admin() {
        if (admin == null) {
            admin = Clients.admin(cluster.bootstrap());
        }
        return admin;
    }

    /** Returns when every partition has a full ISR and its leader serves requests. */
    void create(int replicationFactor, Map<String, String> overrides) throws InterruptedException, ExecutionException {
        Map<String, String> configs = new HashMap<>(cluster.topicConfigs());
        configs.put("min.insync.replicas", Integer.toString(replicationFactor / 2 + 1));
        configs.put("file.delete.delay.ms", "100"); // Otherwise the files are removed during a later round.
        configs.putAll(overrides);
        NewTopic topic = new NewTopic(name, partitions, (short) replicationFactor).configs(configs);
        admin().createTopics(List.of(topic)).all().get();
        Await.until(
                "all replicas of " + name + " are in sync",
                CREATION_TIMEOUT,
                () -> describe().stream().allMatch(partition -> partition.isr().size() == replicationFactor)
                        && endOffsets().length == partitions);
    }

    /** Lets the share group with this topic's name start at the first record. */
    void shareFromEarliest() throws InterruptedException, ExecutionException {
        AlterConfigOp earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        admin().incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), List.of(earliest)))
                .all()
                .get();
    }

    /** Moves the first partition, and waits until that is complete. */
    void reassign(List<Integer> replicas) throws InterruptedException, ExecutionException {
        admin().alterPartitionReassignments(
                        Map.of(new TopicPartition(name, 0), Optional.of(new NewPartitionReassignment(replicas))))
                .all()
                .get();
        Await.slowlyUntil(
                name + " has moved",
                CREATION_TIMEOUT,
                () -> admin().listPartitionReassignments().reassignments().get().isEmpty());
    }

    /** Deletes the topic for good, so that the records of all rounds do not fill the disk. */
    void delete() throws InterruptedException, ExecutionException {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        if (admin().describeConfigs(List.of(broker)).all().get().values().stream()
                .anyMatch(configs -> configs.get(RESTORE_TIME) != null)) {
            AlterConfigOp none = new AlterConfigOp(new ConfigEntry(RESTORE_TIME, "0"), AlterConfigOp.OpType.SET);
            admin().incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(none)))
                    .all()
                    .get();
        }
        admin().deleteTopics(List.of(name)).all().get();
    }

    /** Waits until the brokers have removed the files of this deleted topic, which would disturb the next round. */
    void awaitRemoval() {
        Await.slowlyUntil("the files of " + name + " are removed", CREATION_TIMEOUT, () -> {
            try (var found = Files.find(
                    cluster.home(),
                    3,
                    (path, attributes) -> String.valueOf(path.getFileName()).startsWith(name + "-"))) {
                return found.findAny().isEmpty();
            }
        });
    }

    String bootstrap() {
        return cluster.bootstrap();
    }

    Cluster cluster() {
        return cluster;
    }

    String name() {
        return name;
    }

    /** Returns the address of each partition's current leader, in partition order. */
    List<InetSocketAddress> leaders() {
        return Await.until(
                        "the leaders of " + name + " are known",
                        Await.PATIENCE,
                        this::describe,
                        all -> all.stream().allMatch(partition -> partition.leader() != null))
                .stream()
                .map(partition -> new InetSocketAddress(
                        partition.leader().host(), partition.leader().port()))
                .toList();
    }

    /** Returns the end offset of each partition, in partition order. */
    long[] endOffsets() {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            latest.put(new TopicPartition(name, partition), OffsetSpec.latest());
        }
        long[] offsets = new long[partitions];
        Await.until(
                        "the end offsets of " + name + " are known",
                        Await.PATIENCE,
                        () -> admin().listOffsets(latest).all().get(),
                        all -> all.size() == partitions)
                .forEach((partition, result) -> offsets[partition.partition()] = result.offset());
        return offsets;
    }

    private List<TopicPartitionInfo> describe() throws InterruptedException, ExecutionException {
        return admin().describeTopics(List.of(name)).allTopicNames().get().values().stream()
                .flatMap(description -> description.partitions().stream())
                .toList();
    }

    @Override
    public synchronized void close() {
        if (admin != null) {
            admin.close();
        }
    }
}
