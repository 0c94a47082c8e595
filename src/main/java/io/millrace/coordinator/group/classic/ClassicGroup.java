package io.millrace.coordinator.group.classic;

import io.millrace.common.Invariants;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.WrappingEpoch;
import io.millrace.common.text.Amounts;
import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.common.RebalanceLog;
import io.millrace.coordinator.group.event.ClassicGroupSnapshot;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.MemberProtocol;
import io.millrace.coordinator.group.event.OpaqueBytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A group that uses the classic protocol (client-side assignment) or only stores offsets, with its generation and
 * rebalance state. Owned by the worker of its coordinator shard.
 *
 * <p>The state passed to {@link #restore} is durable. A rebalance in progress and its pending responses are soft state.
 */
public final class ClassicGroup implements Group {
    private static final Logger log = LoggerFactory.getLogger(ClassicGroup.class);

    private final String groupId;
    private final ClassicMembers members = new ClassicMembers();
    private final RebalanceLog history = new RebalanceLog();
    private GroupState state = GroupState.EMPTY;
    private String protocolType = "";
    private String protocolName = "";
    private int generationId;
    /** When the group became empty. Negative if the broker that wrote the record did not store the time. */
    private long emptySinceMs = -1;

    private Optional<Set<String>> subscribedTopics = Optional.empty();
    private long subscribedBytes;
    private @Nullable InitialRebalanceDelay initialDelay;

    public ClassicGroup(String groupId) {
        this.groupId = groupId;
    }

    /** Applies a stored generation, both when it is written and during replay. */
    public void restore(ClassicGroupSnapshot snapshot) {
        protocolType = snapshot.protocolType();
        generationId = snapshot.generationId();
        protocolName = snapshot.protocolName().orElse("");
        members.restore(snapshot.members(), protocolName, snapshot.leaderId().orElse(""));
        readSubscriptions();
        state = members.isEmpty() ? GroupState.EMPTY : GroupState.STABLE;
        emptySinceMs = snapshot.stateTimestampMs();
        initialDelay = null;
    }

    private void readSubscriptions() {
        subscribedTopics = ConsumerSubscription.topicsOf(protocolType, protocolName, members.all());
        subscribedBytes = HeapSizes.of(subscribedTopics())
                + (long) subscribedTopics().size() * (HeapSizes.MAP_ENTRY + GroupSizes.TOPIC_IN_SUMMARY);
    }

    @Override
    public long heapBytes() {
        return GroupSizes.ofGroup(groupId)
                + HeapSizes.of(protocolType)
                + members.heapBytes()
                + subscribedBytes
                + history.heapBytes();
    }

    /** Returns the size of the member that a join would update or replace, or empty for a new member. */
    public OptionalLong existingMemberBytes(JoinGroup join) {
        return members.byId(join.memberId())
                .or(() -> join.groupInstanceId().flatMap(members::byInstance))
                .map(member -> OptionalLong.of(member.heapBytes() - GroupSizes.of(member.assignment())))
                .orElse(OptionalLong.empty());
    }

    /** Returns the number of bytes by which these assignments would grow the group. */
    public long growthByAssignments(Map<String, OpaqueBytes> assignments) {
        return members.all().stream()
                .mapToLong(member -> GroupSizes.of(assignments.getOrDefault(member.id(), OpaqueBytes.EMPTY))
                        - GroupSizes.of(member.assignment()))
                .sum();
    }

    /** Returns the group metadata to store, with these assignments by member ID. */
    ClassicGroupSnapshot snapshot(Map<String, OpaqueBytes> assignments, long nowMs) {
        return new ClassicGroupSnapshot(
                protocolType,
                generationId,
                Optional.of(protocolName),
                Optional.of(members.leaderId()),
                nowMs,
                members.all().stream()
                        .map(member ->
                                member.snapshot(protocolName, assignments.getOrDefault(member.id(), OpaqueBytes.EMPTY)))
                        .toList());
    }

    /** Returns the group metadata to store after the last member has left. */
    ClassicGroupSnapshot emptySnapshot(long nowMs) {
        Invariants.check(members.isEmpty(), "group %s must be empty but has members", groupId);
        return new ClassicGroupSnapshot(
                protocolType, WrappingEpoch.next(generationId), Optional.empty(), Optional.empty(), nowMs, List.of());
    }

    public void add(ClassicMember member, String joinProtocolType) {
        if (members.isEmpty()) {
            protocolType = joinProtocolType;
        }
        members.add(member);
        if (initialDelay != null) {
            initialDelay = initialDelay.withNewMember();
        }
    }

    /** Starts the next generation with all current members. */
    void beginGeneration() {
        generationId = WrappingEpoch.next(generationId);
        protocolName = ProtocolVotes.selectProtocol(members.all());
        readSubscriptions();
        members.pendingSyncs().clear();
        members.all().forEach(member -> members.pendingSyncs().add(member.id()));
        initialDelay = null;
        transitionTo(GroupState.COMPLETING_REBALANCE, Amounts.count(members.count(), "member") + " joined");
    }

    /** Starts a rebalance in which every member must rejoin. */
    void beginRebalance(String reason) {
        if (state() == GroupState.COMPLETING_REBALANCE) {
            members.clearAssignments(); // They belong to the generation before the one that is abandoned.
        }
        members.pendingSyncs().clear();
        transitionTo(GroupState.PREPARING_REBALANCE, reason);
    }

    /** Sets the initial delay, during which the rebalance waits for additional members. */
    void setInitialDelay(InitialRebalanceDelay newGathering) {
        initialDelay = newGathering;
    }

    private void transitionTo(GroupState next, String reason) {
        Invariants.check(state.canTransitionTo(next), "group %s cannot transition from %s to %s", groupId, state, next);
        log.info("Group {} generation {}: {} -> {}: {}", groupId, generationId, state, next, reason);
        state = next;
    }

    /** Returns whether these protocols are compatible with those of the current members. */
    boolean supportsProtocols(String joinProtocolType, List<MemberProtocol> protocols) {
        if (members.isEmpty()) {
            return !joinProtocolType.isEmpty() && !protocols.isEmpty();
        }
        return protocolType.equals(joinProtocolType)
                && ProtocolVotes.hasCommonProtocol(members.all().stream().map(ClassicMember::protocols), protocols);
    }

    public ClassicMembers members() {
        return members;
    }

    @Override
    public RebalanceLog history() {
        return history;
    }

    /** Returns the initial rebalance delay. Present only if the group was empty before this rebalance. */
    Optional<InitialRebalanceDelay> initialDelay() {
        return Optional.ofNullable(initialDelay);
    }

    public GroupState state() {
        return state;
    }

    public int generationId() {
        return generationId;
    }

    /** Returns the topics subscribed in this generation, or an empty set if unknown. */
    public Set<String> subscribedTopics() {
        return subscribedTopics.orElse(Set.of());
    }

    public String protocolName() {
        return protocolName;
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public String protocolType() {
        return protocolType;
    }

    /** A stream that joins converts the group, so one with a protocol type was last used by Kafka consumers, which may return. */
    @Override
    public boolean acceptsStreamCommits() {
        return protocolType.isEmpty() && !hasMembers();
    }

    @Override
    public boolean acceptsStreams() {
        return !hasMembers();
    }

    @Override
    public String stateLabel() {
        return state.label();
    }

    @Override
    public String typeLabel() {
        return "Classic";
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return subscribedTopics
                .map(topics -> topics.contains(topic))
                .orElseGet(() -> protocolType.equals(ConsumerSubscription.PROTOCOL_TYPE));
    }

    @Override
    public Optional<OperationError> validatePartitionCommit(
            OffsetCommit commit, OffsetCommit.PartitionOffset position) {
        return Optional.empty(); // The generation check covers all partitions.
    }

    @Override
    public Optional<OperationError> validateOffsetCommit(OffsetCommit commit) {
        if (commit.generationId() < 0 && state == GroupState.EMPTY) {
            return Optional.empty();
        }
        if (commit.generationId() < 0
                && commit.memberId().isEmpty()
                && commit.groupInstanceId().isEmpty()) {
            return state == GroupState.EMPTY
                            || commit.transaction().isPresent() // Old versions of the request carry no member ID.
                    ? Optional.empty()
                    : error(
                            Reason.UNKNOWN_MEMBER_ID,
                            "Group " + groupId + " has active members. Only a member can commit offsets for it.");
        }
        if (ClassicMemberValidator.validateMember(
                        this, commit.memberId(), commit.groupInstanceId(), commit.generationId())
                instanceof Outcome.Refused<ClassicMember> stranger) {
            return Optional.of(stranger.error());
        }
        return state == GroupState.COMPLETING_REBALANCE && commit.transaction().isEmpty()
                ? error(
                        Reason.REBALANCE_IN_PROGRESS,
                        "Group " + groupId + " is rebalancing. Retry the commit after the rebalance completes.")
                : Optional.empty();
    }

    @Override
    public Optional<OperationError> validateOffsetFetch(OffsetFetch fetch) {
        return Optional.empty();
    }

    @Override
    public Optional<OperationError> validateOffsetDelete() {
        if (state == GroupState.EMPTY || protocolType.equals(ConsumerSubscription.PROTOCOL_TYPE)) {
            return Optional.empty();
        }
        return error(
                Reason.NON_EMPTY_GROUP,
                "Cannot delete offsets of group " + groupId + " because the group is not empty.");
    }

    @Override
    public Optional<OperationError> validateDeleteGroup() {
        return state == GroupState.EMPTY
                ? Optional.empty()
                : error(
                        Reason.NON_EMPTY_GROUP,
                        "Group " + groupId + " is not empty. Stop its members before deleting it.");
    }

    @Override
    public Optional<Long> unusedSinceMs(CommittedOffset committed) {
        if (protocolType.isEmpty()) {
            return Optional.of(committed.commitTimestampMs());
        }
        if (state == GroupState.EMPTY) {
            return Optional.of(emptySinceMs < 0 ? committed.commitTimestampMs() : emptySinceMs);
        }
        boolean knowsTopics = state == GroupState.STABLE && subscribedTopics.isPresent();
        return knowsTopics ? Optional.of(committed.commitTimestampMs()) : Optional.empty();
    }

    @Override
    public boolean isAbandoned() {
        return state == GroupState.EMPTY && members.pendingJoins().isEmpty();
    }

    @Override
    public List<GroupEvent> tombstones() {
        return List.of(new GroupEvent.ClassicGroupForgotten(groupId));
    }

    private static Optional<OperationError> error(Reason reason, String message) {
        return Optional.of(new OperationError(reason, message));
    }
}
