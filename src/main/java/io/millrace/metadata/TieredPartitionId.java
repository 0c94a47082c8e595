package io.millrace.metadata;

import io.millrace.common.TopicId;

/** A partition, identified by topic ID and partition index. Immutable. */
public record TieredPartitionId(TopicId topicId, int partition) {}
