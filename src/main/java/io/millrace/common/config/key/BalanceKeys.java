package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.atLeast;
import static io.millrace.common.config.key.ValueRule.between;
import static io.millrace.common.config.key.ValueRule.oneOfInAnyCase;

import java.util.List;
import java.util.stream.Stream;

/** Defines the balancer's configs. All are dynamic. */
final class BalanceKeys {
    private static final long YEAR_MS = 365 * 86_400_000L;

    private BalanceKeys() {}

    static List<ConfigKey> all() {
        return Stream.of(
                        broker(
                                "balance",
                                STRING,
                                "off",
                                oneOfInAnyCase("off", "must", "on"),
                                "Which moves the balancer makes. must moves replicas off dead brokers, full disks and"
                                        + " cordoned log directories, and out of shared racks. on also evens out"
                                        + " leaders, replicas, load and disk usage. The controller's value applies."),
                        broker(
                                "balance.interval.ms",
                                LONG,
                                "30000",
                                between(1_000, YEAR_MS),
                                "The interval at which the balancer plans its next moves."),
                        broker(
                                "balance.bytes.per.second",
                                LONG,
                                "52428800",
                                atLeast(1),
                                "The maximum rate at which a broker sends data for the balancer's moves, and at which"
                                        + " it receives such data. A partition that is written faster cannot be moved."),
                        broker(
                                "balance.dead.broker.delay.ms",
                                LONG,
                                "900000",
                                between(0, YEAR_MS),
                                "How long a broker must be down before the balancer replaces its replicas."),
                        broker(
                                "balance.imbalance.delay.ms",
                                LONG,
                                "600000",
                                between(0, YEAR_MS),
                                "How long an imbalance must last before the balancer acts on it. Uneven replica counts"
                                        + " do not wait."),
                        broker(
                                "balance.cooldown.ms",
                                LONG,
                                "3600000",
                                between(0, YEAR_MS),
                                "How long the balancer leaves a partition alone after moving it, unless it must move."),
                        broker(
                                "balance.disk.high.percent",
                                INT,
                                "85",
                                between(1, 100),
                                "The disk usage above which the balancer moves replicas off a log directory."),
                        broker(
                                "balance.disk.low.percent",
                                INT,
                                "75",
                                between(0, 99),
                                "The disk usage at which the balancer stops moving replicas off a log directory, and up"
                                        + " to which it moves replicas there. It is capped just below"
                                        + " balance.disk.high.percent."))
                .map(ConfigKey::dynamic)
                .toList();
    }
}
