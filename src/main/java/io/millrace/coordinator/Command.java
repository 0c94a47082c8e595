package io.millrace.coordinator;

/**
 * A client request to a coordinator. Immutable.
 *
 * @param <R> the result type of a successful command
 */
public interface Command<R> {
    /**
     * Returns whether a stale response from a deposed coordinator could do harm. Such a response is released only after
     * a commit, or after the followers have confirmed the leader epoch. Any other response may be as stale as the
     * broker's state.
     */
    default boolean needsLeadershipCheck() {
        return false;
    }

    /**
     * Returns whether it is safe to run the command twice. If it is not, and the coordinator stops serving before it can respond, the
     * error says that the outcome is unknown, instead of sending the caller to the next coordinator.
     */
    default boolean isRepeatable() {
        return true;
    }
}
