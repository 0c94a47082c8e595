package io.millrace.coordinator.group.event;

import io.millrace.common.TopicPartition;

/** A change to the durable state of groups. Each event is one record of {@code __consumer_offsets}. Immutable. */
public sealed interface GroupEvent
        permits GroupEvent.OffsetCommitted,
                GroupEvent.TransactionalOffsetCommitted,
                GroupEvent.TransactionEnded,
                GroupEvent.OffsetForgotten,
                GroupEvent.ClassicGroupStored,
                GroupEvent.ClassicGroupForgotten,
                ConsumerGroupEvent,
                ShareGroupEvent,
                StreamsGroupEvent {

    /** An offset was committed, replacing any earlier one. */
    record OffsetCommitted(String groupId, TopicPartition partition, CommittedOffset committed) implements GroupEvent {}

    /** An offset was committed in a transaction and is pending until that ends. */
    record TransactionalOffsetCommitted(
            long producerId, short producerEpoch, String groupId, TopicPartition partition, CommittedOffset committed)
            implements GroupEvent {}

    /** A producer's transaction ended, and its pending offsets are committed or discarded. */
    record TransactionEnded(long producerId, short producerEpoch, int coordinatorEpoch, boolean commit)
            implements GroupEvent {}

    /** A committed offset was deleted or has expired. */
    record OffsetForgotten(String groupId, TopicPartition partition) implements GroupEvent {}

    /** A classic group has a new generation and assignment, has replaced a static member, or has become empty. */
    record ClassicGroupStored(String groupId, ClassicGroupSnapshot snapshot) implements GroupEvent {}

    /** A group was deleted. Its offsets are deleted by separate events. */
    record ClassicGroupForgotten(String groupId) implements GroupEvent {}
}
