package io.millrace.feature.testing.kafka;

import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Finds the topics, groups and transactional IDs that a request names. Stateless. */
final class RequestNames {
    private static final byte GROUP_KEY = 0;
    private static final byte TRANSACTION_KEY = 1;

    private RequestNames() {}

    /** Returns the name of a topic that a request identifies by name or by ID; empty for an unknown ID. */
    static String topic(ClusterImage image, @Nullable String name, Uuid id) {
        return name != null && !name.isEmpty()
                ? name
                : image.topic(TopicIds.storageId(image, id))
                        .map(TopicRegistration::name)
                        .orElse("");
    }

    /** Returns null if requests of this API cannot be selected by topic. */
    static @Nullable Stream<String> topics(ApiMessage message, BiFunction<@Nullable String, Uuid, String> names) {
        return switch (message) {
            case ProduceRequestData request ->
                request.topicData().stream().map(topic -> names.apply(topic.name(), topic.topicId()));
            case FetchRequestData request ->
                request.topics().stream().map(topic -> names.apply(topic.topic(), topic.topicId()));
            case MetadataRequestData request ->
                Stream.ofNullable(request.topics())
                        .flatMap(List::stream)
                        .map(topic -> names.apply(topic.name(), topic.topicId()));
            case ListOffsetsRequestData request -> request.topics().stream().map(topic -> topic.name());
            case OffsetCommitRequestData request ->
                request.topics().stream().map(topic -> names.apply(topic.name(), topic.topicId()));
            case TxnOffsetCommitRequestData request ->
                request.topics().stream().map(topic -> names.apply(topic.name(), topic.topicId()));
            case CreateTopicsRequestData request -> request.topics().stream().map(topic -> topic.name());
            default -> null;
        };
    }

    /** Returns null if requests of this API cannot be selected by group. */
    static @Nullable Stream<String> groups(ApiMessage message) {
        return switch (ApiKeys.forId(message.apiKey())) {
            case FIND_COORDINATOR -> keys((FindCoordinatorRequestData) message, GROUP_KEY);
            case JOIN_GROUP -> Stream.of(((JoinGroupRequestData) message).groupId());
            case SYNC_GROUP -> Stream.of(((SyncGroupRequestData) message).groupId());
            case HEARTBEAT -> Stream.of(((HeartbeatRequestData) message).groupId());
            case LEAVE_GROUP -> Stream.of(((LeaveGroupRequestData) message).groupId());
            case CONSUMER_GROUP_HEARTBEAT -> Stream.of(((ConsumerGroupHeartbeatRequestData) message).groupId());
            case STREAMS_GROUP_HEARTBEAT -> Stream.of(((StreamsGroupHeartbeatRequestData) message).groupId());
            case SHARE_GROUP_HEARTBEAT -> Stream.of(((ShareGroupHeartbeatRequestData) message).groupId());
            case SHARE_FETCH -> Stream.ofNullable(((ShareFetchRequestData) message).groupId());
            case SHARE_ACKNOWLEDGE -> Stream.ofNullable(((ShareAcknowledgeRequestData) message).groupId());
            case OFFSET_COMMIT -> Stream.of(((OffsetCommitRequestData) message).groupId());
            case TXN_OFFSET_COMMIT -> Stream.of(((TxnOffsetCommitRequestData) message).groupId());
            case ADD_OFFSETS_TO_TXN -> Stream.of(((AddOffsetsToTxnRequestData) message).groupId());
            case OFFSET_FETCH -> {
                OffsetFetchRequestData request = (OffsetFetchRequestData) message;
                yield Stream.concat(
                        Stream.of(request.groupId()), request.groups().stream().map(group -> group.groupId()));
            }
            default -> null;
        };
    }

    /** Returns null if requests of this API cannot be selected by transactional ID. */
    static @Nullable Stream<String> transactionalIds(ApiMessage message) {
        return switch (ApiKeys.forId(message.apiKey())) {
            case FIND_COORDINATOR -> keys((FindCoordinatorRequestData) message, TRANSACTION_KEY);
            case INIT_PRODUCER_ID -> Stream.ofNullable(((InitProducerIdRequestData) message).transactionalId());
            case PRODUCE -> Stream.ofNullable(((ProduceRequestData) message).transactionalId());
            case ADD_PARTITIONS_TO_TXN ->
                Stream.of(((AddPartitionsToTxnRequestData) message).v3AndBelowTransactionalId());
            case ADD_OFFSETS_TO_TXN -> Stream.of(((AddOffsetsToTxnRequestData) message).transactionalId());
            case TXN_OFFSET_COMMIT -> Stream.of(((TxnOffsetCommitRequestData) message).transactionalId());
            case END_TXN -> Stream.of(((EndTxnRequestData) message).transactionalId());
            default -> null;
        };
    }

    private static Stream<String> keys(FindCoordinatorRequestData request, byte type) {
        return request.keyType() == type
                ? Stream.concat(Stream.of(request.key()), request.coordinatorKeys().stream())
                : Stream.empty();
    }
}
