package io.millrace.kafka.api.topic;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.service.ConfigService;
import java.util.Optional;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;

/**
 * Enforces the controller mutation quota on creations and deletions (KIP-599). For clients that do not support the
 * quota error, the request is executed and the client is throttled. Consulted only for topics that the client is
 * authorized to change. Immutable.
 */
final class MutationQuota {
    private static final short CREATE_TOPICS_SINCE = 6;
    private static final short DELETE_TOPICS_SINCE = 5;
    private static final short CREATE_PARTITIONS_SINCE = 3;

    /** The error for an exceeded quota. */
    static final OperationError QUOTA_EXCEEDED = new OperationError(
            Reason.THROTTLED, "The client has exceeded its controller_mutation_rate quota. Retry later.");

    private final ClusterView cluster;
    private final ConfigService configs;

    MutationQuota(ClusterView cluster, ConfigService configs) {
        this.cluster = cluster;
        this.configs = configs;
    }

    boolean allowsCreate(RequestContext context, CreatableTopic topic) {
        return allows(context, CREATE_TOPICS_SINCE, partitions(topic));
    }

    /** @param partitions the topic's partition count; 0 if it does not exist */
    boolean allowsDelete(RequestContext context, int partitions) {
        return allows(context, DELETE_TOPICS_SINCE, partitions);
    }

    /** @param count the requested total number of partitions */
    boolean allowsAddPartitions(RequestContext context, String topic, int count) {
        Optional<Integer> there =
                cluster.image().topic(topic).map(known -> known.partitions().size());
        return allows(context, CREATE_PARTITIONS_SINCE, count - there.orElse(0));
    }

    private static boolean allows(RequestContext context, short refusedSince, int partitions) {
        return context.tryRecordMutations(Math.max(0, partitions), context.apiVersion() >= refusedSince);
    }

    private int partitions(CreatableTopic topic) {
        if (!topic.assignments().isEmpty()) {
            return topic.assignments().size();
        }
        return topic.numPartitions() > 0
                ? topic.numPartitions()
                : configs.effective().numPartitions();
    }
}
