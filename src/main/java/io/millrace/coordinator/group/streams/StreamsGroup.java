package io.millrace.coordinator.group.streams;

import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.MemberPhase;
import io.millrace.coordinator.group.event.StreamsGroupEvent;
import io.millrace.coordinator.group.event.StreamsProgress;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.shared.Group;
import io.millrace.coordinator.group.shared.GroupSizes;
import io.millrace.coordinator.group.shared.MemberTable;
import io.millrace.coordinator.group.shared.RebalanceLog;
import io.millrace.coordinator.group.task.Tasks;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A Kafka Streams application that the coordinator hands tasks to (KIP-1071). Owned by the worker of its shard; all of it is durable and
 * changes by {@link #apply} only, except what is in {@link #moment}.
 *
 * <p>The group epoch rises when members, topics or settings change, the target epoch follows it when a target was made, and each
 * member's epoch follows that. A task is active at one member at most.
 */
public final class StreamsGroup implements Group {
    /** As Kafka names what is not a topology. */
    static final int NO_TOPOLOGY = -1;

    /** Members are in this epoch until there is a target: 0 would mean that they join. */
    private static final int NO_TARGET = 1;

    /** The collections that a classic group does not have. */
    private static final int EXTRA_BYTES = 600;

    private final String groupId;
    private final MemberTable<StreamsMember> members = new MemberTable<>(StreamsMember::heapBytes);
    private final RebalanceLog history = new RebalanceLog();
    private final StreamsMoment moment = new StreamsMoment();
    private Optional<StreamsTopology> topology = Optional.empty();
    private StreamsGroupEvent.GroupEpoch latest;
    private int targetEpoch = NO_TARGET;
    private long targetMadeMs;
    private long topologyBytes;

    public StreamsGroup(String groupId) {
        this.groupId = groupId;
        this.latest = new StreamsGroupEvent.GroupEpoch(groupId, 0, 0, NO_TOPOLOGY, Collections.emptySortedMap());
    }

    /** Why Streams applications cannot use a group that is there. */
    public static Refusal otherType(Group group) {
        return new Refusal(Reason.GROUP_ID_NOT_FOUND, "Group " + group.groupId() + " is not a streams group.");
    }

    public void apply(StreamsGroupEvent event) {
        if (event instanceof StreamsGroupEvent.GroupEpoch group) {
            latest = group;
        } else if (event instanceof StreamsGroupEvent.TopologyStored stored) {
            topology = Optional.of(stored.topology());
            topologyBytes = GroupSizes.of(stored.topology());
        } else if (event instanceof StreamsGroupEvent.TargetEpoch target) {
            targetEpoch = target.epoch();
            targetMadeMs = target.assignedMs();
        } else if (event instanceof StreamsGroupEvent.MemberSpecified member) {
            change(member.memberId(), before -> before.with(member.spec()));
        } else if (event instanceof StreamsGroupEvent.TargetAssigned target) {
            change(target.memberId(), before -> before.with(target.target()));
        } else if (event instanceof StreamsGroupEvent.MemberProgressed member) {
            change(member.memberId(), before -> before.with(member.progress()));
        } else {
            forget(event);
        }
    }

    /** A tombstone may be all that a compacted log has left, so it makes no member. */
    private void forget(StreamsGroupEvent event) {
        if (event instanceof StreamsGroupEvent.TopologyForgotten) {
            topology = Optional.empty();
            topologyBytes = 0;
        } else if (event instanceof StreamsGroupEvent.TargetForgotten) {
            targetEpoch = NO_TARGET;
            targetMadeMs = 0;
        } else if (event instanceof StreamsGroupEvent.MemberForgotten member) {
            members.remove(member.memberId());
            moment.forget(member.memberId());
        } else if (event instanceof StreamsGroupEvent.MemberTargetForgotten target) {
            members.update(target.memberId(), member -> member.with(Tasks.NONE));
        } else if (event instanceof StreamsGroupEvent.MemberProgressForgotten progress) {
            members.update(progress.memberId(), member -> member.with(StreamsProgress.NEW));
        }
    }

    private void change(String memberId, UnaryOperator<StreamsMember> change) {
        members.put(memberId, change.apply(members.getOrDefault(memberId, StreamsMember.unknown(memberId))));
    }

    public Optional<StreamsMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    public Optional<StreamsMember> staticMember(String instanceId) {
        return members.values().stream()
                .filter(member -> member.spec().instanceId().equals(Optional.of(instanceId)))
                .findFirst();
    }

    /** Everybody; a view. */
    public Collection<StreamsMember> members() {
        return members.values();
    }

    public Optional<StreamsTopology> topology() {
        return topology;
    }

    /** What is not in the log; to be changed. */
    StreamsMoment moment() {
        return moment;
    }

    /** Wall-clock time of a member's last sign of life; empty when there was none since the group was loaded. */
    public Optional<Long> lastHeardMs(String memberId) {
        return moment.lastHeardMs(memberId);
    }

    /** What its latest epoch was begun with. */
    StreamsGroupEvent.GroupEpoch latest() {
        return latest;
    }

    int groupEpoch() {
        return latest.epoch();
    }

    /** The epoch of the next change; the first of a group is 2, as in Kafka. */
    int nextEpoch() {
        return Math.max(1, latest.epoch()) + 1;
    }

    int targetEpoch() {
        return targetEpoch;
    }

    /** Whether nothing of it is in the log. */
    public boolean isUnwritten() {
        return latest.epoch() == 0 && members.isEmpty() && topology.isEmpty();
    }

    /** Whether there was no target yet. */
    boolean isNew() {
        return targetEpoch == NO_TARGET;
    }

    /** Whether the group has had members before, which may have left state on their disks. */
    boolean hasRun() {
        return latest.readyTopologyEpoch() != NO_TOPOLOGY;
    }

    /** Whether something has changed since the latest target. */
    boolean wantsTarget() {
        return latest.epoch() > targetEpoch;
    }

    /** Whether the latest target is as old as one is to become. */
    boolean mayHaveTarget(long nowMs, int intervalMs) {
        return nowMs < targetMadeMs || nowMs - targetMadeMs >= intervalMs;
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
        boolean ready = topology.map(known -> known.epoch() == latest.readyTopologyEpoch())
                .orElse(false);
        if (!ready) {
            return "NotReady";
        }
        if (wantsTarget()) {
            return "Assigning";
        }
        return members.values().stream().allMatch(this::isSettled) ? "Stable" : "Reconciling";
    }

    private boolean isSettled(StreamsMember member) {
        return member.progress().phase() == MemberPhase.STABLE
                && member.progress().memberEpoch() == targetEpoch;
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
    public Optional<Refusal> admitCommit(OffsetCommit commit) {
        return StreamsAdmission.refusalOf(this, commit);
    }

    @Override
    public Optional<Refusal> admitPosition(OffsetCommit commit, OffsetCommit.Position position) {
        return StreamsAdmission.refusalOf(this, commit, position);
    }

    @Override
    public Optional<Refusal> admitFetch(OffsetFetch fetch) {
        return StreamsAdmission.refusalOf(this, fetch);
    }

    @Override
    public Optional<Refusal> admitOffsetDelete() {
        return Optional.empty();
    }

    @Override
    public Optional<Refusal> admitDelete() {
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Reason.NON_EMPTY_GROUP,
                        "Group " + groupId + " is not empty. Stop the application before deleting the group."));
    }

    @Override
    public Optional<Long> unusedSinceMs(CommittedOffset committed) {
        return Optional.of(committed.commitTimestampMs());
    }

    @Override
    public boolean isAbandoned() {
        return members.isEmpty();
    }

    @Override
    public List<GroupEvent> forgetting() {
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
                + moment.heapBytes()
                + history.heapBytes();
    }

    /** The bytes by which the topology and the task offsets of a heartbeat make the group grow. */
    public long growthBy(StreamsGroupHeartbeat heartbeat) {
        String memberId = heartbeat.memberId();
        int tasks = heartbeat
                        .progress()
                        .offsets()
                        .map(said -> said.size() - moment.offsets(memberId).size())
                        .orElse(0)
                + heartbeat
                        .progress()
                        .ends()
                        .map(said -> said.size() - moment.ends(memberId).size())
                        .orElse(0);
        return heartbeat
                        .topology()
                        .map(said -> GroupSizes.of(said) - topologyBytes)
                        .orElse(0L)
                + (long) tasks * GroupSizes.TASK;
    }
}
