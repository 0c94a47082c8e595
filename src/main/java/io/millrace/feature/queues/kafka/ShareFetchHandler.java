package io.millrace.feature.queues.kafka;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.partition.ShareService;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.request.ShareFetchResult;
import io.millrace.feature.queues.request.ShareReply;
import io.millrace.feature.queues.request.ShareRequest;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.TopicIds;
import io.millrace.kafka.api.data.CurrentLeaders;
import io.millrace.kafka.protocol.SliceRecords;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * ShareFetch (key 78), versions 1-2 (KIP-932): acknowledges records and acquires new ones; v2 can request an exact
 * record count (KIP-1206) and renews locks (KIP-1222). Differs from Kafka: once there is any data, the response does
 * not wait for {@code MinBytes}.
 */
final class ShareFetchHandler implements ApiHandler<ShareFetchRequestData, ShareFetchResponseData> {
    private static final int RENEW_SINCE = 2;
    private static final byte RECORD_LIMIT = 1;

    private final ShareService shares;
    private final ClusterView cluster;
    private final int maxBytes;

    /** @param maxBytes the maximum size of one response: {@code fetch.max.bytes} */
    ShareFetchHandler(ShareService shares, ClusterView cluster, int maxBytes) {
        this.shares = shares;
        this.cluster = cluster;
        this.maxBytes = maxBytes;
    }

    @Override
    public Future<ShareFetchResponseData> handle(RequestContext context, ShareFetchRequestData request) {
        Optional<String> wrong = validate(request);
        if (wrong.isPresent()) {
            return Future.succeededFuture(
                    errorResponse(new OperationError(OperationError.Reason.INVALID_REQUEST, wrong.get())));
        }
        Map<PartitionId, Optional<OperationError>> malformed = new LinkedHashMap<>();
        ShareRequest command = command(context, request, malformed);
        ShareFetchParams wishes = request.isRenewAck()
                ? ShareFetchParams.NOTHING
                : new ShareFetchParams(
                        Math.max(0, request.maxWaitMs()),
                        request.minBytes(),
                        Math.min(Math.max(0, request.maxBytes()), maxBytes),
                        Math.max(0, request.maxRecords()),
                        Math.max(1, request.batchSize()),
                        request.shareAcquireMode() == RECORD_LIMIT);
        Future<Outcome<ShareReply>> fetched = shares.fetch(command, wishes);
        if (command.sessionEpoch() == ShareRequest.INITIAL) {
            // Registered after the request, so that the session also ends if its connection closed before it began.
            context.onClose(List.of(command.groupId(), command.memberId()), () -> shares.onDisconnect(command));
        }
        return fetched.map(outcome -> {
            if (outcome instanceof Outcome.Refused<ShareReply> refused) {
                return errorResponse(refused.error());
            }
            ShareReply reply = outcome.orElseThrow();
            malformed.putAll(reply.acknowledged());
            // A session's first response lists every requested partition, as in Kafka.
            List<PartitionId> named = command.sessionEpoch() == ShareRequest.INITIAL ? command.added() : List.of();
            return toResponse(context, reply, malformed, named);
        });
    }

    private static Optional<String> validate(ShareFetchRequestData request) {
        if (request.groupId() == null || request.groupId().isEmpty()) {
            return Optional.of("The group ID must not be empty.");
        }
        if (request.memberId() == null || request.memberId().isEmpty()) {
            return Optional.of("The member ID must not be empty.");
        }
        boolean wants = request.maxBytes() != 0
                || request.minBytes() != 0
                || request.maxRecords() != 0
                || request.maxWaitMs() != 0;
        return request.isRenewAck() && wants
                ? Optional.of(
                        "A request that renews acquisition locks cannot fetch records: MaxBytes, MinBytes, MaxRecords"
                                + " and MaxWaitMs must be 0.")
                : Optional.empty();
    }

