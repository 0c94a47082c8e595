package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LIST;
import static io.millrace.common.config.key.ValueRule.atLeast;

import java.util.List;

/** Defines the streams group configs: broker-wide defaults, and the bounds for group overrides. */
final class StreamsKeys {
    private StreamsKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                number("max.size", "2147483647", 1, "The maximum number of members in a streams group."),
                number(
                        "session.timeout.ms",
                        "45000",
                        1,
                        "The time without a heartbeat after which a member is removed from a streams group."),
                minKey("session.timeout.ms", "45000", 1),
                maxKey("session.timeout.ms", "60000", 1),
                number(
                        "heartbeat.interval.ms",
                        "5000",
                        1,
                        "The heartbeat interval for members of streams groups. A member that is waiting for a pending"
                                + " change is given a shorter interval."),
                minKey("heartbeat.interval.ms", "5000", 1),
                maxKey("heartbeat.interval.ms", "15000", 1),
                number(
                                "assignment.interval.ms",
                                "1000",
                                0,
                                "The minimum time between assignment updates for a streams group.")
                        .dynamic(),
                minKey("assignment.interval.ms", "0", 0),
                maxKey("assignment.interval.ms", "15000", 0),
                number(
                        "initial.rebalance.delay.ms",
                        "3000",
                        0,
                        "The maximum time that a new streams group waits for more members before its first assignment."),
                number(
                        "initial.rebalance.quiet.ms",
                        "300",
                        0,
                        "The initial rebalance delay of a streams group ends early when no member has joined for this"
                                + " time. Set it equal to the delay for Kafka's behavior."),
                number(
                        "rejoin.delay.ms",
                        "5000",
                        0,
                        "The time that a streams group waits for a restarting instance to rejoin before it reassigns"
                                + " the instance's stateful tasks. If 0, the group does not wait."),
                number(
                        "num.standby.replicas",
                        "0",
                        0,
                        "The number of standby replicas of each task's state on other instances of a Kafka Streams"
                                + " application."),
                number(
                        "max.standby.replicas",
                        "2",
                        0,
                        "The maximum value of the group config streams.num.standby.replicas."),
                broker(
                                "group.streams.rack.aware.assignment.tags",
                                LIST,
                                "",
                                ValueRule.distinctNames(),
                                "The client tags used for rack-aware placement of standby replicas.")
                        .withoutDefault());
    }

    private static ConfigKey minKey(String rest, String defaultValue, long least) {
        return number(
                "min." + rest, defaultValue, least, "The minimum value of the group config streams." + rest + ".");
    }

    private static ConfigKey maxKey(String rest, String defaultValue, long least) {
        return number(
                "max." + rest, defaultValue, least, "The maximum value of the group config streams." + rest + ".");
    }

    private static ConfigKey number(String rest, String defaultValue, long least, String documentation) {
        return broker("group.streams." + rest, INT, defaultValue, atLeast(least), documentation);
    }
}
