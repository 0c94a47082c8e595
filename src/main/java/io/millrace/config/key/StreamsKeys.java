package io.millrace.config.key;

import static io.millrace.config.key.ConfigKey.broker;
import static io.millrace.config.key.ConfigType.INT;
import static io.millrace.config.key.ConfigType.LIST;
import static io.millrace.config.key.ValueRule.atLeast;

import java.util.List;

/** Definitions of the keys about streams groups: what they have without settings of their own, and what they may set. */
final class StreamsKeys {
    private StreamsKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                number("max.size", "2147483647", 1, "Most members of one streams group."),
                number("session.timeout.ms", "45000", 1, "How long a member of a streams group may be silent."),
                lowest("session.timeout.ms", "45000", 1),
                highest("session.timeout.ms", "60000", 1),
                number(
                        "heartbeat.interval.ms",
                        "5000",
                        1,
                        "How often members of streams groups are told to heartbeat. Who waits for something is told to come sooner."),
                lowest("heartbeat.interval.ms", "5000", 1),
                highest("heartbeat.interval.ms", "15000", 1),
                number("assignment.interval.ms", "1000", 0, "Least time between two assignments of a streams group.")
                        .dynamic(),
                lowest("assignment.interval.ms", "0", 0),
                highest("assignment.interval.ms", "15000", 0),
                number(
                        "initial.rebalance.delay.ms",
                        "3000",
                        0,
                        "Longest time that a new streams group waits for more members."),
                number(
                        "initial.rebalance.quiet.ms",
                        "300",
                        0,
                        "A new streams group waits no longer once nobody has joined for so long. As long as the delay, it waits as"
                                + " Kafka does."),
                number(
                        "rejoin.delay.ms",
                        "5000",
                        0,
                        "How long a streams group waits for the next restarting instance before it assigns the stateful tasks of"
                                + " that instance to others. 0 turns the wait off."),
                number(
                        "num.standby.replicas",
                        "0",
                        0,
                        "Copies of the state of each task of a Streams application, on other instances of it."),
                number("max.standby.replicas", "2", 0, "Highest streams.num.standby.replicas that a group may have."),
                broker(
                                "group.streams.rack.aware.assignment.tags",
                                LIST,
                                "",
                                ValueRule.distinctNames(),
                                "Client tags over whose values copies of states are spread.")
                        .unset());
    }

    private static ConfigKey lowest(String rest, String defaultValue, long least) {
        return number(
                "min." + rest, defaultValue, least, "Lowest streams." + rest + " that a group may have of its own.");
    }

    private static ConfigKey highest(String rest, String defaultValue, long least) {
        return number(
                "max." + rest, defaultValue, least, "Highest streams." + rest + " that a group may have of its own.");
    }

    private static ConfigKey number(String rest, String defaultValue, long least, String documentation) {
        return broker("group.streams." + rest, INT, defaultValue, atLeast(least), documentation);
    }
}