    private ShareRequest command(
            RequestContext context,
            ShareFetchRequestData request,
            Map<PartitionId, Optional<OperationError>> malformed) {
        List<PartitionId> added = new ArrayList<>();
        Map<PartitionId, List<Acknowledgement>> acknowledgements = new LinkedHashMap<>();
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition partition : topic.partitions()) {
                PartitionId place = new PartitionId(
                        TopicIds.storageId(cluster.image(), topic.topicId()), partition.partitionIndex());
                added.add(place);
                AcknowledgementBatches batches =
                        new AcknowledgementBatches(context.apiVersion() >= RENEW_SINCE, request.isRenewAck());
                partition
                        .acknowledgementBatches()
                        .forEach(batch ->
                                batches.add(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
                if (!partition.acknowledgementBatches().isEmpty()) {
                    if (batches.all() instanceof Outcome.Done<List<Acknowledgement>> said) {
                        acknowledgements.put(place, said.value());
                    } else if (batches.all() instanceof Outcome.Refused<List<Acknowledgement>> refused) {
                        malformed.put(place, Optional.of(refused.error()));
                    }
                }
            }
        }
        List<PartitionId> forgotten = request.forgottenTopicsData().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition ->
                                new PartitionId(TopicIds.storageId(cluster.image(), topic.topicId()), partition)))
                .toList();
        return new ShareRequest(
                request.groupId(),
                request.memberId(),
                context.caller(),
                context.clientId() + "@" + context.clientHost(),
                context.clientAddress(),
                request.shareSessionEpoch(),
                added,
                forgotten,
                acknowledgements);
    }

    private static ShareFetchResponseData errorResponse(OperationError operationError) {
        return new ShareFetchResponseData()
                .setErrorCode(ErrorCodes.of(operationError.reason()).code())
                .setErrorMessage(operationError.message());
    }

    private ShareFetchResponseData toResponse(
            RequestContext context,
            ShareReply reply,
            Map<PartitionId, Optional<OperationError>> acknowledged,
            List<PartitionId> named) {
        Map<PartitionId, PartitionData> partitions = new LinkedHashMap<>();
        reply.records().forEach(records -> partitions.put(records.partitionId(), partition(records)));
        named.forEach(place -> partitions.computeIfAbsent(place, ShareFetchHandler::nothing));
        acknowledged.forEach((place, refusal) -> {
            PartitionData partition = partitions.computeIfAbsent(place, ShareFetchHandler::nothing);
            refusal.ifPresent(why -> partition
                    .setAcknowledgeErrorCode(ErrorCodes.of(why.reason()).code())
                    .setAcknowledgeErrorMessage(why.message()));
        });
        ShareFetchResponseData response = new ShareFetchResponseData().setAcquisitionLockTimeoutMs(reply.lockMs());
        CurrentLeaders leaders = new CurrentLeaders(cluster.newestImage(), context);
        partitions.forEach((place, partition) -> {
            Uuid topicId = TopicIds.publicId(cluster.image(), place.topicId());
            ShareFetchableTopicResponse topic = response.responses().find(topicId);
            if (topic == null) {
                topic = new ShareFetchableTopicResponse().setTopicId(topicId);
                response.responses().add(topic);
            }
            topic.partitions().add(partition);
            if (isLeaderError(partition.errorCode()) || isLeaderError(partition.acknowledgeErrorCode())) {
                leaders.of(topicId, "", place.partition())
                        .ifPresent(known -> partition
                                .currentLeader()
                                .setLeaderId(known.leader())
                                .setLeaderEpoch(known.leaderEpoch()));
            }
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

    private static PartitionData nothing(PartitionId place) {
        return new PartitionData().setPartitionIndex(place.partition()).setRecords(MemoryRecords.EMPTY);
    }

    private static boolean isLeaderError(short errorCode) {
        return errorCode == Errors.NOT_LEADER_OR_FOLLOWER.code() || errorCode == Errors.FENCED_LEADER_EPOCH.code();
    }

    private static PartitionData partition(ShareFetchResult records) {
        PartitionData partition =
                new PartitionData().setPartitionIndex(records.partitionId().partition());
        if (records.error().isPresent()) {
            OperationError operationError = records.error().get();
            return partition
                    .setErrorCode(ErrorCodes.of(operationError.reason()).code())
                    .setErrorMessage(operationError.message())
                    .setRecords(MemoryRecords.EMPTY);
        }
        return partition
                .setRecords(new SliceRecords(records.records()))
                .setAcquiredRecords(records.acquired().stream()
                        .map(run -> new AcquiredRecords()
                                .setFirstOffset(run.first())
                                .setLastOffset(run.last())
                                .setDeliveryCount((short) run.deliveries()))
                        .toList());
    }
}
