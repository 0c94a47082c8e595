package io.millrace.coordinator.group.event;

import io.millrace.common.TopicId;
import io.millrace.coordinator.group.assignor.PartitionSet;
import java.util.List;

/** A change to a share group. Each event is one record of {@code __consumer_offsets}. Immutable. */
public sealed interface ShareGroupEvent extends GroupEvent {
    /** Returns the ID of the affected group. */
    String groupId();

    /** A member joined or updated its metadata. */
    record MemberSpecified(String groupId, String memberId, ShareMemberSpec spec) implements ShareGroupEvent {}

    record MemberForgotten(String groupId, String memberId) implements ShareGroupEvent {}

    /** The group epoch was bumped because a subscription or the topic metadata changed. */
    record GroupEpoch(String groupId, int epoch, long metadataHash) implements ShareGroupEvent {}

    record GroupForgotten(String groupId) implements ShareGroupEvent {}

    /** A new target assignment was computed for the group. */
    record TargetEpoch(String groupId, int epoch, long assignedMs) implements ShareGroupEvent {}

    record TargetForgotten(String groupId) implements ShareGroupEvent {}

    /** A member's part of the target assignment. */
    record TargetAssigned(String groupId, String memberId, PartitionSet target) implements ShareGroupEvent {}

    record MemberTargetForgotten(String groupId, String memberId) implements ShareGroupEvent {}

    /** A member was sent its assignment. */
    record MemberTold(String groupId, String memberId, int epoch, int previousEpoch, PartitionSet assigned)
            implements ShareGroupEvent {}

    record MemberToldForgotten(String groupId, String memberId) implements ShareGroupEvent {}

    /** Partitions of a topic. The topic name is included to make the log readable. */
    record SharedTopic(TopicId topicId, String name, List<Integer> partitions) {
        public SharedTopic {
            partitions = List.copyOf(partitions);
        }
    }

    /** The partitions for which the group has share state. Only these are assigned to members. */
    record StatesKept(String groupId, List<SharedTopic> initialized) implements ShareGroupEvent {
        public StatesKept {
            initialized = List.copyOf(initialized);
        }
    }

    record StatesForgotten(String groupId) implements ShareGroupEvent {}
}
