package io.millrace.http.consumers;

import io.millrace.cluster.ClusterView;
import io.millrace.cluster.TopicRegistration;
import io.millrace.common.TopicPartition;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRefused;
import io.millrace.http.Right;
import io.millrace.http.Rights;
import io.millrace.security.access.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the partitions in a request and resolves them against the metadata. Thread-safe because it has no mutable
 * state.
 */
final class PartitionFields {
    private final ClusterView cluster;

    PartitionFields(ClusterView cluster) {
        this.cluster = cluster;
    }

    /** Resolves the {@code partitions} field. */
    List<TopicIdPartition> places(JsonFields body, Rights rights) {
        List<TopicIdPartition> places = new ArrayList<>();
        for (JsonFields partition : body.objects("partitions")) {
            places.add(place(partition, rights));
            partition.end();
        }
        return places;
    }

    /** Returns the {@code partitions} field by name, whether or not the partitions exist. */
    static List<TopicPartition> names(JsonFields body, Rights rights) {
        List<TopicPartition> names = new ArrayList<>();
        for (JsonFields partition : body.objects("partitions")) {
            names.add(name(partition, rights));
            partition.end();
        }
        return names;
    }

    static TopicPartition name(JsonFields fields, Rights rights) {
        String topic = fields.requiredText("topic");
        rights.require(Right.onTopic(Operation.READ, topic));
        return new TopicPartition(topic, (int) fields.requiredNumber("partition", 0, Integer.MAX_VALUE));
    }

    /** Resolves the {@code topic} and {@code partition} fields. */
    TopicIdPartition place(JsonFields fields, Rights rights) {
        TopicPartition name = name(fields, rights);
        return place(name.topic(), name.partition(), rights);
    }

    /** Rejects the request if the partition does not exist. */
    TopicIdPartition place(String name, int partition, Rights rights) {
        TopicRegistration topic = cluster.image()
                .seenBy(rights.access())
                .topic(name)
                .orElseThrow(
                        () -> new RequestRefused(ProblemCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist."));
        if (partition >= topic.partitions().size()) {
            throw new RequestRefused(
                    ProblemCode.PARTITION_NOT_FOUND,
                    "Partition " + partition + " of topic '" + name + "' does not exist.");
        }
        return new TopicIdPartition(topic.id(), name, partition);
    }
}
