package io.millrace.http.checklist;

import java.util.List;
import java.util.Map;

/**
 * What one broker reports about itself. Immutable.
 *
 * @param configs the effective values, with secrets hidden
 * @param unencryptedPorts those that other hosts can reach
 * @param maxFiles negative if the platform does not report it
 * @param lastBackupMs 0 if there has been none
 * @param lastRemoteBackupMs the same for the backup to remote storage
 */
record BrokerFacts(
        int broker,
        String version,
        Map<String, String> configs,
        List<String> unencryptedPorts,
        boolean testBroker,
        List<Disk> disks,
        long openFiles,
        long maxFiles,
        long lastBackupMs,
        long lastRemoteBackupMs) {

    /**
     * An online log directory.
     *
     * @param mount its line in {@code /proc/mounts}; empty if there is none
     * @param fsyncMicros the median time to fsync one page
     * @param error why it could not be measured, or empty
     */
    record Disk(String path, String mount, long fsyncMicros, String error) {}

    String config(String key) {
        return configs.getOrDefault(key, "");
    }

    boolean is(String key, String value) {
        return config(key).equalsIgnoreCase(value);
    }

    boolean isClustered() {
        return !config("cluster").isEmpty() || !config("cluster.config").isEmpty();
    }
}
