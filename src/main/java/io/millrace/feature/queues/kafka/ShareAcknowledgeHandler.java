package io.millrace.feature.queues.kafka;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.partition.ShareService;
import io.millrace.feature.queues.request.ShareReply;
import io.millrace.feature.queues.request.ShareRequest;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.TopicIds;
import io.millrace.kafka.api.data.CurrentLeaders;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.PartitionData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.protocol.Errors;

/** ShareAcknowledge (key 79), versions 1-2 (KIP-932): acknowledges records; v2 renews locks (KIP-1222). */
final class ShareAcknowledgeHandler implements ApiHandler<ShareAcknowledgeRequestData, ShareAcknowledgeResponseData> {
    private static final int RENEW_SINCE = 2;

    private final ShareService shares;
    private final ClusterView cluster;

    ShareAcknowledgeHandler(ShareService shares, ClusterView cluster) {
        this.shares = shares;
        this.cluster = cluster;
    }

    @Override
    public Future<ShareAcknowledgeResponseData> handle(RequestContext context, ShareAcknowledgeRequestData request) {
        if (request.groupId() == null
                || request.groupId().isEmpty()
                || request.memberId() == null
                || request.memberId().isEmpty()) {
            return Future.succeededFuture(errorResponse(new OperationError(
                    OperationError.Reason.INVALID_REQUEST, "The group ID and the member ID must not be empty.")));
        }
        Map<PartitionId, Optional<OperationError>> answers = new LinkedHashMap<>();
        ShareRequest command = command(context, request, answers);
        return shares.acknowledge(command).map(outcome -> {
            if (outcome instanceof Outcome.Refused<ShareReply> refused) {
                return errorResponse(refused.error());
            }
            ShareReply reply = outcome.orElseThrow();
            answers.putAll(reply.acknowledged());
            return toResponse(context, reply.lockMs(), answers);
        });
    }

    private ShareRequest command(
            RequestContext context,
            ShareAcknowledgeRequestData request,
            Map<PartitionId, Optional<OperationError>> malformed) {
        Map<PartitionId, List<Acknowledgement>> acknowledgements = new LinkedHashMap<>();
        for (AcknowledgeTopic topic : request.topics()) {
            for (AcknowledgePartition partition : topic.partitions()) {
                PartitionId place = new PartitionId(
                        TopicIds.storageId(cluster.image(), topic.topicId()), partition.partitionIndex());
                AcknowledgementBatches batches =
                        new AcknowledgementBatches(context.apiVersion() >= RENEW_SINCE, request.isRenewAck());
                partition
                        .acknowledgementBatches()
                        .forEach(batch ->
                                batches.add(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
                if (batches.all() instanceof Outcome.Done<List<Acknowledgement>> said) {
                    acknowledgements.put(place, said.value());
                } else if (batches.all() instanceof Outcome.Refused<List<Acknowledgement>> refused) {
                    malformed.put(place, Optional.of(refused.error()));
                }
            }
        }
        return new ShareRequest(
                request.groupId(),
                request.memberId(),
                context.caller(),
                context.clientId() + "@" + context.clientHost(),
                context.clientAddress(),
                request.shareSessionEpoch(),
                List.of(),
                List.of(),
                acknowledgements);
    }

    private static ShareAcknowledgeResponseData errorResponse(OperationError operationError) {
        return new ShareAcknowledgeResponseData()
                .setErrorCode(ErrorCodes.of(operationError.reason()).code())
                .setErrorMessage(operationError.message());
    }

    private ShareAcknowledgeResponseData toResponse(
            RequestContext context, int lockMs, Map<PartitionId, Optional<OperationError>> answers) {
        ShareAcknowledgeResponseData response = new ShareAcknowledgeResponseData().setAcquisitionLockTimeoutMs(lockMs);
        CurrentLeaders leaders = new CurrentLeaders(cluster.newestImage(), context);
        answers.forEach((place, refusal) -> {
            Uuid topicId = TopicIds.publicId(cluster.image(), place.topicId());
            PartitionData partition = new PartitionData().setPartitionIndex(place.partition());
            refusal.ifPresent(why ->
                    partition.setErrorCode(ErrorCodes.of(why.reason()).code()).setErrorMessage(why.message()));
            if (partition.errorCode() == Errors.NOT_LEADER_OR_FOLLOWER.code()) {
                leaders.of(topicId, "", place.partition())
                        .ifPresent(known -> partition
                                .currentLeader()
                                .setLeaderId(known.leader())
                                .setLeaderEpoch(known.leaderEpoch()));
            }
            ShareAcknowledgeTopicResponse topic = response.responses().find(topicId);
            if (topic == null) {
                topic = new ShareAcknowledgeTopicResponse().setTopicId(topicId);
                response.responses().add(topic);
            }
            topic.partitions().add(partition);
        });
        leaders.endpoints()
                .forEach(leader -> response.nodeEndpoints()
                        .add(new NodeEndpoint()
                                .setNodeId(leader.nodeId())
                                .setHost(leader.host())
                                .setPort(leader.port())
                                .setRack(leader.rack().orElse(null))));
        return response;
    }
}
