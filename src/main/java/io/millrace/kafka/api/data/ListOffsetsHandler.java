package io.millrace.kafka.api.data;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.TOPIC;
import static org.apache.kafka.common.requests.ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP;
import static org.apache.kafka.common.requests.ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP;
import static org.apache.kafka.common.requests.ListOffsetsRequest.EARLIEST_TIMESTAMP;
import static org.apache.kafka.common.requests.ListOffsetsRequest.LATEST_TIERED_TIMESTAMP;
import static org.apache.kafka.common.requests.ListOffsetsRequest.LATEST_TIMESTAMP;
import static org.apache.kafka.common.requests.ListOffsetsRequest.MAX_TIMESTAMP;

import io.millrace.common.Outcome;
import io.millrace.common.TimestampOffset;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.service.OffsetLookups;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.Errors;

/**
 * ListOffsets (key 2), versions 1-11: v2 adds the isolation level, v4 the leader epoch, v6 is flexible. New lookups
 * came with v7 (max timestamp, KIP-734), v8 (earliest local, KIP-405), v9 (latest tiered, KIP-1005) and v11 (earliest
 * pending upload, KIP-1023); using one in an earlier version is UNSUPPORTED_VERSION.
 *
 * <p>Without tiered storage, earliest local equals earliest, and latest tiered and earliest pending upload find
 * nothing, as in Kafka. A duplicate partition gets one result, INVALID_REQUEST. No known difference from Kafka.
 */
final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequestData, ListOffsetsResponseData> {
    private static final int CONSUMER = -1;
    private static final short LEADER_EPOCH_SINCE = 4;

    private final OffsetService offsets;
    private final OffsetLookups lookups;

    ListOffsetsHandler(OffsetService offsets, OffsetLookups lookups) {
        this.lookups = lookups;
        this.offsets = offsets;
    }

    @Override
    public Future<ListOffsetsResponseData> handle(RequestContext context, ListOffsetsRequestData request) {
        FetchIsolation isolation = isolation(request);
        Map<String, List<ListOffsetsPartition>> asked = new LinkedHashMap<>();
        for (ListOffsetsTopic topic : request.topics()) {
            asked.computeIfAbsent(topic.name(), name -> new ArrayList<>()).addAll(topic.partitions());
        }
        List<ListOffsetsTopicResponse> topics = new ArrayList<>(asked.size());
        List<Future<?>> pending = new ArrayList<>();
        asked.forEach((topic, partitions) -> {
            ListOffsetsTopicResponse answer = new ListOffsetsTopicResponse().setName(topic);
            topics.add(answer);
            boolean allowed = context.isAuthorized(DESCRIBE, TOPIC, topic);
            Set<Integer> twice = duplicates(partitions);
            Set<Integer> answered = new HashSet<>();
            for (ListOffsetsPartition partition : partitions) {
                if (answered.add(partition.partitionIndex())) {
                    ListOffsetsPartitionResponse slot =
                            new ListOffsetsPartitionResponse().setPartitionIndex(partition.partitionIndex());
                    answer.partitions().add(slot);
                    if (!allowed) {
                        pending.add(reject(slot, Errors.TOPIC_AUTHORIZATION_FAILED));
                    } else if (twice.contains(partition.partitionIndex())) {
                        pending.add(reject(slot, Errors.INVALID_REQUEST));
                    } else {
                        pending.add(find(context, topic, partition, isolation, slot));
                    }
                }
            }
        });
        return Future.all(pending).map(ignored -> new ListOffsetsResponseData().setTopics(topics));
    }

    private static FetchIsolation isolation(ListOffsetsRequestData request) {
        if (request.replicaId() != CONSUMER) {
            return FetchIsolation.LOG_END;
        }
        return request.isolationLevel() == IsolationLevel.READ_COMMITTED.id()
                ? FetchIsolation.LAST_STABLE_OFFSET
                : FetchIsolation.HIGH_WATERMARK;
    }

    private static Set<Integer> duplicates(List<ListOffsetsPartition> partitions) {
        Set<Integer> seen = new HashSet<>();
        Set<Integer> twice = new HashSet<>();
        for (ListOffsetsPartition partition : partitions) {
            if (!seen.add(partition.partitionIndex())) {
                twice.add(partition.partitionIndex());
            }
        }
        return twice;
    }

    private Future<?> find(
            RequestContext context,
            String topic,
            ListOffsetsPartition partition,
            FetchIsolation isolation,
            ListOffsetsPartitionResponse slot) {
        short version = context.apiVersion();
        long timestamp = partition.timestamp();
        if (version < firstVersionOf(timestamp)) {
            return reject(slot, Errors.UNSUPPORTED_VERSION);
        }
        PartitionRef ref =
                new PartitionRef(TopicId.ZERO, topic, partition.partitionIndex(), partition.currentLeaderEpoch());
        return offsets.find(ref, query(timestamp, isolation)).onSuccess(outcome -> {
            fill(version, slot, outcome);
            IsolatedBroker.redirectIfRejected(context, List.of(outcome));
            lookups.add(
                    new TopicPartition(topic, partition.partitionIndex()),
                    context.clientId(),
                    "/" + context.clientHost(),
                    timestamp,
                    slot.offset());
        });
    }

    private static int firstVersionOf(long timestamp) {
        if (timestamp >= EARLIEST_TIMESTAMP) {
            return 1;
        }
        if (timestamp == MAX_TIMESTAMP) {
            return 7;
        }
        if (timestamp == EARLIEST_LOCAL_TIMESTAMP) {
            return 8;
        }
        if (timestamp == LATEST_TIERED_TIMESTAMP) {
            return 9;
        }
        return timestamp == EARLIEST_PENDING_UPLOAD_TIMESTAMP ? 11 : Short.MAX_VALUE;
    }

    private static OffsetQuery query(long timestamp, FetchIsolation isolation) {
        if (timestamp == LATEST_TIMESTAMP) {
            return new OffsetQuery.Latest(isolation);
        }
        if (timestamp == EARLIEST_TIMESTAMP) {
            return new OffsetQuery.Earliest();
        }
        if (timestamp == EARLIEST_LOCAL_TIMESTAMP) {
            return new OffsetQuery.EarliestLocal();
        }
        if (timestamp == LATEST_TIERED_TIMESTAMP) {
            return new OffsetQuery.LatestTiered();
        }
        if (timestamp == EARLIEST_PENDING_UPLOAD_TIMESTAMP) {
            return new OffsetQuery.EarliestPendingUpload();
        }
        return timestamp == MAX_TIMESTAMP
                ? new OffsetQuery.MaxTimestamp(isolation)
                : new OffsetQuery.AtTimestamp(timestamp, isolation);
    }

    private static void fill(short version, ListOffsetsPartitionResponse slot, Outcome<TimestampOffset> outcome) {
        if (outcome instanceof Outcome.Refused<TimestampOffset> refused) {
            slot.setErrorCode(ErrorCodes.of(refused.error().reason()).code());
            return;
        }
        TimestampOffset found = outcome.orElseThrow();
        slot.setTimestamp(found.timestampMs()).setOffset(found.offset());
        if (version >= LEADER_EPOCH_SINCE) {
            slot.setLeaderEpoch(found.leaderEpoch());
        }
    }

    private static Future<?> reject(ListOffsetsPartitionResponse slot, Errors error) {
        slot.setErrorCode(error.code());
        return Future.succeededFuture();
    }
}
