package io.millrace.cluster;

/**
 * What a topic of another cluster is here. Immutable.
 *
 * @param link by which it came
 * @param follows whether its records still come from there, so that nobody may write it here; otherwise it became this cluster's own
 */
public record MirrorTopic(String link, boolean follows) {
    /** Promotion raises the leader epoch by this much, so that the epoch of a record shows which cluster wrote it. */
    public static final int EPOCH_GAP = 10_000;

    /** The highest leader epoch that mirrored records can have in a promoted partition; negative if it was never promoted. */
    public static int lastMirroredEpoch(int leaderEpoch) {
        return leaderEpoch - EPOCH_GAP;
    }

    /** Judged by the leader epoch, because the link may have been deleted since. */
    public static boolean wasPromoted(TopicRegistration topic) {
        return topic.partition(0)
                .filter(first -> first.leaderEpoch() >= EPOCH_GAP)
                .isPresent();
    }

    /**
     * The leader epoch at which a new partition of a topic starts. After a failover both clusters can add a partition with the same number.
     * Their epochs must differ as those of the older partitions do, or the two logs would pass for one.
     */
    public static int firstEpochOfNewPartition(TopicRegistration topic) {
        int highest = topic.partitions().stream()
                .mapToInt(PartitionRegistration::leaderEpoch)
                .max()
                .orElse(0);
        return highest / EPOCH_GAP * EPOCH_GAP;
    }
}
