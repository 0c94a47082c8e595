package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ConfigType.PASSWORD;
import static io.millrace.common.config.key.ValueRule.any;
import static io.millrace.common.config.key.ValueRule.atLeast;

import java.util.List;

/** Defines the delegation token configs. */
final class DelegationKeys {
    private DelegationKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker(
                                "delegation.token.secret.key",
                                PASSWORD,
                                "",
                                any(),
                                "The secret key from which the HMACs of delegation tokens are derived. It must be the same on"
                                        + " all brokers. If not set, delegation tokens are disabled.")
                        .withoutDefault()
                        .asSensitive(),
                broker(
                        "delegation.token.max.lifetime.ms",
                        LONG,
                        "604800000",
                        atLeast(1),
                        "The maximum lifetime of a delegation token, after which it can no longer be renewed."),
                broker(
                        "delegation.token.expiry.time.ms",
                        LONG,
                        "86400000",
                        atLeast(1),
                        "The time after which a delegation token expires unless it is renewed."),
                broker(
                        "delegation.token.expiry.check.interval.ms",
                        LONG,
                        "3600000",
                        atLeast(1),
                        "The interval at which expired delegation tokens are removed."));
    }
}
