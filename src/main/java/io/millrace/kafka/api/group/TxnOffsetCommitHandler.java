package io.millrace.kafka.api.group;

import static io.millrace.security.access.Operation.READ;

import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetCommit.PartitionOffset;
import io.millrace.coordinator.group.command.OffsetTransaction;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestTopicResolver;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * TxnOffsetCommit (key 28), versions 0-6: v2 adds leader epochs, v3 adds the member and its generation (KIP-447) and is
 * flexible, v4 may return TRANSACTION_ABORTABLE, v5 adds the group to the transaction implicitly (both KIP-890), v6
 * uses topic IDs. No known difference from Kafka.
 */
final class TxnOffsetCommitHandler implements ApiHandler<TxnOffsetCommitRequestData, TxnOffsetCommitResponseData> {
    private static final int ABORTABLE_SINCE = 4;
    private static final int ADDS_GROUP_SINCE = 5;
    private static final int TOPIC_IDS_SINCE = 6;

    private final GroupService groups;
    private final ClusterView cluster;

    TxnOffsetCommitHandler(GroupService groups, ClusterView cluster) {
        this.groups = groups;
        this.cluster = cluster;
    }

    @Override
    public Future<TxnOffsetCommitResponseData> handle(RequestContext context, TxnOffsetCommitRequestData request) {
        int version = context.apiVersion();
        TxnOffsetCommitResponseData response = new TxnOffsetCommitResponseData();
        RequestTopicResolver asked = new RequestTopicResolver(cluster.image(), context);
        boolean byId = version >= TOPIC_IDS_SINCE;
        PendingOffsetCommit draft = new PendingOffsetCommit(byId);
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            response.topics().add(topicResponse(draft, topic, asked.find(READ, byId, topic.name(), topic.topicId())));
        }
        if (draft.offsets().isEmpty()) {
            return Future.succeededFuture(response);
        }
        if (request.groupId().isEmpty()) {
            draft.rejectAll(Errors.INVALID_GROUP_ID);
            return Future.succeededFuture(response);
        }
        return groups.submit(request.groupId(), command(version, request, draft.offsets()))
                .map(outcome -> {
                    if (outcome instanceof Outcome.Done<OffsetCommit.Reply> done) {
                        draft.fill(done.value().partitions(), error -> errorForVersion(version, error));
                    } else {
                        draft.rejectAll(errorForVersion(version, ErrorCodes.of(outcome)));
                    }
                    return response;
                });
    }

    private static TxnOffsetCommitResponseTopic topicResponse(
            PendingOffsetCommit draft, TxnOffsetCommitRequestTopic topic, Outcome<TopicRegistration> registration) {
        TxnOffsetCommitResponseTopic answer =
                new TxnOffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
        for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
            TxnOffsetCommitResponsePartition slot =
                    new TxnOffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
            answer.partitions().add(slot);
            draft.add(
                    registration,
                    partition.partitionIndex(),
                    partition.committedOffset(),
                    partition.committedLeaderEpoch(),
                    Optional.ofNullable(partition.committedMetadata()),
                    slot::setErrorCode);
        }
        return answer;
    }

    private static OffsetCommit command(
            int version, TxnOffsetCommitRequestData request, List<PartitionOffset> positions) {
        OffsetTransaction transaction = new OffsetTransaction(
                request.transactionalId(), request.producerId(), request.producerEpoch(), version >= ADDS_GROUP_SINCE);
        return new OffsetCommit(
                request.groupId(),
                request.memberId(),
                Optional.ofNullable(request.groupInstanceId()),
                request.generationIdOrMemberEpoch(),
                Optional.empty(),
                Optional.of(transaction),
                version >= TOPIC_IDS_SINCE,
                positions);
    }

    /** Maps an error to one that the request version supports. */
    private static Errors errorForVersion(int version, Errors error) {
        return switch (error) {
            case TRANSACTION_ABORTABLE -> version >= ABORTABLE_SINCE ? error : Errors.INVALID_TXN_STATE;
            case CONCURRENT_TRANSACTIONS -> version >= ADDS_GROUP_SINCE ? error : Errors.COORDINATOR_NOT_AVAILABLE;
            case STALE_MEMBER_EPOCH, GROUP_ID_NOT_FOUND ->
                version >= TOPIC_IDS_SINCE ? error : Errors.ILLEGAL_GENERATION;
            default -> error;
        };
    }
}
