package io.millrace.common;

/** A partition by topic name; prints as {@code topic-partition}, which is also its directory name. Immutable. */
public record TopicPartition(String topic, int partition) implements Comparable<TopicPartition> {
    /** Clients choose these keys. A hash map searches colliding keys in logarithmic time only if they are comparable. */
    @Override
    public int compareTo(TopicPartition other) {
        int byTopic = topic.compareTo(other.topic);
        return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
    }

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
