package io.millrace.service.hosted;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;

/** A partition identified by topic ID. The topic name is for messages and requests. Immutable. */
public record TopicIdPartition(TopicId topicId, String topic, int partition) {
    TopicPartition name() {
        return new TopicPartition(topic, partition);
    }
}
