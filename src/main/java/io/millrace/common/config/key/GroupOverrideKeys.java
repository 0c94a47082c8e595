package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.group;
import static io.millrace.common.config.key.ConfigType.BOOLEAN;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LIST;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.any;
import static io.millrace.common.config.key.ValueRule.atLeast;
import static io.millrace.common.config.key.ValueRule.oneOf;

import java.util.List;
import java.util.stream.Stream;

/** Defines the configs that a group can override: all of Kafka's, for every group type. */
final class GroupOverrideKeys {
    private static final String INTERNAL = "An internal Kafka config that has no effect.";

    private GroupOverrideKeys() {}

    static List<ConfigKey> all() {
        return Stream.of(consumer(), share(), deadLetters(), streams(), internal())
                .flatMap(List::stream)
                .toList();
    }

    private static List<ConfigKey> consumer() {
        return List.of(
                withBrokerDefault(
                        "consumer.session.timeout.ms",
                        "45000",
                        1,
                        "The time without a heartbeat after which a member is removed from the group, with the"
                                + " consumer protocol."),
                withBrokerDefault(
                        "consumer.heartbeat.interval.ms",
                        "5000",
                        1,
                        "The heartbeat interval for members of the group, with the consumer protocol."),
                withBrokerDefault(
                        "consumer.assignment.interval.ms",
                        "0",
                        0,
                        "The minimum time between assignment updates for the group, with the consumer protocol."));
    }

    private static List<ConfigKey> share() {
        return List.of(
                withBrokerDefault(
                        "share.session.timeout.ms",
                        "45000",
                        1,
                        "The time without a heartbeat after which a member is removed from the share group."),
                withBrokerDefault(
                        "share.heartbeat.interval.ms",
                        "5000",
                        1,
                        "The heartbeat interval for members of the share group."),
                withBrokerDefault(
                        "share.assignment.interval.ms",
                        "1000",
                        0,
                        "The minimum time between assignment updates for the share group."),
                withBrokerDefault(
                        "share.record.lock.duration.ms",
                        "30000",
                        1000,
                        "The time for which a delivered record is locked to the consumer that acquired it."),
                withBrokerDefault(
                        "share.delivery.count.limit",
                        "5",
                        2,
                        "The maximum number of times that a record is delivered before it is treated as rejected."),
                withBrokerDefault(
                        "share.partition.max.record.locks",
                        "2000",
                        100,
                        "The maximum number of records per partition that the group's consumers can have acquired at"
                                + " the same time."),
                group(
                        "share.auto.offset.reset",
                        STRING,
                        "latest",
                        ValueRule.offsetReset(),
                        "The start offset of a new share group: earliest, latest, or by_duration with an ISO 8601"
                                + " duration, such as by_duration:PT1H for one hour ago."),
                group(
                        "share.isolation.level",
                        STRING,
                        "read_uncommitted",
                        oneOf("read_committed", "read_uncommitted"),
                        "Whether the share group receives records of open and aborted transactions (read_uncommitted)"
                                + " or not (read_committed)."),
                group(
                        "share.ordering",
                        STRING,
                        "none",
                        oneOf("none", "key"),
                        "With key, a record is delivered only when every earlier record with the same key in its"
                                + " partition has been accepted or archived. Records without a key are not ordered."),
                group(
                        "share.renew.acknowledge.enable",
                        BOOLEAN,
                        "true",
                        any(),
                        "Whether consumers can extend the acquisition lock of a record with a renew acknowledgement."),
                group(
                        "share.retry.backoff.ms",
                        INT,
                        "0",
                        atLeast(0),
                        "The backoff before a released record is redelivered."),
                group(
                        "share.retry.backoff.multiplier",
                        INT,
                        "2",
                        atLeast(1),
                        "The factor by which the backoff grows with each further delivery attempt."),
                group(
                        "share.retry.backoff.max.ms",
                        INT,
                        "60000",
                        atLeast(0),
                        "The maximum backoff before a released record is redelivered."));
    }

