package io.millrace.kafka.api.group;

import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetDelete;
import io.millrace.coordinator.group.command.OffsetDelete.DeletedOffset;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * OffsetDelete (key 47), version 0 (KIP-496): deletes the committed offsets of topics that a group is not subscribed
 * to. Unknown topics are rejected here. A group-level error becomes the top-level error, without topics. No known
 * difference from Kafka.
 */
final class OffsetDeleteHandler implements ApiHandler<OffsetDeleteRequestData, OffsetDeleteResponseData> {
    private final GroupService groups;
    private final ClusterView cluster;

    OffsetDeleteHandler(GroupService groups, ClusterView cluster) {
        this.groups = groups;
        this.cluster = cluster;
    }

    @Override
    public Future<OffsetDeleteResponseData> handle(RequestContext context, OffsetDeleteRequestData request) {
        ClusterImage image = cluster.image();
        List<TopicPartition> known = new ArrayList<>();
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            boolean allowed = context.isAuthorized(READ, TOPIC, topic.name());
            topic.partitions().forEach(wanted -> {
                TopicPartition partition = new TopicPartition(topic.name(), wanted.partitionIndex());
                if (!allowed) {
                    add(response, partition, Errors.TOPIC_AUTHORIZATION_FAILED);
                } else if (image.topic(topic.name())
                        .filter(found -> found.partition(partition.partition()).isPresent())
                        .isPresent()) {
                    known.add(partition);
                } else {
                    add(response, partition, Errors.UNKNOWN_TOPIC_OR_PARTITION);
                }
            });
        }
        return groups.submit(request.groupId(), new OffsetDelete(request.groupId(), known))
                .map(outcome -> {
                    if (outcome instanceof Outcome.Done<OffsetDelete.Reply> done) {
                        for (DeletedOffset deleted : done.value().partitions()) {
                            add(response, deleted.partition(), ErrorCodes.of(deleted.error()));
                        }
                        return response;
                    }
                    return new OffsetDeleteResponseData()
                            .setErrorCode(ErrorCodes.of(outcome).code());
                });
    }

    private static void add(OffsetDeleteResponseData response, TopicPartition partition, Errors error) {
        OffsetDeleteResponseTopic topic = response.topics().find(partition.topic());
        if (topic == null) {
            topic = new OffsetDeleteResponseTopic().setName(partition.topic());
            response.topics().add(topic);
        }
        topic.partitions()
                .add(new OffsetDeleteResponsePartition()
                        .setPartitionIndex(partition.partition())
                        .setErrorCode(error.code()));
    }
}
