package io.millrace.metadata.controller;

import java.util.List;
import java.util.Map;

/**
 * A command to create a topic. Immutable.
 *
 * @param partitions -1 for the default
 * @param replicationFactor -1 for the default
 * @param assignments the replicas by partition if the client assigned them, in which case both counts must be -1
 * @param configs the topic configs, as set operations
 */
public record CreateTopic(
        String name,
        int partitions,
        int replicationFactor,
        Map<Integer, List<Integer>> assignments,
        List<ConfigOperation> configs) {
    /** Selects the broker's default. */
    public static final int DEFAULT = -1;

    public CreateTopic {
        assignments = Map.copyOf(assignments);
        configs = List.copyOf(configs);
    }

    /** Returns a command that uses all defaults. */
    public static CreateTopic withDefaults(String name) {
        return new CreateTopic(name, DEFAULT, DEFAULT, Map.of(), List.of());
    }
}
