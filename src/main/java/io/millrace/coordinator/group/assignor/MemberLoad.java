package io.millrace.coordinator.group.assignor;

import io.millrace.common.TopicId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** A member and the partitions assigned to it so far. Confined to one assignment computation. */
final class MemberLoad {
    private final Assignee member;
    private final Map<TopicId, Deque<Integer>> partitions = new HashMap<>();
    private int count;

    MemberLoad(Assignee member) {
        this.member = member;
    }

    boolean isSubscribedTo(TopicId topic) {
        return member.topics().contains(topic);
    }

    void add(TopicId topic, int partition) {
        partitions.computeIfAbsent(topic, _ -> new ArrayDeque<>()).addLast(partition);
        count++;
    }

    /** Removes and returns the most recently assigned partition of a topic, or -1 if there is none. */
    int removeLast(TopicId topic) {
        Deque<Integer> ofTopic = partitions.get(topic);
        if (ofTopic == null || ofTopic.isEmpty()) {
            return -1;
        }
        count--;
        return ofTopic.removeLast();
    }

    boolean has(TopicId topic) {
        Deque<Integer> ofTopic = partitions.get(topic);
        return ofTopic != null && !ofTopic.isEmpty();
    }

    int count() {
        return count;
    }

    /** Returns whether the member is in one of these racks. */
    boolean isInRacks(Set<String> racks) {
        return member.rackId().map(racks::contains).orElse(false);
    }

    String memberId() {
        return member.memberId();
    }

    PartitionSet current() {
        return member.current();
    }

    PartitionSet target() {
        PartitionSet.Builder target = PartitionSet.builder();
        partitions.forEach(target::addAll);
        return target.build();
    }
}
