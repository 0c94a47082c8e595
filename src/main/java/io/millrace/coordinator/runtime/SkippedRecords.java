package io.millrace.coordinator.runtime;

import io.millrace.common.TopicPartition;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the records that a coordinator skipped while loading. They stay in the log, where Kafka or a later version can
 * still read them. Owned by one load.
 */
final class SkippedRecords {
    private static final Logger LOGGER = LoggerFactory.getLogger(SkippedRecords.class);

    /** Further unreadable records in the same log are counted but not logged. */
    private static final int MAX_UNREADABLE_LOGGED = 10;

    private final TopicPartition shard;
    private final Map<String, Integer> countByKind = new TreeMap<>();
    private int unreadable;

    SkippedRecords(TopicPartition shard) {
        this.shard = shard;
    }

    void recordSkipped(String kind) {
        countByKind.merge(kind, 1, Integer::sum);
    }

    /** Notes a record of a known type that is malformed or has a newer version. */
    void recordUnreadable(long offset, IllegalArgumentException why) {
        unreadable++;
        if (unreadable <= MAX_UNREADABLE_LOGGED) {
            LOGGER.error(
                    "{}: Skipping the unreadable record at offset {}. The group or transaction state in it is not"
                            + " loaded: {}",
                    shard,
                    offset,
                    why.getMessage());
        }
    }

    void report() {
        if (!countByKind.isEmpty()) {
            LOGGER.warn(
                    "{} contains unsupported record types, which are ignored and left unchanged: {}",
                    shard,
                    countByKind);
        }
        if (unreadable > MAX_UNREADABLE_LOGGED) {
            LOGGER.error("{}: Skipped {} unreadable records in total", shard, unreadable);
        }
    }
}
