package io.millrace.coordinator.runtime;

import io.millrace.common.TopicPartition;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records that a coordinator could not use while it loaded. They stay in the log, where a Kafka or a later version that knows
 * them finds them. Owned by one load.
 */
final class PassedOver {
    private static final Logger LOGGER = LoggerFactory.getLogger(PassedOver.class);

    /** More than these of one log are only counted. */
    private static final int UNREADABLE_SHOWN = 10;

    private final TopicPartition shard;
    private final Map<String, Integer> countByKind = new TreeMap<>();
    private int unreadable;

    PassedOver(TopicPartition shard) {
        this.shard = shard;
    }

    void note(String kind) {
        countByKind.merge(kind, 1, Integer::sum);
    }

    /** A record of a known kind whose bytes make no sense, or whose version is a later one. */
    void noteUnreadable(long offset, IllegalArgumentException why) {
        unreadable++;
        if (unreadable <= UNREADABLE_SHOWN) {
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
        if (unreadable > UNREADABLE_SHOWN) {
            LOGGER.error("{}: Skipped {} unreadable records in total", shard, unreadable);
        }
    }
}
