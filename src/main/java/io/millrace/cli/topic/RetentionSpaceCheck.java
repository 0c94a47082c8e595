package io.millrace.cli.topic;

import io.millrace.cli.client.Topics;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.service.RetentionCapacity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.Node;

/** Compares a topic's size limit with the disks of its brokers, using only the Kafka protocol. Stateless. */
final class RetentionSpaceCheck {
    private static final int TIMEOUT_MS = 5_000;
    private static final List<String> KEYS = List.of(
            "cleanup.policy", "segment.bytes", "retention.bytes", "remote.storage.enable", "local.retention.bytes");

    private RetentionSpaceCheck() {}

    /** @param overrides the topic's new configs, which the broker that describes it may not have yet */
    static Optional<String> warning(Topics topics, String name, Map<String, String> overrides)
            throws InterruptedException, ExecutionException {
        Config described = topics.config(name);
        TopicConfig config = TopicConfig.defaults();
        for (String key : KEYS) {
            Optional<String> value = Optional.ofNullable(overrides.get(key))
                    .or(() -> DependentTopics.value(described, key)
                            .filter(any -> !described.get(key).isDefault()));
            config = value.isPresent() ? config.with(key, value.get()) : config;
        }
        if (!RetentionCapacity.isLimited(config)) {
            return Optional.empty();
        }
        Map<Integer, Long> replicas = topics.describe(List.of(name)).values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .filter(broker -> !broker.isEmpty())
                .collect(Collectors.groupingBy(Node::id, TreeMap::new, Collectors.counting()));
        Map<Integer, Map<String, LogDirDescription>> directories = topics.admin()
                .describeLogDirs(replicas.keySet(), new DescribeLogDirsOptions().timeoutMs(TIMEOUT_MS))
                .allDescriptions()
                .get();
        TopicConfig limits = config;
        return replicas.entrySet().stream()
                .flatMap(broker -> RetentionCapacity.warning(
                        name,
                        limits,
                        broker.getKey(),
                        broker.getValue(),
                        availableBytes(
                                name,
                                directories
                                        .getOrDefault(broker.getKey(), Map.of())
                                        .values()))
                        .stream())
                .findFirst();
    }

    /** Directories that report the same numbers share a file system. */
    private static long availableBytes(String topic, Collection<LogDirDescription> directories) {
        return directories.stream()
                        .map(directory -> Map.entry(
                                directory.totalBytes(), directory.usableBytes().orElse(0)))
                        .distinct()
                        .mapToLong(Map.Entry::getValue)
                        .sum()
                + directories.stream()
                        .flatMap(directory -> directory.replicaInfos().entrySet().stream())
                        .filter(replica -> replica.getKey().topic().equals(topic))
                        .mapToLong(replica -> replica.getValue().size())
                        .sum();
    }
}
