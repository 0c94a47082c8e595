package io.millrace.coordinator.group.share;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.common.MemberTable;
import io.millrace.coordinator.group.common.RebalanceLog;
import io.millrace.coordinator.group.common.Subscriptions;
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
    private static final long STATES_RETRY_MS = 5_000;

    private final String groupId;
    private final MemberTable<ShareMember> members = new MemberTable<>(ShareMember::heapBytes);
    private final Subscriptions subscriptions = new Subscriptions();
    private final Map<TopicId, SharedTopic> initialized = new LinkedHashMap<>();
    private final RebalanceLog history = new RebalanceLog();
    private final Set<TopicId> initializing = new HashSet<>();
    private final Map<String, Long> lastHeardMs = new HashMap<>();
    private int groupEpoch;
    private int targetEpoch;
    private long targetMadeMs;
    /** When the group epoch was last bumped. Soft state. */
    private long changedMs;

    private long metadataHash;
    private long initializedBytes;

    /** Whether all subscribed partitions were found initialized since the last event. Soft state. */
    private boolean hasAllStates;

    /** The error and time of the last rejected initialization. Soft state. */
    private Optional<OperationError> statesRejected = Optional.empty();

    private long statesRejectedMs;

    public ShareGroup(String groupId) {
        this.groupId = groupId;
    }

    /**
     * Returns an error if the group has another type. A group keeps its type while it exists, even if only offsets
     * remain.
     */
    public static Optional<OperationError> otherType(Optional<Group> known) {
        return known.filter(group -> !(group instanceof ShareGroup))
                .map(group -> new OperationError(
                        Reason.GROUP_ID_NOT_FOUND, "Group " + group.groupId() + " is not a share group."));
    }

    public void apply(ShareGroupEvent event) {
        hasAllStates = false;
        if (event instanceof ShareGroupEvent.MemberSpecified member) {
            subscriptions.add(member.spec().topicNames());
            member(member.memberId())
                    .ifPresent(before -> subscriptions.remove(before.spec().topicNames()));
            change(member.memberId(), before -> before.with(member.spec()));
        } else if (event instanceof ShareGroupEvent.GroupEpoch group) {
            groupEpoch = group.epoch();
            metadataHash = group.metadataHash();
        } else if (event instanceof ShareGroupEvent.TargetEpoch target) {
            targetEpoch = target.epoch();
            targetMadeMs = target.assignedMs();
        } else if (event instanceof ShareGroupEvent.TargetAssigned target) {
            change(target.memberId(), before -> before.withTarget(target.target()));
        } else if (event instanceof ShareGroupEvent.MemberTold told) {
            change(told.memberId(), before -> before.told(told.epoch(), told.previousEpoch(), told.assigned()));
        } else if (event instanceof ShareGroupEvent.StatesKept kept) {
            initialized.clear();
            kept.initialized().forEach(topic -> initialized.put(topic.topicId(), topic));
            initializedBytes = kept.initialized().stream()
                    .mapToLong(topic -> TOPIC_BYTES
                            + HeapSizes.of(topic.name())
                            + (long) topic.partitions().size() * PARTITION_BYTES)
                    .sum();
        } else {
            forget(event);
        }
    }

    /** Compaction may have left only the tombstone, so it must not create a member. */
    private void forget(ShareGroupEvent event) {
        if (event instanceof ShareGroupEvent.MemberForgotten member) {
            members.remove(member.memberId())
                    .ifPresent(gone -> subscriptions.remove(gone.spec().topicNames()));
            lastHeardMs.remove(member.memberId());
        } else if (event instanceof ShareGroupEvent.MemberTargetForgotten target) {
            members.update(target.memberId(), member -> member.withTarget(PartitionSet.EMPTY));
        } else if (event instanceof ShareGroupEvent.MemberToldForgotten told) {
            members.update(told.memberId(), member -> member.told(0, 0, PartitionSet.EMPTY));
        } else if (event instanceof ShareGroupEvent.TargetForgotten) {
            targetEpoch = 0;
            targetMadeMs = 0;
        } else if (event instanceof ShareGroupEvent.StatesForgotten) {
            initialized.clear();
            initializedBytes = 0;
        }
    }

    private void change(String memberId, UnaryOperator<ShareMember> change) {
        members.put(memberId, change.apply(members.getOrDefault(memberId, ShareMember.unknown(memberId))));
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
    public boolean mayNeedStates(long nowMs) {
        return !hasAllStates && statesRejected(nowMs).isEmpty();
    }

    public void foundAllStates() {
        hasAllStates = true;
    }

    public void rejectStates(OperationError why, long nowMs) {
        statesRejected = Optional.of(why);
        statesRejectedMs = nowMs;
    }

    /** Returns the error of a recently rejected initialization. */
    public Optional<OperationError> statesRejected(long nowMs) {
        return Math.abs(nowMs - statesRejectedMs) < STATES_RETRY_MS ? statesRejected : Optional.empty();
    }

    /** Records the time of a group epoch bump. */
    public void changed(long nowMs) {
        changedMs = nowMs;
    }

    /**
     * Returns whether the next target assignment should wait for partitions that are being initialized. The first one
     * never waits, because members need an epoch.
     */
    public boolean awaitsStates(long nowMs, int patienceMs) {
        return targetEpoch > 0 && !initializing.isEmpty() && nowMs - changedMs < patienceMs;
    }

    public void heard(String memberId, long nowMs) {
        lastHeardMs.put(memberId, nowMs);
    }

    public Optional<Long> lastHeardMs(String memberId) {
        return Optional.ofNullable(lastHeardMs.get(memberId));
    }

    public int groupEpoch() {
        return groupEpoch;
    }

    /** Returns the next group epoch. The first one is 2, as in Kafka. */
    public int nextEpoch() {
        return Math.max(1, groupEpoch) + 1;
    }

    public int targetEpoch() {
        return targetEpoch;
    }

    public long metadataHash() {
        return metadataHash;
    }

    /** Returns whether the target assignment is outdated and the assignment interval has elapsed. */
    public boolean isTargetDue(long nowMs, int intervalMs) {
        return groupEpoch > targetEpoch && (nowMs < targetMadeMs || nowMs - targetMadeMs >= intervalMs);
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

    private OperationError keepsNoOffsets() {
        return new OperationError(
                Reason.GROUP_ID_NOT_FOUND,
                "Group " + groupId
                        + " is a share group. Share groups acknowledge records instead of committing offsets.");
    }

    @Override
    public Optional<OperationError> admitCommit(OffsetCommit commit) {
        return Optional.of(keepsNoOffsets());
    }

    @Override
    public Optional<OperationError> admitPosition(OffsetCommit commit, OffsetCommit.Position position) {
        return Optional.of(keepsNoOffsets());
    }

    @Override
    public Optional<OperationError> admitFetch(OffsetFetch fetch) {
        return Optional.of(keepsNoOffsets());
    }

    @Override
    public Optional<OperationError> admitOffsetDelete() {
        return Optional.of(keepsNoOffsets());
    }

    @Override
    public Optional<OperationError> admitDelete() {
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
        return members.isEmpty() && initialized.isEmpty();
    }

    @Override
    public List<GroupEvent> forgetting() {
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
