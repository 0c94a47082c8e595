package io.millrace.api.topic;

import io.millrace.api.ApiTable;
import io.millrace.api.Need;
import io.millrace.cluster.ClusterView;
import io.millrace.service.metadata.ConfigService;
import io.millrace.service.metadata.TopicService;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs for topics and partitions. */
public final class TopicApis {
    private TopicApis() {}

    public static void addTo(ApiTable.Builder apis, ClusterView cluster, TopicService topics, ConfigService configs) {
        MutationQuota quota = new MutationQuota(cluster, configs);
        apis.add(ApiKeys.METADATA, 0, 13, Need.nothing(), new MetadataHandler(cluster, topics, configs))
                .add(ApiKeys.CREATE_TOPICS, 2, 7, Need.nothing(), new CreateTopicsHandler(topics, configs, quota))
                .add(ApiKeys.DELETE_TOPICS, 1, 6, Need.nothing(), new DeleteTopicsHandler(topics, cluster, quota))
                .add(ApiKeys.CREATE_PARTITIONS, 0, 3, Need.nothing(), new CreatePartitionsHandler(topics, quota))
                .add(
                        ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                        0,
                        0,
                        Need.nothing(),
                        new DescribeTopicPartitionsHandler(cluster, configs));
    }
}
