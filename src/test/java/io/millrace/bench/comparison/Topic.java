package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** The topic of one row in one cluster. Thread-safe. */
final class Topic implements AutoCloseable {
    private static final Duration CREATION_TIMEOUT = Duration.ofMinutes(3);

    private final String bootstrap;
    private final String name;
    private final int partitions;
    private final Admin admin;

    Topic(String bootstrap, String name, int partitions) {
        this.bootstrap = bootstrap;
        this.name = name;
        this.partitions = partitions;
        this.admin = Clients.admin(bootstrap);
    }

    /** Returns when every partition has a full ISR and its leader serves requests. */
    void create(int replicationFactor) throws InterruptedException, ExecutionException {
        NewTopic topic = new NewTopic(name, partitions, (short) replicationFactor)
                .configs(Map.of("min.insync.replicas", Integer.toString(replicationFactor / 2 + 1)));
        admin.createTopics(List.of(topic)).all().get();
        Await.until(
                "all replicas of " + name + " are in sync",
                CREATION_TIMEOUT,
                () -> describe().stream().allMatch(partition -> partition.isr().size() == replicationFactor)
                        && endOffsets().length == partitions);
    }

    void delete() throws InterruptedException, ExecutionException {
        admin.deleteTopics(List.of(name)).all().get();
    }

    String bootstrap() {
        return bootstrap;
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
                        () -> admin.listOffsets(latest).all().get(),
                        all -> all.size() == partitions)
                .forEach((partition, result) -> offsets[partition.partition()] = result.offset());
        return offsets;
    }

    private List<TopicPartitionInfo> describe() throws InterruptedException, ExecutionException {
        return admin.describeTopics(List.of(name)).allTopicNames().get().values().stream()
                .flatMap(description -> description.partitions().stream())
                .toList();
    }

    @Override
    public void close() {
        admin.close();
    }
}
