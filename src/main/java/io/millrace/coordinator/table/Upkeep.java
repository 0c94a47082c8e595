package io.millrace.coordinator.table;

/**
 * How long what is over stays readable. Immutable.
 *
 * @param snapshotMs snapshots older than this expire
 * @param leastSnapshots but not the newest ones
 * @param mostSnapshots nor are there ever more, since each reader gets a line for every one
 * @param graceMs an expired snapshot can be read for so long by who has found it
 */
public record Upkeep(long snapshotMs, int leastSnapshots, int mostSnapshots, long graceMs) {
    public static final Upkeep USUAL = new Upkeep(24 * 3_600_000L, 20, 500, 3_600_000L);

    /** For each listed snapshot, two expired ones may wait out their grace period. */
    private static final int KEPT_PER_LISTED = 3;

    /** The listed snapshots that the tables of one node share. */
    private static final int NODE_SNAPSHOTS = 5_000;

    /** A snapshot and its files hold offsets for each partition. With this many partitions it counts twice. */
    private static final int PARTITIONS_PER_SNAPSHOT = 16;

    private static final int MIN_SNAPSHOTS = 2;

    /** The usual limits, with fewer snapshots where a node coordinates many tables or a table has many partitions. */
    public static Upkeep shared(int tablesOnNode, int partitions) {
        int share = NODE_SNAPSHOTS / Math.max(1, tablesOnNode) / (1 + partitions / PARTITIONS_PER_SNAPSHOT);
        int most = Math.max(MIN_SNAPSHOTS, Math.min(USUAL.mostSnapshots, share));
        return new Upkeep(USUAL.snapshotMs, Math.min(USUAL.leastSnapshots, most), most, USUAL.graceMs);
    }

    /** The most snapshots in memory, expired ones included. Beyond it, the grace period ends early. */
    int mostKept() {
        return KEPT_PER_LISTED * mostSnapshots;
    }
}
