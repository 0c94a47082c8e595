package io.millrace.coordinator;

/**
 * A wish of a client. Immutable.
 *
 * @param <R> what the answer holds when the wish is granted
 */
public interface Command<R> {
    /**
     * Whether harm comes of an answer from a coordinator that has been deposed without knowing it. Such an answer leaves only behind a
     * commit, or once the followers have confirmed the term; any other may be as old as what the node knows.
     */
    default boolean needsLatest() {
        return false;
    }
}
