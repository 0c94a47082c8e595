package io.millrace.cli.records.consume;

import io.millrace.cli.client.BrokerProbe;
import io.millrace.cli.client.TopicWatch;
import io.millrace.common.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.jspecify.annotations.Nullable;

/**
 * Commits a member's offsets by topic ID. Kafka's consumer commits by name, so a new topic of the same name would get the
 * offsets of the deleted one. Confined to its command.
 */
final class OffsetCommits implements AutoCloseable {
    /** How long a coordinator may be silent before the brokers are asked whether it was replaced. */
    private static final int SILENCE_MS = 2_000;

    private static final long BACKOFF_MS = 100;

    private final Map<String, Object> settings;
    private final Consumer<?, ?> consumer;
    private final TopicWatch topics;
    private final Clock clock;
    private final int timeoutMs;
    private @Nullable Connection connection;

    private record Connection(Node coordinator, BrokerProbe probe) {}

    OffsetCommits(Map<String, Object> settings, Consumer<?, ?> consumer, TopicWatch topics, Clock clock) {
        this.settings = settings;
        this.consumer = consumer;
        this.topics = topics;
        this.clock = clock;
        this.timeoutMs = Integer.parseInt(String.valueOf(settings.get(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG)));
    }

    void commit(Map<TopicPartition, OffsetAndMetadata> offsets) throws InterruptedException {
        // Only the consumer can call its interceptors, and it reports an error that no retry resolves.
        if (settings.containsKey(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG) || !commitById(offsets)) {
            topics.verify();
            consumer.commitSync(offsets);
        }
    }

    private boolean commitById(Map<TopicPartition, OffsetAndMetadata> offsets) throws InterruptedException {
        Map<String, Uuid> ids = topics.ids();
        if (!offsets.keySet().stream().allMatch(partition -> ids.containsKey(partition.topic()))) {
            return false;
        }
        OffsetCommitRequest.Builder request = request(consumer.groupMetadata(), offsets, ids);
        long deadlineMs = clock.monotonicMs() + timeoutMs;
        while (true) {
            Set<Errors> errors = send(request);
            if (errors.equals(Set.of(Errors.NONE))) {
                return true;
            }
            if (errors.stream()
                    .anyMatch(error -> error != Errors.NONE && !(error.exception() instanceof RetriableException))) {
                return false;
            }
            if (!errors.contains(Errors.REQUEST_TIMED_OUT)) {
                topics.verify();
            }
            if (clock.monotonicMs() > deadlineMs) {
                throw new TimeoutException("Timed out after " + timeoutMs / 1_000 + " s while committing the offsets of"
                        + " group " + consumer.groupMetadata().groupId() + " " + errors + ".");
            }
            Thread.sleep(BACKOFF_MS);
        }
    }

    /** A slow coordinator keeps its connection and its request, so that the next call receives the response. */
    private Set<Errors> send(OffsetCommitRequest.Builder request) {
        String groupId = consumer.groupMetadata().groupId();
        if (connection == null) {
            Optional<Coordinator> found = findCoordinator(groupId, timeoutMs);
            if (found.isEmpty() || found.get().errorCode() != Errors.NONE.code()) {
                return Set.of(
                        found.map(failed -> Errors.forCode(failed.errorCode())).orElse(Errors.NETWORK_EXCEPTION));
            }
            connection = new Connection(node(found.get()), new BrokerProbe(settings, SILENCE_MS, MemoryPool.NONE));
        }
        Node coordinator = connection.coordinator();
        BrokerProbe.Responses responses = connection.probe().ask(List.of(coordinator), request, 0);
        if (responses.silent().contains(coordinator)) {
            if (findCoordinator(groupId, SILENCE_MS)
                    .filter(found -> found.errorCode() == Errors.NONE.code() && found.nodeId() != coordinator.id())
                    .isPresent()) {
                close();
            }
            return Set.of(Errors.REQUEST_TIMED_OUT);
        }
        AbstractResponse response = responses.received().get(coordinator);
        Set<Errors> errors = response == null
                ? Set.of(Errors.NETWORK_EXCEPTION)
                : response.errorCounts().keySet();
        if (!errors.equals(Set.of(Errors.NONE))) {
            close();
        }
        return errors;
    }

    private Optional<Coordinator> findCoordinator(String groupId, int waitMs) {
        var request = new FindCoordinatorRequest.Builder(new FindCoordinatorRequestData()
                .setKeyType(FindCoordinatorRequest.CoordinatorType.GROUP.id())
                .setKey(groupId));
        return topics.ask(request, waitMs).values().stream()
                .findFirst()
                .map(response ->
                        ((FindCoordinatorResponse) response).coordinators().get(0));
    }

    private static Node node(Coordinator coordinator) {
        return new Node(coordinator.nodeId(), coordinator.host(), coordinator.port());
    }

    private static OffsetCommitRequest.Builder request(
            ConsumerGroupMetadata member, Map<TopicPartition, OffsetAndMetadata> offsets, Map<String, Uuid> ids) {
        Map<String, OffsetCommitRequestTopic> byName = new HashMap<>();
        offsets.forEach((partition, offset) -> byName.computeIfAbsent(
                        partition.topic(),
                        name -> new OffsetCommitRequestTopic().setName(name).setTopicId(ids.get(name)))
                .partitions()
                .add(new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition.partition())
                        .setCommittedOffset(offset.offset())
                        .setCommittedLeaderEpoch(offset.leaderEpoch().orElse(-1))));
        return OffsetCommitRequest.Builder.forTopicIdsOrNames(new OffsetCommitRequestData()
                .setGroupId(member.groupId())
                .setMemberId(member.memberId())
                .setGenerationIdOrMemberEpoch(member.generationId())
                .setGroupInstanceId(member.groupInstanceId().orElse(null))
                .setTopics(List.copyOf(byName.values())));
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.probe().close();
            connection = null;
        }
    }
}
