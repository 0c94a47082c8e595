package io.millrace.kafka.api.data;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.TopicIds;
import io.millrace.kafka.protocol.SliceRecords;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchedPartition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Builds one fetch response from the results for its targets, in their order. Owned by the request; slices that are
 * left out of the response are closed.
 */
final class FetchResponseBuilder {
    private static final long UNKNOWN_OFFSET = -1;

    private final List<FetchTarget> targets;
    private final List<PartitionData> partitions;

    private FetchResponseBuilder(List<FetchTarget> targets, List<PartitionData> partitions) {
        this.targets = targets;
        this.partitions = partitions;
    }

    static FetchResponseBuilder of(
            List<FetchTarget> targets,
            List<Outcome<FetchedPartition>> outcomes,
            FetchIsolation isolation,
            boolean byId) {
        List<PartitionData> partitions = new ArrayList<>(targets.size());
        for (int i = 0; i < targets.size(); i++) {
            PartitionRead read = targets.get(i).read();
            PartitionData partition = partition(read.partition(), outcomes.get(i), isolation, byId);
            boolean unnamed = byId && read.topicId().equals(TopicId.ZERO);
            if (unnamed && partition.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
                partition.setErrorCode(Errors.UNKNOWN_TOPIC_ID.code());
            }
            partitions.add(partition);
        }
        return new FetchResponseBuilder(targets, partitions);
    }

    static FetchResponseBuilder rejected(List<FetchTarget> targets, Errors error) {
        return new FetchResponseBuilder(
                targets,
                targets.stream()
                        .map(target -> error(target.read().partition(), error))
                        .toList());
    }

    /** Builds a full response. */
    FetchResponseData buildFull(FetchSession session) {
        return respond(session, true);
    }

    /** Builds an incremental response, with only what has changed. */
    FetchResponseData buildIncremental(FetchSession session) {
        return respond(session, false);
    }

    private FetchResponseData respond(FetchSession session, boolean all) {
        List<FetchableTopicResponse> topics = new ArrayList<>();
        for (int i = 0; i < partitions.size(); i++) {
            FetchTarget target = targets.get(i);
            PartitionData partition = partitions.get(i);
            boolean news = target.updateSentState(partition);
            if (news || all) {
                topicFor(target.key(), topics).partitions().add(partition);
            } else {
                discard(partition);
            }
            if (!all && FetchTarget.sizeBytes(partition.records()) > 0) {
                session.moveToEnd(target);
            }
        }
        return new FetchResponseData().setResponses(topics);
    }

    private static void discard(PartitionData partition) {
        if (partition.records() instanceof SliceRecords slice) {
            slice.discard();
        }
    }

    /** Returns the response's last topic if it matches the key, otherwise a new one. */
    private static FetchableTopicResponse topicFor(FetchTarget.Key key, List<FetchableTopicResponse> topics) {
        if (!topics.isEmpty()) {
            FetchableTopicResponse last = topics.get(topics.size() - 1);
            if (last.topic().equals(key.topic()) && TopicIds.of(last.topicId()).equals(key.topicId())) {
                return last;
            }
        }
        FetchableTopicResponse topic =
                new FetchableTopicResponse().setTopic(key.topic()).setTopicId(TopicIds.toUuid(key.topicId()));
        topics.add(topic);
        return topic;
    }

    /** @param tagged whether the version has tagged fields */
    private static PartitionData partition(
            int index, Outcome<FetchedPartition> outcome, FetchIsolation isolation, boolean tagged) {
        if (outcome instanceof Outcome.Refused<FetchedPartition> refused) {
            return error(index, ErrorCodes.of(refused.error().reason()));
        }
        FetchedPartition fetched = outcome.orElseThrow();
        PartitionData partition = new PartitionData()
                .setPartitionIndex(index)
                .setHighWatermark(fetched.highWatermark())
                .setLastStableOffset(fetched.lastStableOffset())
                .setLogStartOffset(fetched.logStartOffset())
                .setAbortedTransactions(isolation == FetchIsolation.LAST_STABLE_OFFSET ? aborted(fetched) : null)
                .setRecords(new SliceRecords(fetched.records()));
        fetched.divergingEpoch()
                .ifPresent(end -> partition.setDivergingEpoch(
                        new EpochEndOffset().setEpoch(end.leaderEpoch()).setEndOffset(end.endOffsetExclusive())));
        fetched.preferredReadReplica().ifPresent(partition::setPreferredReadReplica);
        if (tagged && fetched.tombstoneWatermark() > 0) {
            byte[] offset = ByteBuffer.allocate(Long.BYTES)
                    .putLong(fetched.tombstoneWatermark())
                    .array();
            partition.unknownTaggedFields().add(new RawTaggedField(FetchedPartition.WATERMARK_TAG, offset));
        }
        return partition;
    }

    private static List<AbortedTransaction> aborted(FetchedPartition fetched) {
        return fetched.abortedTransactions().stream()
                .map(transaction -> new AbortedTransaction()
                        .setProducerId(transaction.producerId())
                        .setFirstOffset(transaction.firstOffset()))
                .toList();
    }

    private static PartitionData error(int index, Errors error) {
        boolean unknown = error == Errors.UNKNOWN_TOPIC_OR_PARTITION || error == Errors.UNKNOWN_TOPIC_ID;
        return new PartitionData()
                .setPartitionIndex(index)
                .setErrorCode(error.code())
                .setHighWatermark(UNKNOWN_OFFSET)
                .setAbortedTransactions(unknown ? List.of() : null) // The same values as in Kafka.
                .setRecords(MemoryRecords.EMPTY);
    }
}
