package io.millrace.http.alert;

import io.millrace.coordinator.group.monitor.GroupAlert;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * How the kinds of alerts differ in the way that they are detected. A kind that is not listed is watched by those that its subject
 * implies, and is found within {@code alert.after.ms} and half a minute. Stateless.
 */
final class AlertKinds {
    /** The time to load state, and for a few periodic checks. */
    static final Duration FIRST_CHECKS = Duration.ofSeconds(30);

    private static final Set<String> OF_LEADERS = Set.of(
            "producer_stopped",
            "remote_backups_stalled",
            "remote_copies_missing",
            "remote_reads_stalled",
            "remote_records_unreadable",
            "remote_uploads_stalled");

    private static final Set<String> OF_BACKLOGS =
            Set.of("mirror_lag", "mirror_retention_risk", "mirror_stalled", "schedule_late", "table_lag");

    private static final Set<String> OF_REPLICAS = Set.of("under_min_isr", "under_replicated");

    private static final Set<String> OF_PEERS = Set.of("authorizer_mismatch", "broker_link_broken");

    private AlertKinds() {}

    /** Returns whether the alert names no subject but its broker, although it moves with the leaders of partitions. */
    static boolean followsLeaders(String kind) {
        return OF_LEADERS.contains(kind);
    }

    /** Returns whether the alert reports a backlog, which a broker also has for a moment after any downtime. */
    static boolean isBacklog(String kind) {
        return OF_BACKLOGS.contains(kind);
    }

    /** Returns whether the alert is about an ISR, of which an offline partition shows nothing. */
    static boolean isOfReplicas(String kind) {
        return OF_REPLICAS.contains(kind);
    }

    /** Returns whether a broker finds the condition by comparing itself with the others, so that all must be running. */
    static boolean isOfPeers(String kind) {
        return OF_PEERS.contains(kind);
    }

    /** Returns the alert during which a broker cannot check this one. */
    static Optional<String> hiddenBy(String kind) {
        return switch (kind) {
            case "disk_full_soon", "disk_nearly_full", "log_dir_failing" -> Optional.of("log_dir_offline");
            case "remote_backups_stalled", "remote_reads_stalled", "remote_uploads_stalled" ->
                Optional.of("remote_store_unavailable");
            default -> Optional.empty();
        };
    }

    /** Returns whether the group's coordinator raises the alert. */
    static boolean isOfCoordinator(String kind) {
        return GroupAlert.Kind.ofLabel(kind).filter(GroupAlert.Kind::isPolled).isPresent();
    }

    static Duration usualDetectionTime(long afterMs) {
        return FIRST_CHECKS.plusMillis(afterMs);
    }

    /**
     * Returns how long a broker that has just started to watch may need to find the condition. For an alert about past events, which a
     * restart forgets, that is the time for which an event raises it.
     */
    static Duration detectionTime(String kind, long afterMs) {
        Duration usual = usualDetectionTime(afterMs);
        return switch (kind) {
            case "backup_overdue",
                    "broker_demoted",
                    "broker_not_active",
                    "broker_unhealthy",
                    "broker_unresponsive",
                    "certificate_expired",
                    "certificate_expiring",
                    "certificate_not_yet_valid",
                    "disk_nearly_full",
                    "faults_injected",
                    "log_dir_offline",
                    "log_missing",
                    "log_set_aside",
                    "log_unreadable",
                    "restored_data_expired" -> Duration.ZERO;
            case "compaction_failing",
                    "disk_full_soon",
                    "heap_limit_reached",
                    "remote_backups_stalled",
                    "remote_copies_missing",
                    "remote_store_shared",
                    "remote_uploads_stalled",
                    "table_lag" -> usual.plusMinutes(10);
            case "background_budget_exhausted" -> usual.plusMinutes(30);
            case "delivery-limit",
                    "producer_stopped",
                    "remote_records_unreadable",
                    "retention_hold_exceeded",
                    "view_drops_tombstones",
                    "view_format_changed",
                    "view_mask_unmatched" -> Duration.ofHours(1);
            case "internal_topic_corrected", "records_lost", "table_lost_records", "view_filter_failing" ->
                Duration.ofDays(1);
            default -> usual;
        };
    }
}
