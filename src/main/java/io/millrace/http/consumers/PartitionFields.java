package io.millrace.http.consumers;

import io.millrace.common.TopicPartition;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.consumers.ConsumerMessages.ConsumerPartitions;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.Operation;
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

    /** Returns the partitions in the body, whether or not they exist. */
    static List<TopicPartition> names(ApiRequest request) {
        return request.bodyAs(ConsumerPartitions.class).partitions().stream()
                .map(each -> readable(each.topic(), each.partition(), request))
                .toList();
    }

    static TopicPartition readable(String topic, int partition, ApiRequest request) {
        request.permissions().require(RoutePermission.onTopic(Operation.READ, topic));
        return new TopicPartition(topic, partition);
    }

    TopicIdPartition resolve(TopicPartition name, CallerPermissions callerPermissions) {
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
