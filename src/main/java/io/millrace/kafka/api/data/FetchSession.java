package io.millrace.kafka.api.data;

import io.millrace.kafka.api.TopicIds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.requests.FetchMetadata;

/**
 * The partitions of a fetch session, in serving order (KIP-227). Also holds the partitions of a sessionless fetch.
 *
 * <p>Owned by the request that claimed it, from {@link #claim} to {@link #release}. The epoch is the claim, and its
 * volatile write publishes the other fields from one event loop to the next. A request that arrives while another holds
 * the session has the wrong epoch, because a client has only one fetch per session in flight.
 */
final class FetchSession {
    /** The only negative client epoch is {@link FetchMetadata#FINAL_EPOCH}, which never claims a session. */
    private static final int CLAIMED = Integer.MIN_VALUE;

    private static final int SESSION_BYTES = 384;

    /** The heap of one target with its key, read, map entry and slot in a parked fetch. */
    private static final int TARGET_BYTES = 320;

    private final boolean usesTopicIds;
    private final Map<FetchTarget.Key, FetchTarget> targets = new LinkedHashMap<>();
    private final AtomicInteger nextEpoch = new AtomicInteger(CLAIMED);
    private long heapBytes = SESSION_BYTES;

    /** A new session is claimed by its creator. */
    FetchSession(boolean usesTopicIds) {
        this.usesTopicIds = usesTopicIds;
    }

    boolean usesTopicIds() {
        return usesTopicIds;
    }

    int size() {
        return targets.size();
    }

    /** The estimated heap of the session. */
    long heapBytes() {
        return heapBytes;
    }

    /** Makes the caller the owner if the session is free and expects this epoch. */
    boolean claim(int epoch) {
        return nextEpoch.compareAndSet(epoch, CLAIMED);
    }

    /** Whether {@link #claim} would fail. */
    boolean isEpochMismatch(int epoch) {
        return nextEpoch.get() != epoch;
    }

    /** Releases the session for the request that follows this epoch. */
    void release(int epoch) {
        nextEpoch.set(FetchMetadata.nextEpoch(epoch));
    }

    /** Adds, updates and removes partitions as requested. */
    void update(FetchRequestData request) {
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition partition : topic.partitions()) {
                put(new FetchTarget.Key(TopicIds.of(topic.topicId()), topic.topic(), partition.partition()), partition);
            }
        }
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                if (targets.remove(new FetchTarget.Key(TopicIds.of(topic.topicId()), topic.topic(), partition))
                        != null) {
                    heapBytes -= TARGET_BYTES + topic.topic().length();
                }
            }
        }
    }

    private void put(FetchTarget.Key key, FetchPartition partition) {
        FetchTarget known = targets.get(key);
        if (known == null) {
            targets.put(key, new FetchTarget(key, partition));
            heapBytes += TARGET_BYTES + key.topic().length();
        } else {
            known.update(partition);
        }
    }

    /** Returns the targets in serving order, as a copy so that they can be reordered while the response is built. */
    List<FetchTarget> targets() {
        return new ArrayList<>(targets.values());
    }

    /** Moves a partition that returned data to the end, so that the others are served first next time. */
    void moveToEnd(FetchTarget target) {
        FetchTarget.Key key = target.key();
        if (targets.remove(key, target)) {
            targets.put(key, target);
        }
    }
}
