package io.millrace.feature.iceberg.coordinator;

/**
 * The retention limits of table snapshots. Immutable.
 *
 * @param snapshotMs the age at which snapshots expire
 * @param minSnapshots the number of newest snapshots that are kept regardless of age
 * @param maxSnapshots the maximum number of listed snapshots, because every reader receives an entry for each
 * @param graceMs how long an expired snapshot stays readable for readers that have already found it
 */
public record SnapshotRetention(long snapshotMs, int minSnapshots, int maxSnapshots, long graceMs) {
    public static final SnapshotRetention DEFAULT = new SnapshotRetention(24 * 3_600_000L, 20, 500, 3_600_000L);

    /** For each listed snapshot, two expired ones may wait out their grace period. */
    private static final int KEPT_PER_LISTED = 3;

    /** The budget of listed snapshots that the tables of one broker share. */
    private static final int MAX_SNAPSHOTS_PER_BROKER = 5_000;

    /** A snapshot and its files hold offsets for each partition. With this many partitions it counts twice. */
    private static final int PARTITIONS_PER_SNAPSHOT = 16;

    private static final int MIN_SNAPSHOTS = 2;

    /**
     * Returns the default limits, with fewer snapshots if the broker coordinates many tables or the table has many
     * partitions.
     */
    public static SnapshotRetention scaledFor(int tablesOnNode, int partitions) {
        int share = MAX_SNAPSHOTS_PER_BROKER / Math.max(1, tablesOnNode) / (1 + partitions / PARTITIONS_PER_SNAPSHOT);
        int most = Math.max(MIN_SNAPSHOTS, Math.min(DEFAULT.maxSnapshots, share));
        return new SnapshotRetention(DEFAULT.snapshotMs, Math.min(DEFAULT.minSnapshots, most), most, DEFAULT.graceMs);
    }

    /** The most snapshots in memory, expired ones included. Beyond it, the grace period ends early. */
    int maxRetained() {
        return KEPT_PER_LISTED * maxSnapshots;
    }
}
