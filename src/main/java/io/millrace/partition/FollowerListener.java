package io.millrace.partition;

/**
 * Notifies the replica fetcher of changes to this broker's follower replicas. Called on the contexts of all owners, so
 * it must be thread-safe and must not block.
 */
public interface FollowerListener {
    /** Called when {@link HostedPartition#followerPosition} has changed. */
    void onPositionChanged(HostedPartition partition);
}
