package io.millrace.config;

import java.util.OptionalInt;

/**
 * Settings of consumer groups, typed. Immutable.
 *
 * @param offsetMetadataMaxBytes of the text that may come with a committed offset
 * @param commitTimeoutMs how long an append to the internal topic may wait for the in-sync replicas
 * @param loadBufferBytes how much of a log is replayed in one go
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
     * How an internal topic is made when it is first needed. Immutable.
     *
     * @param minInSyncReplicas as for other topics when there is none
     */
    public record InternalTopic(
            int partitions, int replicationFactor, int segmentBytes, OptionalInt minInSyncReplicas) {}

    /** Groups of the consumer protocol (KIP-848). Immutable. */
    public record ConsumerProtocol(int maxSize, String migrationPolicy) {}

    /** When a person is told about a group. Immutable. */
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
                        values.integer("group.consumer.max.size"), values.word("group.consumer.migration.policy")),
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
