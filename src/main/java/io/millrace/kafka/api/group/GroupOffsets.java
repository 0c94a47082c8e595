package io.millrace.kafka.api.group;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.OffsetFetch.FetchedOffset;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestTopicResolver;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;

/**
 * Builds one group's part of an OffsetFetch response. Confined to its request.
 *
 * <p>Topics that the caller may not describe, and unknown topic IDs, are handled here and listed after the others,
 * which are looked up in the group by name. A group-level error yields a response without topics.
 */
final class GroupOffsets {
    private final GroupService groups;
    private final RequestTopicResolver resolver;
    private final boolean requireStable;
    private final boolean topicsById;

    GroupOffsets(GroupService groups, RequestTopicResolver resolver, boolean requireStable, boolean topicsById) {
        this.groups = groups;
        this.resolver = resolver;
        this.requireStable = requireStable;
        this.topicsById = topicsById;
    }

    Future<OffsetFetchResponseGroup> fetch(OffsetFetchRequestGroup request) {
        if (!resolver.context().isAuthorized(DESCRIBE, GROUP, request.groupId())) {
            return Future.succeededFuture(new OffsetFetchResponseGroup()
                    .setGroupId(request.groupId())
                    .setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code()));
        }
        List<OffsetFetchResponseTopics> unknown = new ArrayList<>();
        Optional<List<TopicPartition>> wanted =
                Optional.ofNullable(request.topics()).map(topics -> resolve(topics, unknown));
        OffsetFetch command = new OffsetFetch(
                request.groupId(),
                Optional.ofNullable(request.memberId()),
                request.memberEpoch(),
                requireStable,
                wanted);
        return groups.submit(request.groupId(), command).map(outcome -> {
            OffsetFetchResponseGroup response = new OffsetFetchResponseGroup().setGroupId(request.groupId());
            if (outcome instanceof Outcome.Done<OffsetFetch.Reply> done) {
                add(response, done.value().offsets());
                response.topics().addAll(unknown);
            } else {
                response.setErrorCode(ErrorCodes.of(outcome).code());
            }
            return response;
        });
    }

    private List<TopicPartition> resolve(
            List<OffsetFetchRequestTopics> topics, List<OffsetFetchResponseTopics> unknown) {
        List<TopicPartition> wanted = new ArrayList<>();
        for (OffsetFetchRequestTopics topic : topics) {
            // A group may have committed offsets for a deleted topic.
            Outcome<String> name = topicsById
                    ? resolver.resolveById(DESCRIBE, topic.topicId()).map(TopicRegistration::name)
                    : resolver.authorizeName(DESCRIBE, topic.name());
            if (name instanceof Outcome.Done<String> known) {
                topic.partitionIndexes().forEach(partition -> wanted.add(new TopicPartition(known.value(), partition)));
            } else {
                unknown.add(topicWithError(topic, ErrorCodes.of(name).code()));
            }
        }
        return wanted;
    }

    /** A topic without offsets, with the same error at each of its partitions. */
    static OffsetFetchResponseTopics topicWithError(OffsetFetchRequestTopics topic, short error) {
        return new OffsetFetchResponseTopics()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitionIndexes().stream()
                        .map(partition -> new OffsetFetchResponsePartitions()
                                .setPartitionIndex(partition)
                                .setCommittedOffset(OffsetFetch.NO_OFFSET)
                                .setCommittedLeaderEpoch(OffsetFetch.NO_LEADER_EPOCH)
                                .setMetadata("")
                                .setErrorCode(error))
                        .toList());
    }

    /** Adds only what the caller may describe, because a request without topics returns all of the group's offsets. */
    private void add(OffsetFetchResponseGroup response, List<FetchedOffset> positions) {
        ClusterImage image = resolver.image();
        Map<String, OffsetFetchResponseTopics> byName = new LinkedHashMap<>();
        for (FetchedOffset position : positions) {
            byName.computeIfAbsent(position.partition().topic(), name -> topic(image, name))
                    .partitions()
                    .add(partition(position));
        }
        byName.values().stream()
                .filter(topic -> resolver.context().isAuthorized(DESCRIBE, TOPIC, topic.name()))
                .filter(topic -> !topicsById || !topic.topicId().equals(Uuid.ZERO_UUID))
                .forEach(response.topics()::add);
    }

    private static OffsetFetchResponseTopics topic(ClusterImage image, String name) {
        return new OffsetFetchResponseTopics()
                .setName(name)
                .setTopicId(image.topic(name)
                        .map(topic -> TopicIds.publicId(image, topic.id()))
                        .orElse(Uuid.ZERO_UUID));
    }

    private static OffsetFetchResponsePartitions partition(FetchedOffset position) {
        return new OffsetFetchResponsePartitions()
                .setPartitionIndex(position.partition().partition())
                .setCommittedOffset(position.offset())
                .setCommittedLeaderEpoch(position.leaderEpoch())
                .setMetadata(position.metadata())
                .setErrorCode(ErrorCodes.of(position.error()).code());
    }
}
