package io.millrace.kafka.api.group;

import static io.millrace.security.access.Operation.READ;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.group.command.ConsumerGroupDescribe;
import io.millrace.coordinator.group.command.ConsumerGroupDescribe.DescribedMember;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetCommit.PartitionOffset;
import io.millrace.coordinator.group.event.TopicPartitions;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestTopicResolver;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * OffsetCommit (key 8), versions 2-10: v5 drops the retention time, v6 adds leader epochs (KIP-320), v7 the group
 * instance ID (KIP-345), v8 is flexible, v9 supports member epochs (KIP-848), v10 uses topic IDs. Unknown and
 * unauthorized partitions are rejected here; the coordinator handles the rest.
 *
 * <p>Differs from Kafka: the ID of a topic that the caller may not describe is reported as unknown, unless the group
 * assigned it to this member, because a consumer must learn that it lost its permission.
 */
final class OffsetCommitHandler implements ApiHandler<OffsetCommitRequestData, OffsetCommitResponseData> {
    private static final int RETENTION_UNTIL = 4;
    private static final int MEMBER_EPOCHS_SINCE = 9;
    private static final int TOPIC_IDS_SINCE = 10;

    private final GroupService groups;
    private final ClusterView cluster;

    OffsetCommitHandler(GroupService groups, ClusterView cluster) {
        this.groups = groups;
        this.cluster = cluster;
    }

    @Override
    public Future<OffsetCommitResponseData> handle(RequestContext context, OffsetCommitRequestData request) {
        RequestTopicResolver asked = new RequestTopicResolver(cluster.image(), context);
        boolean hidden = context.apiVersion() >= TOPIC_IDS_SINCE
                && request.topics().stream().anyMatch(topic -> asked.isHidden(topic.topicId()));
        return hidden
                ? ownedBy(request.groupId(), request.memberId())
                        .compose(owned -> commit(context, request, asked, owned))
                : commit(context, request, asked, Set.of());
    }

    /** Returns the topics assigned to a consumer group member; none if there is no such member. */
    private Future<Set<TopicId>> ownedBy(String groupId, String memberId) {
        return groups.submit(groupId, new ConsumerGroupDescribe(groupId)).map(outcome -> {
            List<DescribedMember> members = outcome instanceof Outcome.Done<ConsumerGroupDescribe.Reply> done
                    ? done.value().members()
                    : List.of();
            return members.stream()
                    .filter(member -> member.memberId().equals(memberId))
                    .flatMap(member -> member.assignment().stream())
                    .map(TopicPartitions::topicId)
                    .collect(Collectors.toSet());
        });
    }

    /** @param owned the topics whose existence may be revealed to the caller, regardless of its current permissions */
    private Future<OffsetCommitResponseData> commit(
            RequestContext context, OffsetCommitRequestData request, RequestTopicResolver asked, Set<TopicId> owned) {
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        boolean byId = context.apiVersion() >= TOPIC_IDS_SINCE;
        PendingOffsetCommit draft = new PendingOffsetCommit(byId);
        for (OffsetCommitRequestTopic topic : request.topics()) {
            boolean lost = owned.contains(TopicIds.storageId(asked.image(), topic.topicId()))
                    && asked.isHidden(topic.topicId());
            response.topics()
                    .add(topicResponse(
                            draft,
                            topic,
                            lost
                                    ? RequestTopicResolver.unauthorized()
                                    : asked.find(READ, byId, topic.name(), topic.topicId())));
        }
        if (draft.offsets().isEmpty()) {
            return Future.succeededFuture(response);
        }
        return groups.submit(request.groupId(), command(context.apiVersion(), request, draft.offsets()))
                .map(outcome -> {
                    if (outcome instanceof Outcome.Done<OffsetCommit.Reply> done) {
                        draft.fill(done.value().partitions(), UnaryOperator.identity());
                    } else {
                        rejectAll(response, ErrorCodes.of(outcome));
                    }
                    return response;
                });
    }

    /** Includes unknown partitions, but not those that the caller may not read. */
    private static void rejectAll(OffsetCommitResponseData response, Errors error) {
        response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() != Errors.TOPIC_AUTHORIZATION_FAILED.code())
                .forEach(partition -> partition.setErrorCode(error.code()));
    }

    private static OffsetCommitResponseTopic topicResponse(
            PendingOffsetCommit draft, OffsetCommitRequestTopic topic, Outcome<TopicRegistration> registration) {
        OffsetCommitResponseTopic answer =
                new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
        for (OffsetCommitRequestPartition partition : topic.partitions()) {
            OffsetCommitResponsePartition slot =
                    new OffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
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

    private static OffsetCommit command(int version, OffsetCommitRequestData request, List<PartitionOffset> positions) {
        boolean hasRetention = version <= RETENTION_UNTIL && request.retentionTimeMs() >= 0;
        return new OffsetCommit(
                request.groupId(),
                request.memberId(),
                Optional.ofNullable(request.groupInstanceId()),
                request.generationIdOrMemberEpoch(),
                hasRetention ? Optional.of(request.retentionTimeMs()) : Optional.empty(),
                version >= MEMBER_EPOCHS_SINCE,
                positions);
    }
}
