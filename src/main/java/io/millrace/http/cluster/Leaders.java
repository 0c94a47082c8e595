package io.millrace.http.cluster;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.metadata.ClusterImage;

/** Chooses the broker for a client's request to a partition. Stateless. */
public final class Leaders {
    private Leaders() {}

    /**
     * Returns the leader, or else this broker, which reports the same error as to a Kafka client.
     *
     * @param topic identifies the topic only if its ID is zero
     */
    public static int orLocal(ClusterImage image, int ownNodeId, TopicId topicId, String topic, int partition) {
        Outcome<Integer> leader = topicId.equals(TopicId.ZERO)
                ? image.leaderOf(new TopicPartition(topic, partition))
                : image.leaderOf(topicId, partition);
        return leader.fold(found -> found, error -> ownNodeId);
    }
}
