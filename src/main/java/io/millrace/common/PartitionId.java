package io.millrace.common;

/**
 * A partition identified by its topic ID. Unlike a {@link TopicPartition}, it never matches a partition of a topic that
 * was deleted and created again under the same name.
 */
public record PartitionId(TopicId topicId, int partition) implements Comparable<PartitionId> {
    /** Clients choose these keys. A hash map searches colliding keys in logarithmic time only if they are comparable. */
    @Override
    public int compareTo(PartitionId other) {
        int byTopic = topicId.compareTo(other.topicId);
        return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
    }
}
