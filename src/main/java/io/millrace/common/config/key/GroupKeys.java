package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.atLeast;
import static io.millrace.common.config.key.ValueRule.between;
import static io.millrace.common.config.key.ValueRule.oneOfInAnyCase;

import java.util.List;

/** Defines the configs for consumer groups and committed offsets. */
final class GroupKeys {
    private GroupKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker(
                        "group.coordinator.threads",
                        INT,
                        "2",
                        between(1, 256),
                        "The number of group coordinator threads. The default suits a machine with few CPUs."),
                broker(
                        "group.min.session.timeout.ms",
                        INT,
                        "6000",
                        atLeast(0),
                        "The minimum session timeout that a group member can request."),
                broker(
                        "group.max.session.timeout.ms",
                        INT,
                        "1800000",
                        atLeast(1),
                        "The maximum session timeout that a group member can request."),
                broker(
                        "group.initial.rebalance.delay.ms",
                        INT,
                        "3000",
                        atLeast(0),
                        "The time that the coordinator waits for more members to join an empty group before the first"
                                + " rebalance."),
                broker("group.max.size", INT, "2147483647", atLeast(1), "The maximum number of members in a group."),
                broker(
                        "group.consumer.session.timeout.ms",
                        INT,
                        "45000",
                        atLeast(1),
                        "The time without a heartbeat after which a member is removed from a group that uses the"
                                + " consumer protocol."),
                broker(
                        "group.consumer.heartbeat.interval.ms",
                        INT,
                        "5000",
                        atLeast(1),
                        "The heartbeat interval for members of groups that use the consumer protocol."),
                broker(
                        "group.consumer.min.session.timeout.ms",
                        INT,
                        "45000",
                        atLeast(1),
                        "The minimum value of the group config consumer.session.timeout.ms."),
                broker(
                        "group.consumer.max.session.timeout.ms",
                        INT,
                        "60000",
                        atLeast(1),
                        "The maximum value of the group config consumer.session.timeout.ms."),
                broker(
                        "group.consumer.min.heartbeat.interval.ms",
                        INT,
                        "5000",
                        atLeast(1),
                        "The minimum value of the group config consumer.heartbeat.interval.ms."),
                broker(
                        "group.consumer.max.heartbeat.interval.ms",
                        INT,
                        "15000",
                        atLeast(1),
                        "The maximum value of the group config consumer.heartbeat.interval.ms."),
                broker(
                                "group.consumer.assignment.interval.ms",
                                INT,
                                "0",
                                atLeast(0),
                                "The minimum time between assignment updates for a group that uses the consumer protocol."
                                        + " Membership changes during this time are applied in the next update."
                                        + " With 0, a new member does not wait for another heartbeat to get its partitions.")
                        .dynamic(),
                broker(
                        "group.consumer.min.assignment.interval.ms",
                        INT,
                        "0",
                        atLeast(0),
                        "The minimum value of the group config consumer.assignment.interval.ms."),
                broker(
                        "group.consumer.max.assignment.interval.ms",
                        INT,
                        "15000",
                        atLeast(0),
                        "The maximum value of the group config consumer.assignment.interval.ms."),
                broker(
                        "group.consumer.max.size",
                        INT,
                        "2147483647",
                        atLeast(1),
                        "The maximum number of members in a group that uses the consumer protocol."),
                broker(
                        "group.consumer.migration.policy",
                        STRING,
                        "bidirectional",
                        oneOfInAnyCase("bidirectional", "upgrade", "downgrade", "disabled"),
                        "The directions in which a group with active members can migrate between the classic protocol"
                                + " and the consumer protocol."),
                broker(
                        "group.alert.check.interval.ms",
                        INT,
                        "5000",
                        atLeast(100),
                        "The interval at which consumer lag is checked for alerts and events."),
                broker(
                        "group.alert.lag.records",
                        LONG,
                        "10000",
                        atLeast(0),
                        "The consumer lag of a group, in records, above which an alert is raised."),
                broker(
                        "group.alert.ownerless.ms",
                        LONG,
                        "60000",
                        atLeast(0),
                        "The time that a partition can remain unassigned in a group before an alert is raised."),
                broker(
                        "group.alert.stalled.ms",
                        LONG,
                        "90000",
                        atLeast(0),
                        "The time that a partition can have a consumer and lag, but no progress, before it is stalled."
                                + " Lag trends are measured over two thirds of this time."),
                broker(
                        "group.alert.retention.ms",
                        LONG,
                        "3600000",
                        atLeast(0),
                        "An alert is raised if retention is expected to delete a group's unconsumed records within"
                                + " this time."),
                broker(
                        "group.alert.rebalances.per.hour",
                        INT,
                        "1",
                        atLeast(0),
                        "The maximum number of rebalances per hour that failed or slow members can cause in a group"
                                + " before an alert is raised. Members that join or leave normally are not counted."),
                broker(
                        "group.alert.clear.ms",
                        LONG,
                        "30000",
                        atLeast(0),
                        "The time that a condition must remain resolved before its group alert is cleared."),
                broker(
                        "offset.metadata.max.bytes",
                        INT,
                        "4096",
                        atLeast(0),
                        "The maximum length, in characters, of the metadata in an offset commit."),
                broker(
                        "offsets.retention.minutes",
                        INT,
                        "10080",
                        atLeast(1),
                        "The retention time for the committed offsets of an empty group, and for those of topics that"
                                + " a group no longer subscribes to. If it is not set, the retention time of the topic is added."),
                broker(
                        "offsets.retention.check.interval.ms",
                        LONG,
                        "600000",
                        atLeast(1),
                        "The interval at which the coordinator checks for expired offsets."),
                broker(
                        "offsets.commit.timeout.ms",
                        INT,
                        "5000",
                        atLeast(1),
                        "The maximum time that an offset commit waits to be fsynced on the in-sync replicas."),
                broker(
                        "offsets.load.buffer.size",
                        INT,
                        "5242880",
                        atLeast(1),
                        "The number of bytes that the group coordinator reads at a time when it loads groups and offsets."),
                broker(
                        "offsets.topic.num.partitions",
                        INT,
                        "50",
                        atLeast(1),
                        "The number of partitions with which __consumer_offsets is created. Do not change it afterward."),
                broker(
                        "offsets.topic.replication.factor",
                        INT,
                        "3",
                        atLeast(1),
                        "The replication factor with which __consumer_offsets is created. A standalone broker uses 1."),
                broker(
                        "offsets.topic.segment.bytes",
                        INT,
                        "104857600",
                        atLeast(1 << 20),
                        "The segment size of __consumer_offsets. Small segments speed up compaction and loading."));
    }
}
