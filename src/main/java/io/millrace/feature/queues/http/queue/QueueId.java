package io.millrace.feature.queues.http.queue;

import io.millrace.common.InternalGroups;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.http.ApiRequest;
import io.millrace.http.Problems;
import io.millrace.http.cluster.VisibleTopics;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import java.util.List;
import java.util.stream.IntStream;

/** A share group on one topic. It changes when the topic grows or is recreated. Immutable. */
record QueueId(String groupId, String topic, TopicId topicId, int partitionCount) {
    /** Rejects an internal group. A leader that loaded it, even for its counts, would overwrite its state with an old copy. */
    static QueueId of(ApiRequest request, ClusterView cluster) {
        Problems.throwIfPresent(InternalGroups.changeError(request.pathParameter("group")));
        return of(
                request.pathParameter("group"),
                VisibleTopics.require(cluster, request.pathParameter("topic"), request.permissions()));
    }

    static QueueId of(String groupId, TopicRegistration topic) {
        return new QueueId(groupId, topic.name(), topic.id(), topic.partitions().size());
    }

    List<PartitionId> partitions() {
        return IntStream.range(0, partitionCount)
                .mapToObj(partition -> new PartitionId(topicId, partition))
                .toList();
    }
}
