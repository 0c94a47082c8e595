package io.millrace.feature.holds;

import io.millrace.common.Clock;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.common.text.Amounts;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LocalAlert;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.hosting.ConfiguredPartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The metrics and alerts of this broker's retention holds. Alerts name no group, because whoever may see the topic sees them.
 * Thread-safe because it reads published state.
 */
final class HoldMonitor implements MetricsSource, AlertSource {
    private static final long LOSS_ALERT_MS = TimeUnit.HOURS.toMillis(1);

    private final ConfiguredPartitions partitions;
    private final Clock clock;

    HoldMonitor(ConfiguredPartitions partitions, Clock clock) {
        this.partitions = partitions;
        this.clock = clock;
    }

    @Override
    public void addTo(Exposition out) {
        out.gauge(
                        "millrace_retention_held_bytes",
                        "Size of the expired segments that this broker's leaders keep for retention.hold.groups")
                .sample(partitions.all().stream()
                        .mapToLong(HoldMonitor::heldAsLeader)
                        .sum());
    }

    /** Returns at most one alert of each kind for each topic. */
    @Override
    public List<LocalAlert> current() {
        Map<String, String> risks = new TreeMap<>();
        Map<String, String> losses = new TreeMap<>();
        for (HostedPartition hosted : partitions.all()) {
            String topic = hosted.topicPartition().topic();
            risk(hosted).ifPresent(message -> risks.putIfAbsent(topic, message));
            GroupHold.of(hosted)
                    .loss()
                    .filter(loss -> clock.monotonicMs() - loss.atMs() < LOSS_ALERT_MS)
                    .ifPresent(loss -> losses.putIfAbsent(topic, loss.description()));
        }
        List<LocalAlert> alerts = new ArrayList<>();
        risks.forEach((topic, message) ->
                alerts.add(LocalAlert.warning("retention_hold_near_limit", message, "topic", topic)));
        losses.forEach(
                (topic, message) -> alerts.add(LocalAlert.warning("retention_hold_exceeded", message, "topic", topic)));
        return alerts;
    }

    private static Optional<String> risk(HostedPartition hosted) {
        GroupHold hold = GroupHold.of(hosted);
        long heldBytes = heldAsLeader(hosted);
        long maxBytes = hold.settings().maxBytes();
        if (HeldSegments.isNearLimit(heldBytes, maxBytes)) {
            return Optional.of(describe(hosted, heldBytes) + " The oldest are deleted beyond " + Amounts.bytes(maxBytes)
                    + ". Let the groups catch up, or raise " + HoldSettings.MAX_BYTES_KEY + ".");
        }
        return hold.localBytes() > 0 && hold.isDiskFilling()
                ? Optional.of(
                        describe(hosted, hold.localBytes())
                                + " Its disk is filling up, and they are deleted before producers lack space. Let the groups catch up, or free disk space.")
                : Optional.empty();
    }

    private static String describe(HostedPartition hosted, long heldBytes) {
        return hosted.topicPartition() + " keeps " + Amounts.bytes(heldBytes) + " of expired records for "
                + HoldSettings.GROUPS_KEY + ".";
    }

    private static long heldAsLeader(HostedPartition hosted) {
        return hosted.snapshot().clientError().isEmpty() ? GroupHold.of(hosted).bytesAfter(hosted.firstOffset()) : 0;
    }
}
