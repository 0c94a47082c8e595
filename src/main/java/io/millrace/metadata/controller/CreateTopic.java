package io.millrace.metadata.controller;

import io.millrace.common.ClientKeys;
import io.millrace.metadata.ViewRegistration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A command to create a topic. Immutable.
 *
 * @param partitions -1 for the default
 * @param replicationFactor -1 for the default
 * @param assignments the replicas by partition if the client assigned them, in which case both counts must be -1
 * @param configs the topic configs, as set operations
 * @param mayRead whether the caller may read a topic, which it must to create a view of it or a schedule topic for it
 * @param mayWrite whether the caller may write to a topic, which it must to create a schedule topic for it
 */
public record CreateTopic(
        String name,
        int partitions,
        int replicationFactor,
        Map<Integer, List<Integer>> assignments,
        List<ConfigOperation> configs,
        Predicate<String> mayRead,
        Predicate<String> mayWrite) {
    /** Selects the broker's default. */
    public static final int DEFAULT = -1;

    public CreateTopic {
        assignments = ClientKeys.copyOf(assignments);
        configs = List.copyOf(configs);
    }

    /** Creates a command that can create neither a view nor a schedule topic. */
    public CreateTopic(
            String name,
            int partitions,
            int replicationFactor,
            Map<Integer, List<Integer>> assignments,
            List<ConfigOperation> configs) {
        this(name, partitions, replicationFactor, assignments, configs, ViewDecisions.NO_TOPIC, ViewDecisions.NO_TOPIC);
    }

    /** Returns this command on behalf of a caller who may read the given topics. */
    public CreateTopic byReaderOf(Predicate<String> topics) {
        return new CreateTopic(name, partitions, replicationFactor, assignments, configs, topics, mayWrite);
    }

    /** Returns this command on behalf of a caller who may write to the given topics. */
    public CreateTopic byWriterOf(Predicate<String> topics) {
        return new CreateTopic(name, partitions, replicationFactor, assignments, configs, mayRead, topics);
    }

    CreateTopic withConfigs(List<ConfigOperation> others) {
        return new CreateTopic(name, partitions, replicationFactor, assignments, others, mayRead, mayWrite);
    }

    /** Returns whether the command creates a view. */
    public boolean isView() {
        return configs.stream()
                .anyMatch(config -> config.key().equals(ViewRegistration.OF)
                        && !config.value().orElse("").isBlank());
    }

    /** Returns a command that uses all defaults. */
    public static CreateTopic withDefaults(String name) {
        return new CreateTopic(name, DEFAULT, DEFAULT, Map.of(), List.of());
    }
}
