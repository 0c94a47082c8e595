package io.millrace.common;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Maps the earlier names of alerts to their standard names. Brokers exchange and store the earlier names, which every
 * version understands. An alert that is not listed has only one name. Stateless.
 */
public final class AlertNames {
    private static final Map<String, String> STANDARD = Map.ofEntries(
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

    private AlertNames() {}

    /** Returns the standard name of an alert, given either of its names. */
    public static String standardName(String name) {
        return STANDARD.getOrDefault(name, name);
    }

    /** Returns the earlier name of an alert, given either of its names. */
    public static String legacyName(String name) {
        return renamed().getOrDefault(name, name);
    }

    /** Returns the earlier name of each alert that has two names, by standard name. */
    public static SortedMap<String, String> renamed() {
        SortedMap<String, String> renamed = new TreeMap<>();
        STANDARD.forEach((earlier, standard) -> renamed.put(standard, earlier));
        return renamed;
    }
}
