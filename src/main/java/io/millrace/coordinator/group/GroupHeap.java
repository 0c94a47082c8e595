package io.millrace.coordinator.group;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.coordinator.CoordinatorHeap.Growth;
import io.millrace.coordinator.HeapShare;
import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.command.AlterSharedTopics;
import io.millrace.coordinator.group.command.ConsumerGroupHeartbeat;
import io.millrace.coordinator.group.command.GroupCommand;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.command.LeaveGroup;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.command.SyncGroup;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.consumer.ConsumerMember;
import io.millrace.coordinator.group.event.ConsumerMemberSpec;
import io.millrace.coordinator.group.event.ShareMemberSpec;
import io.millrace.coordinator.group.event.StreamsMemberSpec;
import io.millrace.coordinator.group.migration.Groups;
import io.millrace.coordinator.group.share.ShareMember;
import io.millrace.coordinator.group.streams.StreamsGroup;
import io.millrace.coordinator.group.streams.StreamsMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Accounts for the heap used by the groups of one shard, and rejects member requests that would exceed the limit.
 * {@code OffsetAdmission} does the same for offsets. Owned by its coordinator.
 *
 * <p>A request is admitted based on its own size. State that the coordinator derives from it, such as an assignment, is
 * counted once it exists.
 */
final class GroupHeap {

    private final Groups groups;
    private final HeapShare heap;
    private final Map<String, Long> bytesByGroup = new HashMap<>();
    private long groupBytes;

    GroupHeap(Groups groups, HeapShare heap) {
        this.groups = groups;
        this.heap = heap;
    }

    /** Measures a group that may have been created, changed or removed. */
    void changed(String groupId) {
        Group group = groups.byId(groupId).orElse(null);
        long before = bytesByGroup.getOrDefault(groupId, 0L);
        if (group == null) {
            bytesByGroup.remove(groupId);
            groupBytes -= before;
        } else if (group.heapBytes() != before) {
            if (!heap.admits(Growth.NEW, 1)) {
                group.trimDiagnostics();
            }
            bytesByGroup.put(group.groupId(), group.heapBytes());
            groupBytes += group.heapBytes() - before;
        }
    }

    /** Reports the size of the shard to the broker's heap account. */
    void publish() {
        heap.resize(groupBytes + groups.offsets().heapBytes());
    }

    /** Rejects a command that needs more heap than is left. Also marks the group of a command that changes soft state. */
    Optional<OperationError> admit(GroupCommand<?> command) {
        return switch (command) {
            case JoinGroup join -> admit(join);
            case SyncGroup sync -> admit(sync);
            case ConsumerGroupHeartbeat heartbeat -> admit(heartbeat);
            case ShareGroupHeartbeat heartbeat -> admit(heartbeat);
            case StreamsGroupHeartbeat heartbeat -> admit(heartbeat);
            case AlterSharedTopics change -> admit(change);
            case LeaveGroup leave -> {
                groups.touch(leave.groupId());
                yield Optional.empty();
            }
            default -> Optional.empty();
        };
    }

    private Optional<OperationError> admit(JoinGroup join) {
        OptionalLong before = groups.classic(join.groupId())
                .map(group -> group.existingMemberBytes(join))
                .orElseGet(() -> consumer(join.groupId(), join.memberId(), join.groupInstanceId())
                        .map(member -> OptionalLong.of(member.specBytes()))
                        .orElse(OptionalLong.empty()));
        long bytes = GroupSizes.ofMember(join.memberId(), join.groupInstanceId(), join.client())
                + GroupSizes.ofProtocols(join.protocols());
        return before.isPresent()
                ? admitResize(join.groupId(), bytes - before.getAsLong())
                : admitMember(join.groupId(), bytes + HeapSizes.of(join.protocolType()));
    }

    private Optional<OperationError> admit(SyncGroup sync) {
        long bytes = sync.assignments().isEmpty()
                ? 0
                : groups.classic(sync.groupId())
                        .map(group -> group.growthByAssignments(sync.assignments()))
                        .orElse(0L);
        return admitResize(sync.groupId(), bytes);
    }

    private Optional<OperationError> admit(ConsumerGroupHeartbeat heartbeat) {
        Optional<ConsumerMember> known =
                consumer(heartbeat.groupId(), heartbeat.memberId(), heartbeat.groupInstanceId());
        Optional<ConsumerMemberSpec> spec = known.map(ConsumerMember::spec);
        long bytes = growth(heartbeat.subscribedTopicNames(), spec.map(ConsumerMemberSpec::topicNames))
                + textGrowth(heartbeat.subscribedTopicRegex(), spec.flatMap(ConsumerMemberSpec::topicRegex))
                + textGrowth(heartbeat.rackId(), spec.flatMap(ConsumerMemberSpec::rackId))
                + GroupSizes.ofMember(heartbeat.memberId(), heartbeat.groupInstanceId(), heartbeat.client())
                - spec.map(said -> GroupSizes.ofMember(heartbeat.memberId(), said.instanceId(), said.client()))
                        .orElse(0L);
        return admitHeartbeat(heartbeat.groupId(), heartbeat.memberEpoch(), known.isPresent(), bytes);
    }

