package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.BOOLEAN;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.any;
import static io.millrace.common.config.key.ValueRule.atLeast;
import static io.millrace.common.config.key.ValueRule.between;

import java.util.List;
import java.util.stream.Stream;

/** Defines the share group configs: broker-wide defaults, and the bounds for group overrides. */
final class ShareKeys {
    private static final int HOUR_MS = 3_600_000;

    private ShareKeys() {}

    static List<ConfigKey> all() {
        return Stream.of(groups(), deadLetters(), coordinator())
                .flatMap(List::stream)
                .toList();
    }

    private static List<ConfigKey> deadLetters() {
        return List.of(
                broker(
                                "errors.deadletterqueue.topic.name.prefix",
                                STRING,
                                "dlq.",
                                any(),
                                "The required name prefix for DLQ topics, which prevents a group from writing to arbitrary"
                                        + " topics. If empty, any name is allowed.")
                        .dynamic(),
                broker(
                                "errors.deadletterqueue.auto.create.topics.enable",
                                BOOLEAN,
                                "false",
                                any(),
                                "Whether a DLQ topic is created automatically when the first record is written to it.")
                        .dynamic());
    }

    private static List<ConfigKey> coordinator() {
        return List.of(
                number("max.size", "200", between(1, 1000), "The maximum number of members in a share group."),
                number(
                        "max.share.sessions",
                        "2000",
                        atLeast(1),
                        "The maximum number of share sessions on this broker. Each share consumer that fetches from"
                                + " the broker uses one."),
                state("threads", "1", atLeast(1), "The number of share coordinator threads."),
                state(
                        "snapshot.update.records.per.snapshot",
                        "500",
                        between(0, 500),
                        "The number of incremental update records that are written between two full snapshots of a"
                                + " share partition's state."),
                state(
                        "write.timeout.ms",
                        "5000",
                        atLeast(1),
                        "The maximum time that a write of share group state waits to be fsynced on the in-sync replicas."),
                state(
                        "load.buffer.size",
                        "5242880",
                        atLeast(1),
                        "The number of bytes that the share coordinator reads at a time when it loads share group state."),
                state(
                        "state.topic.num.partitions",
                        "50",
                        atLeast(1),
                        "The number of partitions with which __share_group_state is created. Do not change it afterward."),
                state(
                        "state.topic.replication.factor",
                        "3",
                        atLeast(1),
                        "The replication factor with which __share_group_state is created. A standalone broker uses 1."),
                state(
                        "state.topic.min.isr",
                        "2",
                        atLeast(1),
                        "The minimum ISR size for writes to __share_group_state. It is capped at the topic's"
                                + " replication factor."),
                state(
                        "state.topic.segment.bytes",
                        "104857600",
                        atLeast(1 << 20),
                        "The segment size of __share_group_state."));
    }

    private static ConfigKey state(String rest, String defaultValue, ValueRule rule, String documentation) {
        return broker("share.coordinator." + rest, INT, defaultValue, rule, documentation);
    }

    private static List<ConfigKey> groups() {
        return List.of(
                number(
                        "session.timeout.ms",
                        "45000",
                        atLeast(1),
                        "The time without a heartbeat after which a member is removed from a share group."),
                minKey("session.timeout.ms", "45000", atLeast(1)),
                maxKey("session.timeout.ms", "60000", atLeast(1)),
                number(
                        "heartbeat.interval.ms",
                        "5000",
                        atLeast(1),
                        "The heartbeat interval for members of share groups."),
                minKey("heartbeat.interval.ms", "5000", atLeast(1)),
                maxKey("heartbeat.interval.ms", "15000", atLeast(1)),
                number(
                                "assignment.interval.ms",
                                "1000",
                                atLeast(0),
                                "The minimum time between assignment updates for a share group.")
                        .dynamic(),
                minKey("assignment.interval.ms", "0", atLeast(0)),
                maxKey("assignment.interval.ms", "15000", atLeast(0)),
                number(
                        "record.lock.duration.ms",
                        "30000",
                        between(1000, HOUR_MS),
                        "The time for which a delivered record is locked to the share consumer that acquired it."),
                minKey("record.lock.duration.ms", "15000", between(1000, 30_000)),
                maxKey("record.lock.duration.ms", "60000", between(30_000, HOUR_MS)),
                number(
                        "delivery.count.limit",
                        "5",
                        between(2, 10),
                        "The maximum number of times that a record is delivered to a share group before it is treated"
                                + " as rejected."),
                minKey("delivery.count.limit", "2", between(2, 5)),
                maxKey("delivery.count.limit", "10", between(5, 25)),
                number(
                        "partition.max.record.locks",
                        "2000",
                        between(100, 10_000),
                        "The maximum number of records per partition that the consumers of a share group can have"
                                + " acquired at the same time."),
                minKey("partition.max.record.locks", "100", between(100, 2000)),
                maxKey("partition.max.record.locks", "4000", between(2000, 10_000)));
    }

    private static ConfigKey minKey(String rest, String defaultValue, ValueRule rule) {
        return number("min." + rest, defaultValue, rule, "The minimum value of the group config share." + rest + ".");
    }

    private static ConfigKey maxKey(String rest, String defaultValue, ValueRule rule) {
        return number("max." + rest, defaultValue, rule, "The maximum value of the group config share." + rest + ".");
    }

    private static ConfigKey number(String rest, String defaultValue, ValueRule rule, String documentation) {
        return broker("group.share." + rest, INT, defaultValue, rule, documentation);
    }
}
