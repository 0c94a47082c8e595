package io.millrace.config;

import java.util.Map;

/**
 * How a topic is a table. Immutable.
 *
 * @param isLatest whether a new table has one row for each key
 * @param maxLagMs how long a record may wait until it comes into the table
 * @param minIntervalMs how old the table may be for who loads it
 * @param loadTimeoutMs how long who loads it waits for the newest records
 * @param holdRetentionMs how much longer the topic keeps records that the table has not
 * @param retentionMs age at which rows leave the table; -1 keeps them
 */
public record TableSettings(
        boolean enabled,
        boolean isLatest,
        long maxLagMs,
        long minIntervalMs,
        long loadTimeoutMs,
        long holdRetentionMs,
        long retentionMs) {
    /** Whether the overrides of a topic enable its table. Accepts every spelling that the config parser does. */
    public static boolean isEnabled(Map<String, String> overrides) {
        return overrides.getOrDefault("table.enable", "").trim().equalsIgnoreCase("true");
    }
}
