package io.millrace.partition.service;

import io.millrace.common.TopicId;

/** A fetch service that serves views as well as topics. Thread-safe. */
public interface ViewReader extends FetchService {

    /**
     * Returns the first offset, from this one on, at which a view may have a record. Does not wait: if nothing is
     * known, it returns the same offset, and finds out for the next call.
     */
    long skipGap(TopicId viewId, int partition, long offset);

    /** Creates the reader of a broker. */
    @FunctionalInterface
    interface Factory {
        /** Returns a reader that gets its records from {@code logs}, which serves only topics. */
        ViewReader create(FetchService logs);
    }

    /** Returns whether a range of offsets is known to have no matching record, even if it has been deleted. */
    boolean isGap(TopicId viewId, int partition, long start, long endExclusive);
}
