package io.millrace.kafka.api.data;

import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteRecordsResponse;

/**
 * DeleteRecords (key 21), versions 0-2: advances the log start offset (KIP-107); v2 is flexible. Offset -1 means the
 * high watermark; other negative offsets are out of range. Responds when every in-sync replica has persisted its new
 * log start offset, or with REQUEST_TIMED_OUT. Kafka also waits for live out-of-sync replicas, but not for the disk.
 * Internal topics fail with INVALID_TOPIC_EXCEPTION, here even if the partition does not exist. No other known
 * difference from Kafka.
 */
final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequestData, DeleteRecordsResponseData> {
    private static final int ANY_EPOCH = -1;

    private final OffsetService offsets;

    DeleteRecordsHandler(OffsetService offsets) {
        this.offsets = offsets;
    }

    @Override
    public Future<DeleteRecordsResponseData> handle(RequestContext context, DeleteRecordsRequestData request) {
        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        List<Future<?>> pending = new ArrayList<>();
        for (DeleteRecordsTopic topic : request.topics()) {
            DeleteRecordsTopicResult answer = new DeleteRecordsTopicResult().setName(topic.name());
            response.topics().add(answer);
            boolean allowed = context.isAuthorized(DELETE, TOPIC, topic.name());
            for (DeleteRecordsPartition partition : topic.partitions()) {
                DeleteRecordsPartitionResult slot = new DeleteRecordsPartitionResult()
                        .setPartitionIndex(partition.partitionIndex())
                        .setLowWatermark(DeleteRecordsResponse.INVALID_LOW_WATERMARK);
                answer.partitions().add(slot);
                if (!allowed) {
                    slot.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
                    continue;
                }
                if (InternalTopics.contains(topic.name())) {
                    slot.setErrorCode(Errors.INVALID_TOPIC_EXCEPTION.code());
                    continue;
                }
                PartitionRef ref = new PartitionRef(TopicId.ZERO, topic.name(), partition.partitionIndex(), ANY_EPOCH);
                pending.add(offsets.deleteRecords(ref, partition.offset(), request.timeoutMs())
                        .onSuccess(outcome -> fill(slot, outcome)));
            }
        }
        return Future.all(pending).map(ignored -> response);
    }

    private static void fill(DeleteRecordsPartitionResult slot, Outcome<Long> outcome) {
        if (outcome instanceof Outcome.Refused<Long> refused) {
            Errors error = ErrorCodes.of(refused.error().reason());
            slot.setErrorCode(error.code());
            return;
        }
        slot.setLowWatermark(outcome.orElseThrow());
    }
}
