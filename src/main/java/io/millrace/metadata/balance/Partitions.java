package io.millrace.metadata.balance;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.HashMap;
import java.util.Map;

/**
 * Numbers all partitions of an image consecutively, topic by topic, so that a plan needs no object per partition.
 * Confined to one plan.
 */
final class Partitions {
    static final int UNKNOWN = -1;

    private final Map<TopicId, Topic> topics = new HashMap<>();
    private final Topic[] topicOf;
    private final PartitionRegistration[] registrations;

    /** A topic, whose partitions have the indexes from {@code first} up to but excluding {@code end}. */
    record Topic(TopicRegistration registration, LoadHistory.Topic history, int first, int end) {}

    Partitions(ClusterImage image, LoadHistory history) {
        topicOf = new Topic
                [image.topicsById().values().stream()
                        .mapToInt(topic -> topic.partitions().size())
                        .sum()];
        registrations = new PartitionRegistration[topicOf.length];
        int next = 0;
        for (TopicRegistration registration : image.topicsById().values()) {
            int end = next + registration.partitions().size();
            Topic topic = new Topic(registration, history.topic(registration.id()), next, end);
            topics.put(registration.id(), topic);
            for (PartitionRegistration partition : registration.partitions()) {
                registrations[next] = partition;
                topicOf[next++] = topic;
            }
        }
    }

    int count() {
        return topicOf.length;
    }

    /** Returns the index of a partition, or {@link #UNKNOWN} if its topic has been deleted. */
    int indexOf(PartitionId id) {
        Topic topic = topics.get(id.topicId());
        return topic == null || topic.first() + id.partition() >= topic.end()
                ? UNKNOWN
                : topic.first() + id.partition();
    }

    Topic topic(int index) {
        return topicOf[index];
    }

    PartitionRegistration registration(int index) {
        return registrations[index];
    }

    int replicationFactor(int index) {
        PartitionRegistration first = registrations[topic(index).first()];
        return first.replicas().size() - first.removing().size();
    }

    PartitionId id(int index) {
        return new PartitionId(topic(index).registration().id(), number(index));
    }

    TopicPartition name(int index) {
        return new TopicPartition(topic(index).registration().name(), number(index));
    }

    boolean hasKnownSize(int index) {
        return topic(index).history().sizeBytes(number(index)) != LoadHistory.UNKNOWN_SIZE;
    }

    long sizeBytes(int index) {
        return Math.max(0, topic(index).history().sizeBytes(number(index)));
    }

    /** Returns what a replica, or for a leader measure the leadership, adds to a broker's amount. */
    double weight(Measure measure, int index) {
        return switch (measure) {
            case DISK -> (double) sizeBytes(index);
            case WRITES -> topic(index).history().writesPerSecond(number(index));
            case TRAFFIC -> topic(index).history().trafficPerSecond(number(index));
            case REPLICAS, LEADERS -> 1;
        };
    }

    private int number(int index) {
        return index - topic(index).first();
    }
}
