package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ValueRule.atLeast;

import java.util.List;

/** Defines the broker configs for scheduled delivery. */
final class ScheduleKeys {
    private ScheduleKeys() {}

    static List<ConfigKey> all() {
        return List.of(broker(
                        "schedule.repeat.max.bytes.per.second",
                        LONG,
                        "1048576",
                        atLeast(1),
                        "The rate at which a broker delivers repeating records, shared equally by the schedule"
                                + " partitions that it leads. Beyond it, deliveries are late, and one makes up for"
                                + " all missed ones.")
                .dynamic());
    }
}
