package io.millrace.feature.mirror.source;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.service.ShareStateCopy;
import io.millrace.feature.mirror.runtime.MirrorSourceException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsRequest;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * Reads the pages of {@link ShareStateCopy} from any broker of a source. Kafka's admin client cannot send tagged fields, so this has its
 * own connection. Thread-safe because a request takes the connection for itself, or opens another.
 */
final class SourceShareStates {
    private static final int CONNECT_MS = 5_000;

    private final Vertx vertx;
    private final SourceSettings settings;
    private final SourceAdmin admin;
    private final AtomicReference<@Nullable Connection> idle = new AtomicReference<>();

    private record Connection(NetworkClient client, Metrics metrics, Node node) {
        void close() {
            client.close();
            metrics.close();
        }
    }

    SourceShareStates(Vertx vertx, SourceSettings settings, SourceAdmin admin) {
        this.vertx = vertx;
        this.settings = settings;
        this.admin = admin;
    }

    Future<Map<TopicPartition, ByteBuffer>> pages(String group, Map<TopicPartition, Long> fromOffsets) {
        Connection known = idle.getAndSet(null);
        Future<DescribeShareGroupOffsetsResponseData> response = known == null
                ? connectAndSend(request(group, fromOffsets))
                : vertx.executeBlocking(() -> send(known, request(group, fromOffsets)), false)
                        .recover(broken -> connectAndSend(request(group, fromOffsets)));
        return response.map(SourceShareStates::pagesIn);
    }

    private Future<DescribeShareGroupOffsetsResponseData> connectAndSend(DescribeShareGroupOffsetsRequestData request) {
        return admin.call(client -> client.describeCluster().nodes())
                .compose(nodes -> vertx.executeBlocking(() -> send(connect(new ArrayList<>(nodes)), request), false)
                        .recover(thrown -> Future.failedFuture(
                                SourceErrors.toException(settings.link().address(), thrown))));
    }

    private Connection connect(List<Node> nodes) {
        Collections.shuffle(nodes);
        TimeoutException unreachable = new TimeoutException("failed to connect to any of " + nodes);
        for (Node node : nodes) {
            Connection connection = settings.withClientConfig(config -> {
                Metrics metrics = new Metrics();
                return new Connection(
                        SourceStream.newClient(settings.link(), config, List.of(node), new ApiVersions(), metrics),
                        metrics,
                        node);
            });
            boolean isReady = false;
            try {
                isReady = settings.plugins().call(() -> awaitReady(connection, unreachable));
                if (isReady) {
                    return connection;
                }
            } finally {
                if (!isReady) {
                    connection.close();
                }
            }
        }
        throw unreachable;
    }

    private static boolean awaitReady(Connection connection, TimeoutException unreachable) {
        try {
            return NetworkClientUtils.awaitReady(connection.client(), connection.node(), Time.SYSTEM, CONNECT_MS);
        } catch (IOException refused) {
            unreachable.addSuppressed(refused);
            return false;
        }
    }

    /** Keeps the connection for the next request, unless it fails. */
    private DescribeShareGroupOffsetsResponseData send(
            Connection connection, DescribeShareGroupOffsetsRequestData request) throws IOException {
        boolean isKept = false;
        try {
            NetworkClient client = connection.client();
            var sent = client.newClientRequest(
                    connection.node().idString(),
                    new DescribeShareGroupOffsetsRequest.Builder(request),
                    Time.SYSTEM.milliseconds(),
                    true);
            var response = NetworkClientUtils.sendAndReceive(client, sent, Time.SYSTEM);
            isKept = idle.compareAndSet(null, connection);
            return (DescribeShareGroupOffsetsResponseData)
                    response.responseBody().data();
        } finally {
            if (!isKept) {
                connection.close();
            } else if (admin.isClosed()) {
                close();
            }
        }
    }

    private static DescribeShareGroupOffsetsRequestData request(String group, Map<TopicPartition, Long> fromOffsets) {
        Map<String, List<TopicPartition>> byTopic = new HashMap<>();
        fromOffsets
                .keySet()
                .forEach(partition -> byTopic.computeIfAbsent(partition.topic(), first -> new ArrayList<>())
                        .add(partition));
        List<DescribeShareGroupOffsetsRequestTopic> topics = new ArrayList<>();
        byTopic.forEach((name, partitions) -> {
            var topic = new DescribeShareGroupOffsetsRequestTopic().setTopicName(name);
            byte[] tag = new byte[partitions.size() * Long.BYTES];
            ByteBuffer offsets = ByteBuffer.wrap(tag);
            for (TopicPartition partition : partitions) {
                topic.partitions().add(partition.partition());
                offsets.putLong(fromOffsets.getOrDefault(partition, 0L));
            }
            topic.unknownTaggedFields().add(new RawTaggedField(ShareStateCopy.PAGE_TAG, tag));
            topics.add(topic);
        });
        return new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(group)
                        .setTopics(topics)));
    }

    /**
     * Only a partition with the tag counts as an error. Kafka, which has no pages, fails the request on a broker that is not the group's
     * coordinator.
     */
    private static Map<TopicPartition, ByteBuffer> pagesIn(DescribeShareGroupOffsetsResponseData response) {
        Map<TopicPartition, ByteBuffer> pages = new HashMap<>();
        response.groups().stream()
                .flatMap(group -> group.topics().stream())
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> partition.unknownTaggedFields().stream()
                                .filter(field -> field.tag() == ShareStateCopy.PAGE_TAG)
                                .forEach(field -> pages.put(
                                        new TopicPartition(topic.topicName(), partition.partitionIndex()),
                                        pageOf(partition, field)))));
        return pages;
    }

    private static ByteBuffer pageOf(DescribeShareGroupOffsetsResponsePartition partition, RawTaggedField field) {
        if (partition.errorCode() != Errors.NONE.code()) {
            throw new MirrorSourceException(
                    "The source failed to read the state of the group's records: " + partition.errorMessage());
        }
        return ByteBuffer.wrap(field.data());
    }

    void close() {
        Connection known = idle.getAndSet(null);
        if (known != null) {
            known.close();
        }
    }
}
