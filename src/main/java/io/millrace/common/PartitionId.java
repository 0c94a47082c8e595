package io.millrace.common;

/**
 * A partition identified by its topic ID. Unlike a {@link TopicPartition}, it never matches a partition of a topic that
 * was deleted and created again under the same name.
 */
public record PartitionId(TopicId topicId, int partition) {}
