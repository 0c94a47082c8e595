package io.millrace.feature.search.query;

/** The destination of a search's results. Owned by the connection's event loop. */
interface SearchSink {
    /**
     * Buffers a match for the next {@link #flush}.
     *
     * @param id the resume position after this match; may be empty, because not every match needs one
     */
    void match(Match match, String id);

    /** Whether the route accepts an event ID to resume from. */
    default boolean isResumable() {
        return false;
    }

    /** Sends the buffered matches. */
    void flush();

    /** Reports the search's progress. */
    void progress(SearchStatus progress, String id);

    /** Ends the response. */
    void done(SearchStatus done, String id);

    /** Whether the client has to catch up first. */
    boolean isFull();

    /** Whether a progress report can be sent, which it may be while matches have to wait. */
    default boolean acceptsProgress() {
        return !isFull();
    }

    void onDrain(Runnable drained);

    /** Registers a callback that runs, possibly more than once, when the connection or the response ends. */
    void onEnd(Runnable ended);
}
