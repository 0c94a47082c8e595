package io.millrace.feature.queues.kafka;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.service.ShareStateCopy;
import io.millrace.feature.queues.state.ShareOffsets;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** The pages of {@link ShareStateCopy} that a mirror requests for one group. Used for a single request. */
final class RequestedPages {
    private final Map<TopicPartition, Long> fromOffsets = new HashMap<>();

    /** Reads the tag of a topic that the client may describe. Pages beyond the limit are left out. */
    void add(DescribeShareGroupOffsetsRequestTopic topic) {
        for (RawTaggedField field : topic.unknownTaggedFields()) {
            if (field.tag() == ShareStateCopy.PAGE_TAG
                    && field.size() == topic.partitions().size() * Long.BYTES) {
                ByteBuffer offsets = ByteBuffer.wrap(field.data());
                topic.partitions().stream()
                        .limit(ShareStateCopy.MAX_PAGES_PER_REQUEST - fromOffsets.size())
                        .forEachOrdered(partition -> fromOffsets.put(
                                new TopicPartition(topic.topicName(), partition), Math.max(0, offsets.getLong())));
            }
        }
    }

    /** Adds each page to the response once. */
    Future<DescribeShareGroupOffsetsResponseGroup> addTo(
            DescribeShareGroupOffsetsResponseGroup group, ShareOffsets offsets, ClusterImage image) {
        List<Future<?>> reads = new ArrayList<>();
        group.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    Long from = fromOffsets.remove(new TopicPartition(topic.topicName(), partition.partitionIndex()));
                    if (from != null) {
                        TopicId id = image.topic(topic.topicName())
                                .map(TopicRegistration::id)
                                .orElse(TopicId.ZERO);
                        reads.add(offsets.page(group.groupId(), id, partition.partitionIndex(), from)
                                .onSuccess(page -> addTo(partition, page)));
                    }
                }));
        return Future.all(reads).map(group);
    }

    /** An error also has the tag, so that the mirror does not take this broker for one without pages. */
    private static void addTo(DescribeShareGroupOffsetsResponsePartition partition, Outcome<ByteBuffer> page) {
        byte[] bytes = new byte[page.fold(ByteBuffer::remaining, error -> 0)];
        if (page instanceof Outcome.Done<ByteBuffer> done) {
            done.value().get(bytes);
        } else {
            partition
                    .setErrorCode(ErrorCodes.of(page.error().reason()).code())
                    .setErrorMessage(page.error().message());
        }
        partition.unknownTaggedFields().add(new RawTaggedField(ShareStateCopy.PAGE_TAG, bytes));
    }
}