    private static List<ConfigKey> deadLetters() {
        return List.of(
                group(
                        "errors.deadletterqueue.topic.name",
                        STRING,
                        "",
                        ValueRule.notInternalTopic(),
                        "The dead-letter queue (DLQ) topic for the group's failed records. The topic must have"
                                + " errors.deadletterqueue.group.enable=true. If empty, the group has no DLQ."),
                group(
                        "errors.deadletterqueue.copy.record.enable",
                        BOOLEAN,
                        "true",
                        any(),
                        "Whether a DLQ record contains the key, value and headers of the original record. If false,"
                                + " it contains only the location of the original."),
                group(
                        "share.deadletter.max.per.minute",
                        INT,
                        "1000",
                        atLeast(1),
                        "The maximum number of records that a share group can send to the DLQ per minute on each"
                                + " broker. Above this rate, the broker assumes that a downstream dependency is down: further"
                                + " records back off for share.retry.backoff.max.ms and get another delivery attempt."));
    }

    private static List<ConfigKey> streams() {
        return List.of(
                withBrokerDefault(
                        "streams.session.timeout.ms",
                        "45000",
                        1,
                        "The time without a heartbeat after which a member is removed from the streams group."),
                withBrokerDefault(
                        "streams.heartbeat.interval.ms",
                        "5000",
                        1,
                        "The heartbeat interval for members of the streams group."),
                withBrokerDefault(
                        "streams.assignment.interval.ms",
                        "1000",
                        0,
                        "The minimum time between assignment updates for the streams group."),
                withBrokerDefault(
                        "streams.num.standby.replicas",
                        "0",
                        0,
                        "The number of standby replicas of each task's state on other instances of the application."),
                withBrokerDefault(
                        "streams.initial.rebalance.delay.ms",
                        "3000",
                        0,
                        "The maximum time that a new streams group waits for more members before its first assignment."),
                withBrokerDefault(
                        "streams.initial.rebalance.quiet.ms",
                        "300",
                        0,
                        "The initial rebalance delay ends early when no member has joined for this time."),
                group(
                                "streams.rack.aware.assignment.tags",
                                LIST,
                                "",
                                ValueRule.distinctNames(),
                                "The client tags used for rack-aware placement of standby replicas.")
                        .fallsBackTo("group.streams.rack.aware.assignment.tags"),
                group(
                                "streams.assignor.name",
                                STRING,
                                "sticky",
                                oneOf("sticky"),
                                "The task assignor of the streams group.")
                        .fallsBackTo("group.streams.assignors"));
    }

    /** Kafka accepts these too, but lists them only if they are set. */
    private static List<ConfigKey> internal() {
        return List.of(
                group("consumer.assignor.offload.enable", BOOLEAN, "true", any(), INTERNAL)
                        .asHidden(),
                group("share.assignor.offload.enable", BOOLEAN, "true", any(), INTERNAL)
                        .asHidden(),
                group("streams.assignor.offload.enable", BOOLEAN, "true", any(), INTERNAL)
                        .asHidden(),
                group("streams.num.warmup.replicas", INT, "2", atLeast(0), INTERNAL)
                        .asHidden(),
                group(
                                "streams.acceptable.recovery.lag",
                                LONG,
                                "10000",
                                atLeast(0),
                                "The acceptable recovery lag that is sent to the group's members, as in Kafka.")
                        .asHidden(),
                group(
                                "streams.task.offset.interval.ms",
                                INT,
                                "60000",
                                atLeast(15_000),
                                "The interval at which members report the offsets of their tasks' state stores.")
                        .asHidden());
    }

    /** Defines a numeric config whose broker-wide default has the same name with the prefix {@code group.}. */
    private static ConfigKey withBrokerDefault(String name, String defaultValue, long least, String documentation) {
        return group(name, INT, defaultValue, atLeast(least), documentation).fallsBackTo("group." + name);
    }
}
