package io.millrace.metadata.controller;

import java.util.List;
import java.util.function.Predicate;

/**
 * A command to alter the configs of a topic, a group, a broker or all brokers. Immutable.
 *
 * @param replace whether the operations replace all overrides of Kafka's keys instead of being applied incrementally
 * @param mayRead whether the caller may read a topic, which it must to change what a view of it returns
 */
public record AlterConfig(Target target, List<ConfigOperation> operations, boolean replace, Predicate<String> mayRead) {
    public AlterConfig {
        operations = List.copyOf(operations);
    }

    /** Creates a command that cannot change what a view returns. */
    public AlterConfig(Target target, List<ConfigOperation> operations, boolean replace) {
        this(target, operations, replace, ViewDecisions.NO_TOPIC);
    }

    /** Returns this command on behalf of a caller who may read the given topics. */
    public AlterConfig byReaderOf(Predicate<String> topics) {
        return new AlterConfig(target, operations, replace, topics);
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
