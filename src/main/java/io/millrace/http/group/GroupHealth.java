package io.millrace.http.group;

import io.millrace.coordinator.group.monitor.Health;
import io.millrace.coordinator.group.monitor.HealthStatus;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import org.jspecify.annotations.Nullable;

/** The health of a group or of one of its partitions. */
public record GroupHealth(
        @OneOf({
            "keeping_up",
            "unknown",
            "catching_up",
            "failing",
            "falling_behind",
            "stopped",
            "stalled",
            "losing_records"
        })
        String health,

        @Doc("Estimated time until there is no lag, while catching up") @Nullable
        Long catchUpMs,

        @Doc("Estimated time until retention deletes unconsumed records, if that is imminent") @Nullable
        Long lossInMs) {

    public static GroupHealth of(Health health) {
        return new GroupHealth(
                health.status().label(),
                health.catchUpMs().orElse(null),
                health.lossInMs().orElse(null));
    }

    public HealthStatus status() {
        return HealthStatus.ofLabel(health);
    }
}