    private Optional<ConsumerMember> consumer(String groupId, String memberId, Optional<String> instanceId) {
        return groups.consumer(groupId)
                .flatMap(group -> group.member(memberId).or(() -> instanceId.flatMap(group::staticMember)));
    }

    private Optional<OperationError> admit(ShareGroupHeartbeat heartbeat) {
        Optional<ShareMemberSpec> spec = groups.share(heartbeat.groupId())
                .flatMap(group -> group.member(heartbeat.memberId()))
                .map(ShareMember::spec);
        long bytes = growth(heartbeat.subscribedTopicNames(), spec.map(ShareMemberSpec::topicNames))
                + textGrowth(heartbeat.rackId(), spec.flatMap(ShareMemberSpec::rackId))
                + GroupSizes.ofMember(heartbeat.memberId(), Optional.empty(), heartbeat.client())
                - spec.map(said -> GroupSizes.ofMember(heartbeat.memberId(), Optional.empty(), said.client()))
                        .orElse(0L);
        return admitHeartbeat(heartbeat.groupId(), heartbeat.memberEpoch(), spec.isPresent(), bytes);
    }

    private Optional<OperationError> admit(StreamsGroupHeartbeat heartbeat) {
        Optional<StreamsGroup> group = groups.streams(heartbeat.groupId());
        Optional<StreamsMember> known = group.flatMap(streams -> streams.member(heartbeat.memberId())
                .or(() -> heartbeat.instanceId().flatMap(streams::staticMember)));
        long bytes = group.map(streams -> streams.growthBy(heartbeat))
                        .orElseGet(
                                () -> heartbeat.topology().map(GroupSizes::of).orElse(0L))
                + GroupSizes.ofMember(heartbeat.memberId(), heartbeat.instanceId(), heartbeat.client())
                + HeapSizes.of(heartbeat.rackId())
                + HeapSizes.of(heartbeat.processId())
                + HeapSizes.of(heartbeat.endpoint().map(StreamsMemberSpec.Endpoint::host))
                + heartbeat.tags().map(GroupSizes::of).orElse(0L)
                - known.map(StreamsMember::specBytes).orElse(0L);
        return admitHeartbeat(heartbeat.groupId(), heartbeat.memberEpoch(), known.isPresent(), bytes);
    }

    /**
     * An admin operation starts with an empty change. Rejecting a later one would leave share state that no group owns.
     */
    private Optional<OperationError> admit(AlterSharedTopics change) {
        boolean admitted = !change.added().isEmpty()
                || groups.byId(change.groupId()).isPresent()
                || heap.admits(Growth.NEW, GroupSizes.ofGroup(change.groupId()));
        return admitted
                ? Optional.empty()
                : Optional.of(heap.reject(Reason.POLICY_VIOLATION, "create share group " + change.groupId()));
    }

    private static long growth(Optional<List<String>> said, Optional<List<String>> known) {
        return said.isEmpty() ? 0 : HeapSizes.of(said.get()) - HeapSizes.of(known.orElse(List.of()));
    }

    private static long textGrowth(Optional<String> said, Optional<String> known) {
        return said.isEmpty() ? 0 : HeapSizes.of(said) - HeapSizes.of(known);
    }

    /** Epoch 0 joins and a negative epoch leaves, in all three protocols. An unknown member that does not join gets another error. */
    private Optional<OperationError> admitHeartbeat(String groupId, int memberEpoch, boolean isMember, long bytes) {
        return memberEpoch == 0 && !isMember
                ? admitMember(groupId, bytes)
                : admitResize(groupId, memberEpoch >= 0 && isMember ? bytes : 0);
    }

    private Optional<OperationError> admitMember(String groupId, long bytes) {
        Optional<Group> group = groups.byId(groupId);
        groups.touch(groupId);
        boolean admitted = group.isPresent()
                ? heap.admits(heap.additionTo(group.get().heapBytes()), bytes)
                : heap.admits(Growth.NEW, GroupSizes.ofGroup(groupId) + bytes);
        return admitted
                ? Optional.empty()
                : reject((group.isPresent() ? "add a member to group " : "create group ") + groupId);
    }

    private Optional<OperationError> admitResize(String groupId, long bytes) {
        groups.touch(groupId);
        return heap.admits(Growth.RESIZE, bytes)
                ? Optional.empty()
                : reject("store a larger subscription or assignment in group " + groupId);
    }

    /** Clients treat this error as fatal and report it. They would retry most others silently. */
    private Optional<OperationError> reject(String action) {
        return Optional.of(heap.reject(Reason.GROUP_MAX_SIZE_REACHED, action));
    }
}
