package io.millrace.coordinator.group.streams;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.WrappingEpoch;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.common.MemberTable;
import io.millrace.coordinator.group.common.RebalanceLog;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.CurrentTaskAssignment;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ReconciliationState;
import io.millrace.coordinator.group.event.StreamsGroupEvent;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A Kafka Streams application whose tasks the coordinator assigns (KIP-1071). Owned by the worker of its shard. All
 * state except {@link #softState} is durable and changes only through {@link #apply}.
 *
 * <p>The group epoch is bumped when members, topics or configs change. The assignment epoch follows it once a target
 * assignment is computed, and each member's epoch follows that. A task is active on at most one member.
 */
public final class StreamsGroup implements Group {
    /** Kafka's topology epoch for "no topology". */
    static final int NO_TOPOLOGY = -1;

    /** The member epoch before the first target assignment. Epoch 0 would mean a join. */
    private static final int NO_TARGET = 1;

    /** The size of the collections that a classic group does not have. */
    private static final int EXTRA_BYTES = 600;

    private final String groupId;
    private final MemberTable<StreamsMember> members = new MemberTable<>(StreamsMember::heapBytes);
    private final RebalanceLog history = new RebalanceLog();
    private final StreamsSoftState softState = new StreamsSoftState();
    private Optional<StreamsTopology> topology = Optional.empty();
    private StreamsGroupEvent.GroupEpoch epochEvent;
    private int targetEpoch = NO_TARGET;
    private long targetComputedMs;
    private long topologyBytes;

    public StreamsGroup(String groupId) {
        this.groupId = groupId;
        this.epochEvent = new StreamsGroupEvent.GroupEpoch(groupId, 0, 0, NO_TOPOLOGY, Collections.emptySortedMap());
    }

    /** Returns the error for an existing group of another type. */
    public static OperationError wrongTypeError(Group group) {
        return new OperationError(Reason.GROUP_ID_NOT_FOUND, "Group " + group.groupId() + " is not a streams group.");
    }

    public void apply(StreamsGroupEvent event) {
        switch (event) {
            case StreamsGroupEvent.GroupEpoch group -> epochEvent = group;
            case StreamsGroupEvent.TopologyStored stored -> {
                topology = Optional.of(stored.topology());
                topologyBytes = GroupSizes.of(stored.topology());
            }
            case StreamsGroupEvent.TargetEpoch target -> {
                targetEpoch = target.epoch();
                targetComputedMs = target.assignedMs();
            }
            case StreamsGroupEvent.MemberSpecified member ->
                updateMember(member.memberId(), before -> before.with(member.spec()));
            case StreamsGroupEvent.TargetAssigned target ->
                updateMember(target.memberId(), before -> before.with(target.target()));
            case StreamsGroupEvent.MemberProgressed member ->
                updateMember(member.memberId(), before -> before.with(member.progress()));
            // Compaction may have left only a tombstone, so it must not create a member.
            case StreamsGroupEvent.TopologyForgotten _ -> {
                topology = Optional.empty();
                topologyBytes = 0;
            }
            case StreamsGroupEvent.TargetForgotten _ -> {
                targetEpoch = NO_TARGET;
                targetComputedMs = 0;
            }
            case StreamsGroupEvent.MemberForgotten member -> {
                members.remove(member.memberId());
                softState.removeMember(member.memberId());
            }
            case StreamsGroupEvent.MemberTargetForgotten target ->
                members.update(target.memberId(), member -> member.with(Tasks.NONE));
            case StreamsGroupEvent.MemberProgressForgotten progress ->
                members.update(progress.memberId(), member -> member.with(CurrentTaskAssignment.NEW));
            case StreamsGroupEvent.GroupForgotten _ -> {} // The caller removes the group.
        }
    }

    private void updateMember(String memberId, UnaryOperator<StreamsMember> updateMember) {
        if (members.isEmpty()) {
            targetComputedMs = 0; // The first member must not wait for the assignment interval.
        }
        members.put(memberId, updateMember.apply(members.getOrDefault(memberId, StreamsMember.placeholder(memberId))));
    }

    public Optional<StreamsMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    public Optional<StreamsMember> staticMember(String instanceId) {
        return members.values().stream()
                .filter(member -> member.spec().instanceId().equals(Optional.of(instanceId)))
                .findFirst();
    }

    /** Returns a view of all members. */
    public Collection<StreamsMember> members() {
        return members.values();
    }

    public Optional<StreamsTopology> topology() {
        return topology;
    }

    /** Returns the group's mutable soft state. */
    StreamsSoftState softState() {
        return softState;
    }

    /** Returns the wall-clock time at which a member was last seen, or empty if not since the group was loaded. */
    public Optional<Long> lastSeenMs(String memberId) {
        return softState.lastSeenMs(memberId);
    }

    /** Returns the event that started the current group epoch. */
    StreamsGroupEvent.GroupEpoch epochEvent() {
        return epochEvent;
    }

    int groupEpoch() {
        return epochEvent.epoch();
    }

    /** Returns the next group epoch. The first one is 2, as in Kafka. */
    int nextEpoch() {
        return WrappingEpoch.next(Math.max(1, epochEvent.epoch()));
    }

    int targetEpoch() {
        return targetEpoch;
    }

    /** Returns whether the group has no records in the log yet. */
    public boolean isUnwritten() {
        return epochEvent.epoch() == 0 && members.isEmpty() && topology.isEmpty();
    }

    /** Returns whether the group has never had a target assignment. */
    boolean isNew() {
        return targetEpoch == NO_TARGET;
    }

    /** Whether the group has had members before, which may have left state on their disks. */
    boolean hasRun() {
        return epochEvent.readyTopologyEpoch() != NO_TOPOLOGY;
    }

    /** Returns whether the target assignment is outdated. */
    boolean isTargetOutdated() {
        return WrappingEpoch.isAfter(epochEvent.epoch(), targetEpoch);
    }

    /** Returns whether the assignment interval has elapsed. */
    boolean hasAssignmentIntervalPassed(long nowMs, int intervalMs) {
        return nowMs < targetComputedMs || nowMs - targetComputedMs >= intervalMs;
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public String protocolType() {
        return "streams";
    }

    @Override
    public String stateLabel() {
        if (members.isEmpty()) {
            return "Empty";
        }
        boolean ready = topology.map(known -> known.epoch() == epochEvent.readyTopologyEpoch())
                .orElse(false);
        if (!ready) {
            return "NotReady";
        }
        if (isTargetOutdated()) {
            return "Assigning";
        }
        return members.values().stream().allMatch(this::isReconciled) ? "Stable" : "Reconciling";
    }

    private boolean isReconciled(StreamsMember member) {
        return member.assignment().phase() == ReconciliationState.STABLE
                && member.assignment().memberEpoch() == targetEpoch;
    }

    @Override
    public String typeLabel() {
        return "Streams";
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return !members.isEmpty()
                && topology.map(known -> known.readers().containsKey(topic)).orElse(false);
    }

    @Override
    public Optional<OperationError> validateOffsetCommit(OffsetCommit commit) {
        return StreamsMemberValidator.validate(this, commit);
    }

    @Override
    public Optional<OperationError> validatePartitionCommit(
            OffsetCommit commit, OffsetCommit.PartitionOffset position) {
        return StreamsMemberValidator.validate(this, commit, position);
    }

    @Override
    public Optional<OperationError> validateOffsetFetch(OffsetFetch fetch) {
        return StreamsMemberValidator.validate(this, fetch);
    }

    @Override
    public Optional<OperationError> validateOffsetDelete() {
        return Optional.empty();
    }

    @Override
    public Optional<OperationError> validateDeleteGroup() {
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(new OperationError(
                        Reason.NON_EMPTY_GROUP,
                        "Group " + groupId + " is not empty. Stop the application before deleting the group."));
    }

    @Override
    public Optional<Long> unusedSinceMs(CommittedOffset committed) {
        // The target assignment of an empty group was written when its last member left.
        long emptySinceMs = members.isEmpty() ? targetComputedMs : 0;
        return Optional.of(Math.max(emptySinceMs, committed.commitTimestampMs()));
    }

    @Override
    public boolean isAbandoned() {
        return members.isEmpty();
    }

    @Override
    public List<GroupEvent> tombstones() {
        return List.of(
                new StreamsGroupEvent.TargetForgotten(groupId),
                new StreamsGroupEvent.TopologyForgotten(groupId),
                new StreamsGroupEvent.GroupForgotten(groupId));
    }

    @Override
    public RebalanceLog history() {
        return history;
    }

    @Override
    public long heapBytes() {
        return GroupSizes.ofGroup(groupId)
                + EXTRA_BYTES
                + members.heapBytes()
                + topologyBytes
                + softState.heapBytes()
                + history.heapBytes();
    }

    /** Returns the bytes by which a heartbeat's topology and task offsets would grow the group. */
    public long growthBy(StreamsGroupHeartbeat heartbeat) {
        String memberId = heartbeat.memberId();
        int tasks = heartbeat
                        .progress()
                        .offsets()
                        .map(said -> said.size() - softState.offsets(memberId).size())
                        .orElse(0)
                + heartbeat
                        .progress()
                        .endOffsets()
                        .map(said ->
                                said.size() - softState.endOffsets(memberId).size())
                        .orElse(0);
        return heartbeat
                        .topology()
                        .map(said -> GroupSizes.of(said) - topologyBytes)
                        .orElse(0L)
                + (long) tasks * GroupSizes.TASK;
    }
}
