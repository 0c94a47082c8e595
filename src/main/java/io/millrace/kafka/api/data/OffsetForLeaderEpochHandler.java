package io.millrace.kafka.api.data;

import static io.millrace.security.access.Operation.CLUSTER_ACTION;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.EpochEnd;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * OffsetForLeaderEpoch (key 23), versions 2-4: returns the end offset of an epoch in the leader's log, so that a client
 * can detect truncation (KIP-320); v3 distinguishes followers from consumers, v4 is flexible. The API was originally
 * for brokers, so a caller with broker permissions needs none on the topics. No known difference from Kafka.
 */
final class OffsetForLeaderEpochHandler
        implements ApiHandler<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> {
    private final OffsetService offsets;

    OffsetForLeaderEpochHandler(OffsetService offsets) {
        this.offsets = offsets;
    }

    @Override
    public Future<OffsetForLeaderEpochResponseData> handle(
            RequestContext context, OffsetForLeaderEpochRequestData request) {
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        List<Future<?>> pending = new ArrayList<>();
        boolean broker = context.access().allowsOnCluster(CLUSTER_ACTION);
        for (OffsetForLeaderTopic topic : request.topics()) {
            OffsetForLeaderTopicResult answer = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            response.topics().add(answer);
            boolean allowed = broker || context.isAuthorized(DESCRIBE, TOPIC, topic.topic());
            for (OffsetForLeaderPartition partition : topic.partitions()) {
                EpochEndOffset slot = new EpochEndOffset().setPartition(partition.partition());
                answer.partitions().add(slot);
                if (!allowed) {
                    slot.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
                    continue;
                }
                PartitionRef ref = new PartitionRef(
                        TopicId.ZERO, topic.topic(), partition.partition(), partition.currentLeaderEpoch());
                pending.add(
                        offsets.endOffsetForEpoch(ref, partition.leaderEpoch()).onSuccess(outcome -> {
                            fill(slot, outcome);
                            IsolatedBroker.redirectIfRejected(context, List.of(outcome));
                        }));
            }
        }
        return Future.all(pending).map(ignored -> response);
    }

    private static void fill(EpochEndOffset slot, Outcome<EpochEnd> outcome) {
        if (outcome instanceof Outcome.Refused<EpochEnd> refused) {
            slot.setErrorCode(ErrorCodes.of(refused.error().reason()).code());
            return;
        }
        EpochEnd end = outcome.orElseThrow();
        slot.setLeaderEpoch(end.leaderEpoch()).setEndOffset(end.endOffsetExclusive());
    }
}
