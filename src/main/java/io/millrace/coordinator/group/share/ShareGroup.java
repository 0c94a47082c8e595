package io.millrace.coordinator.group.share;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.common.WrappingEpoch;
import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.common.MemberTable;
import io.millrace.coordinator.group.common.RebalanceLog;
import io.millrace.coordinator.group.common.Subscriptions;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A share group (KIP-932). Members acquire individual records, so several of them can consume the same partition. The
 * group commits no offsets; {@code coordinator.share} stores its delivery state. Owned by the worker of its shard.
 * Changed only through {@link #apply}, except for soft state.
 */
public final class ShareGroup implements Group {
    private static final int TOPIC_BYTES = 140;
    private static final int PARTITION_BYTES = 20;

    /** The backoff before a rejected share state initialization is retried. */
    private static final long INIT_RETRY_BACKOFF_MS = 5_000;

    private final String groupId;
    private final MemberTable<ShareMember> members = new MemberTable<>(ShareMember::heapBytes);
    private final Subscriptions subscriptions = new Subscriptions();
    private final Map<TopicId, SharedTopic> initialized = new LinkedHashMap<>();
    private final RebalanceLog history = new RebalanceLog();
    private final Set<TopicId> initializing = new HashSet<>();
    private final Map<String, Long> lastSeenMs = new HashMap<>();
    private int groupEpoch;
    private int targetEpoch;
    private long targetComputedMs;
    /** When the group epoch was last bumped. Soft state. */
    private long epochBumpedMs;

    private long metadataHash;
    private long initializedBytes;

    /** Whether all subscribed partitions were found initialized since the last event. Soft state. */
    private boolean fullyInitialized;

    /** The error and time of the last rejected initialization. Soft state. */
    private Optional<OperationError> initializationError = Optional.empty();

    private long initializationErrorMs;

    public ShareGroup(String groupId) {
        this.groupId = groupId;
    }

    /**
     * Returns an error if the group has another type. A group keeps its type while it exists, even if only offsets
     * remain.
     */
    public static Optional<OperationError> checkGroupType(Optional<Group> known) {
        return known.filter(group -> !(group instanceof ShareGroup))
                .map(group -> new OperationError(
                        Reason.GROUP_ID_NOT_FOUND, "Group " + group.groupId() + " is not a share group."));
    }

    public void apply(ShareGroupEvent event) {
        fullyInitialized = false;
        switch (event) {
            case ShareGroupEvent.MemberSpecified member -> {
                subscriptions.add(member.spec().topicNames());
                member(member.memberId())
                        .ifPresent(before -> subscriptions.remove(before.spec().topicNames()));
                updateMember(member.memberId(), before -> before.with(member.spec()));
            }
            case ShareGroupEvent.GroupEpoch group -> {
                groupEpoch = group.epoch();
                metadataHash = group.metadataHash();
            }
            case ShareGroupEvent.TargetEpoch target -> {
                targetEpoch = target.epoch();
                targetComputedMs = target.assignedMs();
            }
            case ShareGroupEvent.TargetAssigned target ->
                updateMember(target.memberId(), before -> before.withTarget(target.target()));
            case ShareGroupEvent.MemberTold told ->
                updateMember(
                        told.memberId(),
                        before -> before.withAssignment(told.epoch(), told.previousEpoch(), told.assigned()));
            case ShareGroupEvent.StatesKept kept -> {
                initialized.clear();
                kept.initialized().forEach(topic -> initialized.put(topic.topicId(), topic));
                initializedBytes = kept.initialized().stream()
                        .mapToLong(topic -> TOPIC_BYTES
                                + HeapSizes.of(topic.name())
                                + (long) topic.partitions().size() * PARTITION_BYTES)
                        .sum();
            }
            // Compaction may have left only a tombstone, so it must not create a member.
            case ShareGroupEvent.MemberForgotten member -> {
                members.remove(member.memberId())
                        .ifPresent(gone -> subscriptions.remove(gone.spec().topicNames()));
                lastSeenMs.remove(member.memberId());
            }
            case ShareGroupEvent.MemberTargetForgotten target ->
                members.update(target.memberId(), member -> member.withTarget(PartitionSet.EMPTY));
            case ShareGroupEvent.MemberToldForgotten told ->
                members.update(told.memberId(), member -> member.withAssignment(0, 0, PartitionSet.EMPTY));
            case ShareGroupEvent.TargetForgotten _ -> {
                targetEpoch = 0;
                targetComputedMs = 0;
            }
            case ShareGroupEvent.StatesForgotten _ -> {
                initialized.clear();
                initializedBytes = 0;
            }
            case ShareGroupEvent.GroupForgotten _ -> {} // The caller removes the group.
        }
    }

    private void updateMember(String memberId, UnaryOperator<ShareMember> updateMember) {
        members.put(memberId, updateMember.apply(members.getOrDefault(memberId, ShareMember.placeholder(memberId))));
    }

    public Optional<ShareMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    /** Returns a view of all members. */
    public Collection<ShareMember> members() {
        return members.values();
    }

    /** Returns a view of the topics that have share state, by ID. */
    public Map<TopicId, SharedTopic> initialized() {
        return Collections.unmodifiableMap(initialized);
    }

    /** Returns the mutable set of topics whose partitions are being initialized. Soft state. */
    public Set<TopicId> initializing() {
        return initializing;
    }

    public Subscriptions subscriptions() {
        return subscriptions;
    }

    /** Returns whether there may be partitions to initialize now. A topic change causes an event, which resets this. */
    public boolean mayNeedInitialization(long nowMs) {
        return !fullyInitialized && initializationError(nowMs).isEmpty();
    }

    public void markFullyInitialized() {
        fullyInitialized = true;
    }

    public void failInitialization(OperationError why, long nowMs) {
        initializationError = Optional.of(why);
        initializationErrorMs = nowMs;
    }

    /** Returns the error of a recently rejected initialization. */
    public Optional<OperationError> initializationError(long nowMs) {
        return Math.abs(nowMs - initializationErrorMs) < INIT_RETRY_BACKOFF_MS ? initializationError : Optional.empty();
    }

    /** Records the time of a group epoch bump. */
    public void recordEpochBump(long nowMs) {
        epochBumpedMs = nowMs;
    }

    /**
     * Returns whether the next target assignment should wait for partitions that are being initialized. The first one
     * never waits, because members need an epoch.
     */
    public boolean awaitsInitialization(long nowMs, int patienceMs) {
        return targetEpoch > 0 && !initializing.isEmpty() && nowMs - epochBumpedMs < patienceMs;
    }

    public void markSeen(String memberId, long nowMs) {
        lastSeenMs.put(memberId, nowMs);
    }

    public Optional<Long> lastSeenMs(String memberId) {
        return Optional.ofNullable(lastSeenMs.get(memberId));
    }

    public int groupEpoch() {
        return groupEpoch;
    }

    /** Returns the next group epoch. The first one is 2, as in Kafka. */
    public int nextEpoch() {
        return WrappingEpoch.next(Math.max(1, groupEpoch));
    }

    public int targetEpoch() {
        return targetEpoch;
    }

    public long metadataHash() {
        return metadataHash;
    }

    /** Returns whether the target assignment is outdated and the assignment interval has elapsed. */
    public boolean isTargetDue(long nowMs, int intervalMs) {
        return WrappingEpoch.isAfter(groupEpoch, targetEpoch)
                && (nowMs < targetComputedMs || nowMs - targetComputedMs >= intervalMs);
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public String protocolType() {
        return "share";
    }

    @Override
    public String stateLabel() {
        return members.isEmpty() ? "Empty" : "Stable";
    }

    @Override
    public String typeLabel() {
        return "Share";
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return subscriptions.contains(topic);
    }

    private OperationError offsetsUnsupportedError() {
        return new OperationError(
                Reason.GROUP_ID_NOT_FOUND,
                "Group " + groupId
                        + " is a share group. Share groups acknowledge records instead of committing offsets.");
    }

    @Override
    public Optional<OperationError> validateOffsetCommit(OffsetCommit commit) {
        return Optional.of(offsetsUnsupportedError());
    }

    @Override
    public Optional<OperationError> validatePartitionCommit(
            OffsetCommit commit, OffsetCommit.PartitionOffset position) {
        return Optional.of(offsetsUnsupportedError());
    }

    @Override
    public Optional<OperationError> validateOffsetFetch(OffsetFetch fetch) {
        return Optional.of(offsetsUnsupportedError());
    }

    @Override
    public Optional<OperationError> validateOffsetDelete() {
        return Optional.of(offsetsUnsupportedError());
    }

    @Override
    public Optional<OperationError> validateDeleteGroup() {
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(new OperationError(
                        Reason.NON_EMPTY_GROUP,
                        "Group " + groupId + " is not empty. Stop its members before deleting it."));
    }

    @Override
    public Optional<Long> unusedSinceMs(CommittedOffset committed) {
        return Optional.of(committed.commitTimestampMs());
    }

    @Override
    public boolean hasMembers() {
        return !members.isEmpty();
    }

    /** Its offsets are stored in the share state, so the group remains until it is explicitly deleted. */
    @Override
    public boolean isAbandoned() {
        return members.isEmpty() && !hasShareState();
    }

    public boolean hasShareState() {
        return initialized.values().stream()
                .anyMatch(topic -> !topic.partitions().isEmpty());
    }

    @Override
    public List<GroupEvent> tombstones() {
        return List.of(
                new ShareGroupEvent.StatesForgotten(groupId),
                new ShareGroupEvent.TargetForgotten(groupId),
                new ShareGroupEvent.GroupForgotten(groupId));
    }

    @Override
    public RebalanceLog history() {
        return history;
    }

    @Override
    public long heapBytes() {
        return GroupSizes.ofGroup(groupId)
                + members.heapBytes()
                + subscriptions.heapBytes()
                + initializedBytes
                + history.heapBytes();
    }
}
