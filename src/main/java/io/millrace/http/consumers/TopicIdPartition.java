package io.millrace.http.consumers;

import io.millrace.common.TopicId;

/** A partition identified by topic ID. The topic name is for messages and requests. Immutable. */
record TopicIdPartition(TopicId topicId, String topic, int partition) {}
