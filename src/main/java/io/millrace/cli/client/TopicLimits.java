package io.millrace.cli.client;

import io.millrace.common.config.TimestampRetention;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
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

/**
 * The configs of a topic that limit what it accepts and keeps, read without the cost of an admin client. Immutable.
 *
 * @param maxMessageBytes the size of the largest batch
 */
public record TopicLimits(int maxMessageBytes, TimestampRetention retention) {
    private static final List<String> KEYS = List.of(
            TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.RETENTION_MS_CONFIG,
            TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG);

    /** Returns empty if the broker does not respond, or the user may not describe the topic's configs. */
    static Optional<TopicLimits> read(BrokerProbe probe, ClusterCheck cluster, String topic) {
        if (!mayDescribeConfigs(probe, cluster, topic)) {
            return Optional.empty();
        }
        DescribeConfigsResource resource = new DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(topic)
                .setConfigurationKeys(KEYS);
        var request =
                new DescribeConfigsRequest.Builder(new DescribeConfigsRequestData().setResources(List.of(resource)));
        Map<String, String> configs = probe.ask(List.of(cluster.source()), request, 0).received().values().stream()
                .flatMap(response -> ((DescribeConfigsResponse) response).data().results().stream())
                .flatMap(result -> result.configs().stream())
                .filter(config -> config.value() != null)
                .collect(Collectors.toMap(config -> config.name(), config -> config.value()));
        return Optional.ofNullable(configs.get(TopicConfig.MAX_MESSAGE_BYTES_CONFIG))
                .map(bytes -> new TopicLimits(Integer.parseInt(bytes), retention(topic, configs)));
    }

    /** Returns the limit that these configs of a topic set. */
    public static TimestampRetention retention(String topic, Map<String, String> configs) {
        return TimestampRetention.of(
                topic,
                configs.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "").contains(TopicConfig.CLEANUP_POLICY_DELETE),
                Long.parseLong(configs.getOrDefault(TopicConfig.RETENTION_MS_CONFIG, "-1")),
                "LogAppendTime".equals(configs.get(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG)));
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
