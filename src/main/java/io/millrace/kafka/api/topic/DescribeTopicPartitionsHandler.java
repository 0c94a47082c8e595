package io.millrace.kafka.api.topic;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.AuthorizedOperations;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestTopicResolver;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.topic.TopicNames;
import io.vertx.core.Future;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeTopicPartitions (key 75), version 0 (KIP-966): returns topics by name in pages, each starting at the previous
 * page's cursor. An empty list requests all topics. No known difference from Kafka.
 */
final class DescribeTopicPartitionsHandler
        implements ApiHandler<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> {
    private final ClusterView cluster;
    private final ConfigService configs;

    DescribeTopicPartitionsHandler(ClusterView cluster, ConfigService configs) {
        this.cluster = cluster;
        this.configs = configs;
    }

    @Override
    public Future<DescribeTopicPartitionsResponseData> handle(
            RequestContext context, DescribeTopicPartitionsRequestData request) {
        if (request.cursor() != null && !isValid(request)) {
            DescribeTopicPartitionsResponseData refused = new DescribeTopicPartitionsResponseData();
            request.topics().stream()
                    .map(TopicRequest::name)
                    .distinct()
                    .forEach(name -> refused.topics().add(failed(name, Errors.INVALID_REQUEST)));
            return Future.succeededFuture(refused);
        }
        int most = Math.max(
                1,
                Math.min(request.responsePartitionLimit(), configs.effective().maxRequestPartitionSizeLimit()));
        return Future.succeededFuture(page(new RequestTopicResolver(cluster.image(), context), request, most));
    }

    private static boolean isValid(DescribeTopicPartitionsRequestData request) {
        List<TopicRequest> topics = request.topics();
        return request.cursor().partitionIndex() >= 0
                && (topics.isEmpty()
                        || topics.stream()
                                .anyMatch(topic ->
                                        topic.name().equals(request.cursor().topicName())));
    }

    private static DescribeTopicPartitionsResponseData page(
            RequestTopicResolver asked, DescribeTopicPartitionsRequestData request, int most) {
        DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        int left = most;
        for (String name : names(asked, request)) {
            if (left == 0) {
                return response.setNextCursor(cursor(name, 0));
            }
            if (!(asked.resolveByName(DESCRIBE, name) instanceof Outcome.Done<TopicRegistration> topic)) {
                response.topics().add(unknown(asked.context(), name));
                continue;
            }
            int partitions = topic.value().partitions().size();
            int first = Math.min(firstPartition(request, name), partitions);
            int end = first + Math.min(left, partitions - first);
            response.topics().add(found(asked, topic.value(), first, end));
            left -= end - first;
            if (end < partitions) {
                return response.setNextCursor(cursor(name, end));
            }
        }
        return response;
    }

    /** Returns the topics of this page and later pages, sorted by name. */
    private static List<String> names(RequestTopicResolver asked, DescribeTopicPartitionsRequestData request) {
        Stream<String> names = request.topics().isEmpty()
                ? asked.image()
                        .topicsAndViews()
                        .map(TopicRegistration::name)
                        .filter(name -> asked.context().isAuthorized(DESCRIBE, TOPIC, name))
                : request.topics().stream().map(TopicRequest::name).distinct();
        String from = request.cursor() == null ? "" : request.cursor().topicName();
        return names.filter(name -> name.compareTo(from) >= 0).sorted().toList();
    }

    private static int firstPartition(DescribeTopicPartitionsRequestData request, String name) {
        return request.cursor() != null && request.cursor().topicName().equals(name)
                ? request.cursor().partitionIndex()
                : 0;
    }

    private static Cursor cursor(String topic, int partition) {
        return new Cursor().setTopicName(topic).setPartitionIndex(partition);
    }

    private static DescribeTopicPartitionsResponseTopic unknown(RequestContext context, String name) {
        if (!context.isAuthorized(DESCRIBE, TOPIC, name)) {
            return failed(name, Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        Errors error = TopicNames.validationError(name).isPresent()
                ? Errors.INVALID_TOPIC_EXCEPTION
                : Errors.UNKNOWN_TOPIC_OR_PARTITION;
        return failed(name, error).setTopicAuthorizedOperations(AuthorizedOperations.of(context.access(), TOPIC, name));
    }

    private static DescribeTopicPartitionsResponseTopic failed(String name, Errors error) {
        return new DescribeTopicPartitionsResponseTopic()
                .setName(name)
                .setErrorCode(error.code())
                .setIsInternal(InternalTopics.contains(name));
    }

    private static DescribeTopicPartitionsResponseTopic found(
            RequestTopicResolver asked, TopicRegistration topic, int first, int endExclusive) {
        return new DescribeTopicPartitionsResponseTopic()
                .setName(topic.name())
                .setTopicId(TopicIds.publicId(asked.image(), topic.id()))
                .setIsInternal(InternalTopics.contains(topic.name()))
                .setTopicAuthorizedOperations(
                        AuthorizedOperations.of(asked.context().access(), TOPIC, topic.name()))
                .setPartitions(topic.partitions().subList(first, endExclusive).stream()
                        .map(partition -> partition(asked.image(), partition))
                        .toList());
    }

    private static DescribeTopicPartitionsResponsePartition partition(
            ClusterImage image, PartitionRegistration partition) {
        return new DescribeTopicPartitionsResponsePartition()
                .setPartitionIndex(partition.partition())
                .setLeaderId(partition.leader())
                .setLeaderEpoch(partition.leaderEpoch())
                .setReplicaNodes(partition.replicas())
                .setIsrNodes(partition.isr())
                .setOfflineReplicas(image.offlineReplicas(partition))
                .setEligibleLeaderReplicas(partition.elr())
                .setLastKnownElr(List.of());
    }
}
