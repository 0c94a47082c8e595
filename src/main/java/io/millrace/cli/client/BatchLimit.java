package io.millrace.cli.client;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/** Reads a topic's {@code max.message.bytes} without the cost of an admin client. Stateless. */
final class BatchLimit {
    private BatchLimit() {}

    /** Returns empty if the broker does not respond, or the user may not describe the topic's configs. */
    static Optional<Integer> read(BrokerProbe probe, ClusterCheck cluster, String topic) {
        if (!mayDescribeConfigs(probe, cluster, topic)) {
            return Optional.empty();
        }
        DescribeConfigsResource resource = new DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(topic)
                .setConfigurationKeys(List.of(TopicConfig.MAX_MESSAGE_BYTES_CONFIG));
        var request =
                new DescribeConfigsRequest.Builder(new DescribeConfigsRequestData().setResources(List.of(resource)));
        return probe.ask(List.of(cluster.source()), request, 0).received().values().stream()
                .flatMap(response -> ((DescribeConfigsResponse) response).data().results().stream())
                .flatMap(result -> result.configs().stream())
                .filter(config -> config.name().equals(TopicConfig.MAX_MESSAGE_BYTES_CONFIG))
                .findFirst()
                .map(config -> Integer.valueOf(config.value()));
    }

    /** A denied request would appear in the audit log, although the user has not asked for it. */
    private static boolean mayDescribeConfigs(BrokerProbe probe, ClusterCheck cluster, String topic) {
        var request = new MetadataRequest.Builder(new MetadataRequestData()
                .setTopics(MetadataRequest.convertToMetadataRequestTopic(List.of(topic)))
                .setAllowAutoTopicCreation(false)
                .setIncludeTopicAuthorizedOperations(true));
        return probe.ask(List.of(cluster.source()), request, 0).received().values().stream()
                .flatMap(response -> ((MetadataResponse) response).data().topics().stream())
                .anyMatch(
                        found -> (found.topicAuthorizedOperations() & 1 << AclOperation.DESCRIBE_CONFIGS.code()) != 0);
    }
}
