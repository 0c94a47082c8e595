package io.millrace.coordinator.group.service;

import io.millrace.common.TopicPartition;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.function.LongFunction;

/**
 * This cluster's copy of the record states that one share group has in another cluster. The states are transferred in pages, each of
 * which describes a range of offsets at one moment, so a copy that is interrupted marks no unfinished record as completed.
 *
 * <p>Used on the group's coordinator, and confined to one context. Futures fail with a message for the user.
 */
public interface ShareStateCopy {
    /**
     * A tagged field of DescribeShareGroupOffsets, which Kafka ignores. In a requested topic, it holds the offset at which the page of
     * each partition begins, as an int64. In a partition of the response, it holds that page.
     */
    int PAGE_TAG = 10_000;

    /** Bounds the response, because a page can have about 500 KB. */
    int MAX_PAGES_PER_REQUEST = 16;

    /** Thread-safe. */
    @FunctionalInterface
    interface Factory {
        ShareStateCopy of(String groupId);
    }

    /** What to do about a state that differs from the source's. */
    enum Mode {
        /** Changes nothing. */
        COMPARE,
        /** Updates the state of a mirror topic, unless the group's consumers have moved here. */
        SYNC,
        /** Updates the state unless the group has members. */
        REPLACE
    }

    /** How the state here relates to the source's afterwards. */
    enum Result {
        SAME,
        DIFFERENT,
        /** It differs, and the group has members here or has accepted more records than at the source. */
        CONSUMED_HERE
    }

    /**
     * Applies the source's state of a partition.
     *
     * @param endOffset records from this offset on get no state, because other records can take their offsets
     * @param pages returns the page that begins at an offset; the first one begins at 0
     */
    Future<Result> apply(TopicPartition partition, long endOffset, LongFunction<Future<ByteBuffer>> pages, Mode mode);

    /** Removes the state of the records from an offset on, unless the group has members. */
    Future<Result> truncate(TopicPartition partition, long endOffset);
}
