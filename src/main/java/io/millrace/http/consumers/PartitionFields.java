package io.millrace.http.consumers;

import io.millrace.common.TopicPartition;
import io.millrace.http.CallerPermissions;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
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
    List<TopicIdPartition> resolveAll(JsonFields body, CallerPermissions callerPermissions) {
        List<TopicIdPartition> places = new ArrayList<>();
        for (JsonFields partition : body.objects("partitions")) {
            places.add(resolve(partition, callerPermissions));
            partition.rejectUnknownFields();
        }
        return places;
    }

    /** Returns the {@code partitions} field by name, whether or not the partitions exist. */
    static List<TopicPartition> names(JsonFields body, CallerPermissions callerPermissions) {
        List<TopicPartition> names = new ArrayList<>();
        for (JsonFields partition : body.objects("partitions")) {
            names.add(name(partition, callerPermissions));
            partition.rejectUnknownFields();
        }
        return names;
    }

    static TopicPartition name(JsonFields fields, CallerPermissions callerPermissions) {
        String topic = fields.requiredText("topic");
        callerPermissions.require(RoutePermission.onTopic(Operation.READ, topic));
        return new TopicPartition(topic, (int) fields.requiredNumber("partition", 0, Integer.MAX_VALUE));
    }

    /** Resolves the {@code topic} and {@code partition} fields. */
    TopicIdPartition resolve(JsonFields fields, CallerPermissions callerPermissions) {
        TopicPartition name = name(fields, callerPermissions);
        return resolve(name.topic(), name.partition(), callerPermissions);
    }

    /** Rejects the request if the partition does not exist. */
    TopicIdPartition resolve(String name, int partition, CallerPermissions callerPermissions) {
        TopicRegistration topic = cluster.image()
                .visibleTo(callerPermissions.access())
                .topic(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist."));
        if (partition >= topic.partitions().size()) {
            throw new RequestRejectedException(
                    ProblemCode.PARTITION_NOT_FOUND,
                    "Partition " + partition + " of topic '" + name + "' does not exist.");
        }
        return new TopicIdPartition(topic.id(), name, partition);
    }
}
