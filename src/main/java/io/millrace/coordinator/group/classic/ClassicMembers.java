package io.millrace.coordinator.group.classic;

import io.millrace.common.Invariants;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.event.ClassicGroupSnapshot;
import io.millrace.coordinator.group.event.OpaqueBytes;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The members of a classic group, in join order. Owned by its group.
 *
 * <p>An instance ID belongs to exactly one member. The leader is a member, or empty if there are none. A pending join
 * is a member ID that has been issued but not yet used to join, so it is not a member.
 */
public final class ClassicMembers {
    private final Map<String, ClassicMember> byId = new LinkedHashMap<>();
    private final Map<String, String> idsByInstance = new HashMap<>();
    private final Set<String> pendingJoins = new HashSet<>();
    private final Set<String> pendingSyncs = new HashSet<>();
    private String leaderId = "";
    private long heapBytes;

    void add(ClassicMember member) {
        Invariants.check(byId.put(member.id(), member) == null, "%s is already a member", member.id());
        member.instanceId().ifPresent(instanceId -> {
            String other = idsByInstance.put(instanceId, member.id());
            Invariants.check(other == null, "duplicate static member %s", instanceId);
        });
        heapBytes += member.heapBytes();
        removePending(member.id());
        if (leaderId.isEmpty()) {
            leaderId = member.id();
        }
    }

    void update(ClassicMember member, JoinGroup join) {
        heapBytes -= member.heapBytes();
        member.update(join);
        heapBytes += member.heapBytes();
    }

    void clearAssignments() {
        for (ClassicMember member : byId.values()) {
            heapBytes -= member.heapBytes();
            member.assign(OpaqueBytes.EMPTY);
            heapBytes += member.heapBytes();
        }
    }

    void addPending(String memberId) {
        heapBytes += pendingJoins.add(memberId) ? GroupSizes.ofPendingMember(memberId) : 0;
    }

    void removePending(String memberId) {
        heapBytes -= pendingJoins.remove(memberId) ? GroupSizes.ofPendingMember(memberId) : 0;
    }

    long heapBytes() {
        return heapBytes;
    }

    void remove(ClassicMember member) {
        heapBytes -= byId.remove(member.id()) == null ? 0 : member.heapBytes();
        member.instanceId().ifPresent(idsByInstance::remove);
        pendingSyncs.remove(member.id());
        if (leaderId.equals(member.id())) {
            leaderId = byId.isEmpty() ? "" : byId.keySet().iterator().next();
        }
    }

    /** Replaces a static member with its new incarnation, which inherits leadership. */
    void replace(ClassicMember old, ClassicMember restarted) {
        boolean led = isLeader(old);
        boolean wasToSync = pendingSyncs.contains(old.id());
        remove(old);
        add(restarted);
        if (led) {
            leaderId = restarted.id();
        }
        if (wasToSync) {
            pendingSyncs.add(restarted.id());
        }
    }

    /**
     * Restores the members of a stored generation. A member that matches its record is kept, with its pending responses
     * and its other protocols. During replay, a member from an earlier generation can be outdated, and is replaced.
     */
    void restore(List<ClassicGroupSnapshot.Member> stored, String protocolName, String newLeaderId) {
        Map<String, ClassicMember> before = Map.copyOf(byId);
        before.values().forEach(member -> heapBytes -= member.heapBytes());
        byId.clear();
        idsByInstance.clear();
        for (ClassicGroupSnapshot.Member snapshot : stored) {
            ClassicMember kept = before.get(snapshot.memberId());
            ClassicMember member = kept != null && kept.matches(snapshot, protocolName)
                    ? kept
                    : ClassicMember.stored(snapshot, protocolName);
            member.assign(snapshot.assignment());
            add(member);
        }
        pendingSyncs.retainAll(byId.keySet());
        leaderId = newLeaderId;
    }

    /** Elects a new leader if the current one has not rejoined. Returns false if no member has joined. */
    boolean electJoinedLeader() {
        if (byId(leaderId).map(ClassicMember::hasJoined).orElse(false)) {
            return true;
        }
        Optional<ClassicMember> joined =
                byId.values().stream().filter(ClassicMember::hasJoined).findFirst();
        joined.ifPresent(member -> leaderId = member.id());
        return joined.isPresent();
    }

    boolean hasAllMembersJoined() {
        return pendingJoins.isEmpty() && byId.values().stream().allMatch(ClassicMember::hasJoined);
    }

    int joinedCount() {
        return (int) byId.values().stream().filter(ClassicMember::hasJoined).count();
    }

    /** Returns the largest rebalance timeout of any member. */
    int rebalanceTimeoutMs() {
        return byId.values().stream()
                .mapToInt(ClassicMember::rebalanceTimeoutMs)
                .max()
                .orElse(0);
    }

    Optional<ClassicMember> byId(String memberId) {
        return Optional.ofNullable(byId.get(memberId));
    }

    Optional<ClassicMember> byInstance(String instanceId) {
        return Optional.ofNullable(idsByInstance.get(instanceId)).map(byId::get);
    }

    /** Returns a view of all members. */
    public Collection<ClassicMember> all() {
        return Collections.unmodifiableCollection(byId.values());
    }

    public int count() {
        return byId.size();
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    String leaderId() {
        return leaderId;
    }

    boolean isLeader(ClassicMember member) {
        return leaderId.equals(member.id());
    }

    /** Returns a view of the member IDs that have been issued but not yet used to join. */
    public Set<String> pendingJoins() {
        return Collections.unmodifiableSet(pendingJoins);
    }

    /** Returns the members of this generation that have not sent SyncGroup yet. */
    Set<String> pendingSyncs() {
        return pendingSyncs;
    }
}
