package io.millrace.coordinator.group.event;

import io.millrace.coordinator.group.assignor.PartitionSet;

/** A change to a consumer group. Each event is one record of {@code __consumer_offsets}. Immutable. */
public sealed interface ConsumerGroupEvent extends GroupEvent {
    /** Returns the ID of the affected group. */
    String groupId();

    /**
     * The group epoch was bumped because a subscription or the topic metadata changed.
     *
     * @param metadataHash the hash of the subscribed topics' metadata, used to detect the next change
     */
    record GroupEpoch(String groupId, int epoch, long metadataHash) implements ConsumerGroupEvent {}

    record GroupForgotten(String groupId) implements ConsumerGroupEvent {}

    /** A member joined or updated its metadata. */
    record MemberSpecified(String groupId, String memberId, ConsumerMemberSpec spec) implements ConsumerGroupEvent {}

    record MemberForgotten(String groupId, String memberId) implements ConsumerGroupEvent {}

    /** A new target assignment was computed for the group. */
    record TargetEpoch(String groupId, int epoch, long assignedMs) implements ConsumerGroupEvent {}

    record TargetForgotten(String groupId) implements ConsumerGroupEvent {}

    /** A member's part of the target assignment. */
    record TargetAssigned(String groupId, String memberId, PartitionSet target) implements ConsumerGroupEvent {}

    record MemberTargetForgotten(String groupId, String memberId) implements ConsumerGroupEvent {}

    /** A member's current assignment moved toward its target. */
    record MemberProgressed(String groupId, String memberId, CurrentAssignment progress)
            implements ConsumerGroupEvent {}

    record MemberProgressForgotten(String groupId, String memberId) implements ConsumerGroupEvent {}
}
