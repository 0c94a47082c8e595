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

/** Partitions that requests name, found among those that there are. Thread-safe because it has no mutable state. */
final class PartitionFields {
    private final ClusterView cluster;

    PartitionFields(ClusterView cluster) {
        this.cluster = cluster;
    }

    /** Those of the field {@code partitions}. */
    List<TopicIdPartition> places(JsonFields body, Rights rights) {
        List<TopicIdPartition> places = new ArrayList<>();
        for (JsonFields partition : body.objects("partitions")) {
            places.add(place(partition, rights));
            partition.end();
        }
        return places;
    }

    /** Those of the field {@code partitions} by name, be they there or not. */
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

    /** The one of the fields {@code topic} and {@code partition}. */
    TopicIdPartition place(JsonFields fields, Rights rights) {
        TopicPartition name = name(fields, rights);
        return place(name.topic(), name.partition(), rights);
    }

    /** Refused when there is none. */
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
