package io.millrace.cli.group;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Adapts the admin client's separate share group API to the consumer group types. Confined to its command. */
final class ShareGroupAdmin {
    private final Admin admin;
    private final Set<String> known = new HashSet<>();
    private final Map<String, Map<TopicPartition, Long>> lags = new HashMap<>();

    ShareGroupAdmin(Admin admin) {
        this.admin = admin;
    }

    /** Returns whether an earlier lookup found a share group with this ID. */
    boolean isKnown(String groupId) {
        return known.contains(groupId);
    }

    /** Returns the share group with this ID, if it exists. */
    Optional<ConsumerGroupDescription> find(String groupId) throws InterruptedException, ExecutionException {
        try {
            Optional<ShareGroupDescription> group = Optional.ofNullable(
                    admin.describeShareGroups(List.of(groupId)).all().get().get(groupId));
            group.ifPresent(found -> known.add(groupId));
            return group.map(ShareGroupAdmin::toConsumerView);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException
                    || e.getCause() instanceof UnsupportedVersionException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static ConsumerGroupDescription toConsumerView(ShareGroupDescription group) {
        return new ConsumerGroupDescription(
                group.groupId(),
                false,
                group.members().stream().map(ShareGroupAdmin::toConsumerView).toList(),
                "",
                GroupType.SHARE,
                group.groupState(),
                group.coordinator(),
                Set.of(),
                Optional.of(group.groupEpoch()),
                Optional.of(group.targetAssignmentEpoch()));
    }

    private static MemberDescription toConsumerView(ShareMemberDescription member) {
        return new MemberDescription(
                member.consumerId(),
                Optional.empty(),
                member.rackId(),
                member.clientId(),
                member.host(),
                new MemberAssignment(member.assignment().topicPartitions()),
                Optional.empty(),
                Optional.of(member.memberEpoch()),
                Optional.empty());
    }

    /** Returns the share-partition start offsets, sorted by partition. */
    SortedMap<TopicPartition, OffsetAndMetadata> startOffsets(String groupId)
            throws InterruptedException, ExecutionException {
        SortedMap<TopicPartition, OffsetAndMetadata> starts = Groups.byName();
        admin.listShareGroupOffsets(Map.of(groupId, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(groupId)
                .get()
                .forEach((partition, position) -> {
                    if (position != null && position.startOffset() >= 0) {
                        starts.put(partition, new OffsetAndMetadata(position.startOffset()));
                        position.lag()
                                .ifPresent(lag -> lags.computeIfAbsent(groupId, _ -> new HashMap<>())
                                        .put(partition, lag));
                    }
                });
        return starts;
    }

    /** Returns the lag as of the last call of {@link #startOffsets}. */
    Optional<Long> lag(String groupId, TopicPartition partition) {
        return Optional.ofNullable(lags.getOrDefault(groupId, Map.of()).get(partition));
    }

    void alterOffsets(String groupId, Map<TopicPartition, Long> offsets)
            throws InterruptedException, ExecutionException {
        admin.alterShareGroupOffsets(groupId, offsets).all().get();
    }

    void delete(String groupId) throws InterruptedException, ExecutionException {
        admin.deleteShareGroups(List.of(groupId)).all().get();
    }
}
