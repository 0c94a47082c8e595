package io.millrace.metadata.controller;

import java.util.List;

/**
 * A command to alter the configs of a topic, a group, a broker or all brokers. Immutable.
 *
 * @param replace whether the operations replace all existing overrides instead of being applied incrementally
 */
public record AlterConfig(Target target, List<ConfigOperation> operations, boolean replace) {
    public AlterConfig {
        operations = List.copyOf(operations);
    }

    /** The resource whose configs are altered. */
    public sealed interface Target {}

    /** A topic's config overrides. */
    public record TopicTarget(String topic) implements Target {}

    /** A group's config overrides. */
    public record GroupTarget(String groupId) implements Target {}

    /** A client metrics subscription. */
    public record ClientMetricsTarget(String subscription) implements Target {}

    /**
     * A broker's dynamic configs.
     *
     * @param nodeId {@code ClusterImage.CLUSTER_DEFAULT} for all brokers
     */
    public record BrokerTarget(int nodeId) implements Target {}
}
