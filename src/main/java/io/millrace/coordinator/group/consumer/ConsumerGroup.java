package io.millrace.coordinator.group.consumer;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.common.WrappingEpoch;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.classic.ConsumerSubscription;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.common.MemberTable;
import io.millrace.coordinator.group.common.PollTimeoutDetector;
import io.millrace.coordinator.group.common.RebalanceLog;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.ConsumerGroupEvent;
import io.millrace.coordinator.group.event.ConsumerMemberSpec;
import io.millrace.coordinator.group.event.CurrentAssignment;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ReconciliationState;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A group that uses the consumer protocol (KIP-848): its members' subscriptions, target assignment and current
 * assignment. Owned by the worker of its coordinator shard. All state is durable and changes only through {@link
 * #apply}, except the rebalance history, resolved regular expressions, awaited members and last-seen times.
 *
 * <p>The group epoch is bumped when a subscription or the topic metadata changes. The assignment epoch follows it once
 * a target assignment is computed, and each member's epoch follows that. A partition is owned by at most one member.
 */
public final class ConsumerGroup implements Group {
    /** The size of the collections that a classic group does not have. */
    private static final int EXTRA_BYTES = 300;

    private static final int DEPARTURES_AFTER_TRIM = 2;

    /** Placeholder metadata for a member that has been only partly replayed from a compacted log. */
    private static final ConsumerMemberSpec UNSPECIFIED = new ConsumerMemberSpec(
            Optional.empty(),
            Optional.empty(),
            new ClientIdentity("", ""),
            List.of(),
            Optional.empty(),
            -1,
            Optional.empty(),
            Optional.empty());

    private final String groupId;
    private final MemberTable<ConsumerMember> members = new MemberTable<>(ConsumerMember::heapBytes);
    private final Map<String, String> idsByInstance = new HashMap<>();
    private final Map<TopicId, Map<Integer, String>> partitionOwners = new HashMap<>();
    private final RebalanceLog history = new RebalanceLog();
    private final PollTimeoutDetector pollTimeoutDetector = new PollTimeoutDetector();
    private final SubscribedTopics topics = new SubscribedTopics();
    private final Set<String> awaitedMembers = new HashSet<>();
    private final Map<String, Seen> seen = new HashMap<>();
    private int groupEpoch;
    private int targetEpoch;
    private long targetComputedMs;
    private long metadataHash;

    public ConsumerGroup(String groupId) {
        this.groupId = groupId;
    }

    public void apply(ConsumerGroupEvent event) {
        switch (event) {
            case ConsumerGroupEvent.GroupEpoch group -> {
                groupEpoch = group.epoch();
                metadataHash = group.metadataHash();
            }
            case ConsumerGroupEvent.TargetEpoch target -> {
                targetEpoch = target.epoch();
                targetComputedMs = target.assignedMs();
            }
            case ConsumerGroupEvent.MemberSpecified member -> applyMemberSpec(member);
            case ConsumerGroupEvent.TargetAssigned target ->
                upsertMember(target.memberId(), member -> member.with(target.target()));
            case ConsumerGroupEvent.MemberProgressed progressed -> applyCurrentAssignment(progressed);
            // Compaction may have left only a tombstone, so it must not create a member.
            case ConsumerGroupEvent.TargetForgotten _ -> {
                targetEpoch = 0;
                targetComputedMs = 0;
            }
            case ConsumerGroupEvent.MemberForgotten member -> remove(member.memberId());
            case ConsumerGroupEvent.MemberTargetForgotten target ->
                members.update(target.memberId(), member -> member.with(PartitionSet.EMPTY));
            case ConsumerGroupEvent.MemberProgressForgotten progress -> {
                release(progress.memberId());
                members.update(progress.memberId(), member -> member.with(CurrentAssignment.NEW));
            }
            case ConsumerGroupEvent.GroupForgotten _ -> {} // The caller removes the group.
        }
    }

    private void applyMemberSpec(ConsumerGroupEvent.MemberSpecified event) {
        topics.add(event.spec());
        member(event.memberId()).map(ConsumerMember::spec).ifPresent(before -> {
            topics.remove(before);
            before.instanceId().ifPresent(idsByInstance::remove);
        });
        upsertMember(event.memberId(), member -> member.with(event.spec()));
        event.spec().instanceId().ifPresent(instanceId -> idsByInstance.put(instanceId, event.memberId()));
    }

    private void applyCurrentAssignment(ConsumerGroupEvent.MemberProgressed event) {
        release(event.memberId());
        upsertMember(event.memberId(), member -> member.with(event.progress()));
        event.progress().held().byTopic().forEach((topic, partitions) -> {
            Map<Integer, String> ofTopic = partitionOwners.computeIfAbsent(topic, _ -> new HashMap<>());
            partitions.forEach(partition -> ofTopic.put(partition, event.memberId()));
        });
    }

    private void remove(String memberId) {
        release(memberId);
        awaitedMembers.remove(memberId);
        seen.remove(memberId);
        members.remove(memberId).map(ConsumerMember::spec).ifPresent(spec -> {
            topics.remove(spec);
            spec.instanceId().ifPresent(instanceId -> idsByInstance.remove(instanceId, memberId));
        });
    }

    private void release(String memberId) {
        PartitionSet held =
                member(memberId).map(member -> member.assignment().held()).orElse(PartitionSet.EMPTY);
        held.byTopic()
                .forEach((topic, partitions) -> partitionOwners.computeIfPresent(topic, (same, ofTopic) -> {
                    partitions.forEach(partition -> ofTopic.remove(partition, memberId));
                    return ofTopic.isEmpty() ? null : ofTopic;
                }));
    }

    private void upsertMember(String memberId, UnaryOperator<ConsumerMember> change) {
        if (members.isEmpty()) {
            targetComputedMs = 0; // The first member must not wait for the assignment interval.
        }
        ConsumerMember before = members.get(memberId);
        if (before == null) {
            before = new ConsumerMember(memberId, UNSPECIFIED, CurrentAssignment.NEW, PartitionSet.EMPTY);
        }
        members.put(memberId, change.apply(before));
    }

    /** Returns whether no other member owns the partition. */
    public boolean isFreeFor(String memberId, TopicId topic, int partition) {
        String holder = partitionOwners.getOrDefault(topic, Map.of()).get(partition);
        return holder == null || holder.equals(memberId);
    }

    public Optional<ConsumerMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    public Optional<ConsumerMember> staticMember(String instanceId) {
        return Optional.ofNullable(idsByInstance.get(instanceId)).flatMap(this::member);
    }

    /** Returns a view of all members. */
    public Collection<ConsumerMember> members() {
        return members.values();
    }

    /** Returns the mutable set of classic members that must rejoin or sync. Soft state. */
    Set<String> awaitedMembers() {
        return awaitedMembers;
    }

    void markSeen(String memberId, long nowMs) {
        seen.put(memberId, new Seen(firstSeenMs(memberId).orElse(nowMs), nowMs));
    }

    private record Seen(long firstMs, long lastMs) {}

    /** Returns when a member joined, or when the group was loaded if that is later. */
    Optional<Long> firstSeenMs(String memberId) {
        return Optional.ofNullable(seen.get(memberId)).map(Seen::firstMs);
    }

    /**
     * Returns the wall-clock time at which a member was last seen, or empty if not since the group was loaded or
     * converted.
     */
    public Optional<Long> lastSeenMs(String memberId) {
        return Optional.ofNullable(seen.get(memberId)).map(Seen::lastMs);
    }

    public int groupEpoch() {
        return groupEpoch;
    }

    /** Returns the next group epoch. The first one is 2, as in Kafka. */
    int nextEpoch() {
        return WrappingEpoch.next(Math.max(1, groupEpoch));
    }

    public int targetEpoch() {
        return targetEpoch;
    }

    /** Returns whether the target assignment is outdated and the assignment interval has elapsed. */
    boolean isTargetDue(long nowMs, int intervalMs) {
        return WrappingEpoch.isAfter(groupEpoch, targetEpoch)
                && (nowMs < targetComputedMs || nowMs - targetComputedMs >= intervalMs);
    }

    long metadataHash() {
        return metadataHash;
    }

    public SubscribedTopics topics() {
        return topics;
    }

    /** Returns Kafka's name for the group's state. */
    @Override
    public String stateLabel() {
        if (members.isEmpty()) {
            return "Empty";
        }
        if (WrappingEpoch.isAfter(groupEpoch, targetEpoch)) {
            return "Assigning";
        }
        boolean settled = members.values().stream()
                .map(ConsumerMember::assignment)
                .allMatch(progress ->
                        progress.phase() == ReconciliationState.STABLE && progress.memberEpoch() == targetEpoch);
        return settled ? "Stable" : "Reconciling";
    }

    boolean isReconciled() {
        return stateLabel().equals("Stable");
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public String protocolType() {
        return ConsumerSubscription.PROTOCOL_TYPE;
    }

    @Override
    public String typeLabel() {
        return "Consumer";
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return topics.includes(topic);
    }

    @Override
    public Optional<OperationError> validateOffsetCommit(OffsetCommit commit) {
        boolean stranger = commit.generationId() < 0
                && commit.memberId().isEmpty()
                && commit.groupInstanceId().isEmpty();
        boolean unfenced = commit.generationId() < 0 && members.isEmpty();
        if (unfenced || (stranger && commit.transaction().isPresent())) {
            return Optional.empty(); // Old versions of TxnOffsetCommit carry no member ID.
        }
        boolean needsEpochs = member(commit.memberId())
                .map(member -> member.spec().classic().isEmpty())
                .orElse(false);
        if (needsEpochs
                && !commit.supportsMemberEpochs()
                && commit.transaction().isEmpty()) {
            return Optional.of(new OperationError(
                    Reason.UNSUPPORTED_VERSION,
                    "Members of consumer group " + groupId + " must use OffsetCommit version 9 or later."));
        }
        return ConsumerMemberValidator.errorOf(
                ConsumerMemberValidator.validateCommit(this, commit.memberId(), commit.generationId()));
    }

    @Override
    public Optional<OperationError> validatePartitionCommit(
            OffsetCommit commit, OffsetCommit.PartitionOffset position) {
        return member(commit.memberId())
                .flatMap(member -> ConsumerMemberValidator.errorOf(this, member, commit.generationId(), position));
    }

    @Override
    public Optional<OperationError> validateOffsetFetch(OffsetFetch fetch) {
        if (fetch.memberId().isEmpty() && fetch.memberEpoch() < 0) {
            return Optional.empty();
        }
        return ConsumerMemberValidator.errorOf(
                ConsumerMemberValidator.validateMember(this, fetch.memberId().orElse(""), fetch.memberEpoch()));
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
                        "Group " + groupId + " is not empty. Stop its members before deleting it."));
    }

    @Override
    public Optional<Long> unusedSinceMs(CommittedOffset committed) {
        // The target assignment of an empty group was written when its last member left.
        long emptySinceMs = members.isEmpty() ? targetComputedMs : 0;
        return Optional.of(Math.max(emptySinceMs, committed.commitTimestampMs()));
    }

    @Override
    public boolean hasKafkaMembers() {
        return members.values().stream()
                .anyMatch(member -> !member.spec().client().isHttp());
    }

    @Override
    public boolean acceptsStreamCommits() {
        return members.values().stream()
                .allMatch(member -> member.spec().client().isStream(member.memberId()));
    }

    @Override
    public boolean isAbandoned() {
        return members.isEmpty();
    }

    @Override
    public List<GroupEvent> tombstones() {
        return List.of(new ConsumerGroupEvent.TargetForgotten(groupId), new ConsumerGroupEvent.GroupForgotten(groupId));
    }

    PollTimeoutDetector departures() {
        return pollTimeoutDetector;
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
                + topics.heapBytes()
                + pollTimeoutDetector.heapBytes()
                + history.heapBytes();
    }

    @Override
    public void trimDiagnostics() {
        history.trim();
        pollTimeoutDetector.keepLatest(DEPARTURES_AFTER_TRIM);
    }
}
