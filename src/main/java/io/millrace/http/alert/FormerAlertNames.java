package io.millrace.http.alert;

import java.util.Map;

/** Decodes the names under which 1.0.0-rc1 and earlier versions stored mutes and reported alerts. Stateless. */
final class FormerAlertNames {
    private static final Map<String, String> CURRENT = Map.ofEntries(
            Map.entry("damaged_records", "corrupt_records"),
            Map.entry("disk_refuses_producers", "disk_rejects_producers"),
            Map.entry("disk_slows_producers", "disk_throttles_producers"),
            Map.entry("issuer_trouble", "identity_provider_error"),
            Map.entry("leaderless", "offline_partitions"),
            Map.entry("mirror_behind", "mirror_lag"),
            Map.entry("mirror_overtaken", "mirror_retention_risk"),
            Map.entry("no-owner", "unassigned_partitions"),
            Map.entry("node_silent", "broker_unresponsive"),
            Map.entry("node_unwell", "broker_unhealthy"),
            Map.entry("remote_backups_held_up", "remote_backups_stalled"),
            Map.entry("remote_copies_held_up", "remote_uploads_stalled"),
            Map.entry("remote_reads_held_up", "remote_reads_stalled"),
            Map.entry("remote_store_away", "remote_store_unavailable"),
            Map.entry("standstill", "group_stalled"),
            Map.entry("table_behind", "table_lag"),
            Map.entry("too_few_in_sync", "under_min_isr"));

    private FormerAlertNames() {}

    /** Returns the name itself, unless it is a former one. */
    static String current(String name) {
        return CURRENT.getOrDefault(name, name);
    }
}
