package io.millrace.partition.replica;

/**
 * A follower's log end offset and last fetched epoch, as sent in its fetch request. Immutable.
 *
 * <p>Within one leader epoch, the offset and the epoch of the last record identify the entire log prefix, so a response
 * for an equal point is valid however late it arrives. The offset alone is not enough, because a log can be truncated
 * and grow to the same end again.
 *
 * @param leaderEpoch the current leader epoch, as known to the follower
 * @param fetchOffset the follower's log end offset
 * @param lastFetchedEpoch the leader epoch of the last record before it, or {@link #NO_EPOCH}
 */
public record FetchPoint(int leaderEpoch, long fetchOffset, int lastFetchedEpoch) {
    /** The last fetched epoch of an empty log. */
    public static final int NO_EPOCH = -1;
}
