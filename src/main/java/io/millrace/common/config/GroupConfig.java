package io.millrace.common.config;

import java.util.OptionalInt;

/**
 * Typed consumer group configs. Immutable.
 *
 * @param offsetMetadataMaxBytes the maximum size of the metadata of a committed offset
 * @param commitTimeoutMs how long an append to the internal topic may wait for the ISR
 * @param loadBufferBytes the read size when replaying a log
 */
public record GroupConfig(
        int coordinatorInstances,
        int minSessionTimeoutMs,
        int maxSessionTimeoutMs,
        int initialRebalanceDelayMs,
        int maxSize,
        int offsetMetadataMaxBytes,
        long offsetsRetentionMs,
        long offsetsRetentionCheckIntervalMs,
        int commitTimeoutMs,
        int loadBufferBytes,
        InternalTopic offsetsTopic,
        ConsumerProtocol consumerProtocol,
        Alerts alerts) {
    /**
     * The configs with which an internal topic is created on first use. Immutable.
     *
     * @param minInSyncReplicas if empty, the default for other topics applies
     */
    public record InternalTopic(
            int partitions, int replicationFactor, int segmentBytes, OptionalInt minInSyncReplicas) {}

    /** Configs for groups that use the consumer protocol (KIP-848). Immutable. */
    public record ConsumerProtocol(int maxSize, String migrationPolicy) {}

    /** Thresholds for group alerts. Immutable. */
    public record Alerts(
            int checkIntervalMs,
            long lagRecords,
            long ownerlessMs,
            long retentionMs,
            int rebalancesPerHour,
            long clearMs,
            long stalledMs) {}

    static GroupConfig of(ConfigValues values) {
        return new GroupConfig(
                values.integer("group.coordinator.threads"),
                values.integer("group.min.session.timeout.ms"),
                values.integer("group.max.session.timeout.ms"),
                values.integer("group.initial.rebalance.delay.ms"),
                values.integer("group.max.size"),
                values.integer("offset.metadata.max.bytes"),
                values.integer("offsets.retention.minutes") * 60_000L,
                values.number("offsets.retention.check.interval.ms"),
                values.integer("offsets.commit.timeout.ms"),
                values.integer("offsets.load.buffer.size"),
                new InternalTopic(
                        values.integer("offsets.topic.num.partitions"),
                        values.integer("offsets.topic.replication.factor"),
                        values.integer("offsets.topic.segment.bytes"),
                        OptionalInt.empty()),
                new ConsumerProtocol(
                        values.integer("group.consumer.max.size"), values.enumValue("group.consumer.migration.policy")),
                new Alerts(
                        values.integer("group.alert.check.interval.ms"),
                        values.number("group.alert.lag.records"),
                        values.number("group.alert.ownerless.ms"),
                        values.number("group.alert.retention.ms"),
                        values.integer("group.alert.rebalances.per.hour"),
                        values.number("group.alert.clear.ms"),
                        values.number("group.alert.stalled.ms")));
    }
}
