package io.millrace.common.config;

import java.util.Locale;

/**
 * Typed configs of the balancer. Immutable.
 *
 * @param mode {@code off}, {@code must} or {@code on}
 * @param diskLowPercent always below {@code diskHighPercent}
 */
public record BalanceConfig(
        String mode,
        long intervalMs,
        long bytesPerSecond,
        long deadBrokerDelayMs,
        long imbalanceDelayMs,
        long cooldownMs,
        int diskHighPercent,
        int diskLowPercent) {

    static BalanceConfig of(ConfigValues values) {
        int diskHighPercent = values.integer("balance.disk.high.percent");
        return new BalanceConfig(
                values.enumValue("balance").toLowerCase(Locale.ROOT),
                values.number("balance.interval.ms"),
                values.number("balance.bytes.per.second"),
                values.number("balance.dead.broker.delay.ms"),
                values.number("balance.imbalance.delay.ms"),
                values.number("balance.cooldown.ms"),
                diskHighPercent,
                Math.min(values.integer("balance.disk.low.percent"), diskHighPercent - 1));
    }
}
