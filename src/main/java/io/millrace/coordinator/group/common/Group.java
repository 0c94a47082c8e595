package io.millrace.coordinator.group.common;

import io.millrace.common.OperationError;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;
import java.util.Optional;

/** The protocol-independent view of a group, used for offsets, listing and deletion. */
public interface Group {
    String groupId();

    /** Returns the protocol type, such as {@code consumer}. Empty for a group that only stores offsets. */
    String protocolType();

    /** Returns Kafka's name for the group's state. */
    String stateLabel();

    /** Returns Kafka's name for the group's type. */
    String typeLabel();

    /**
     * Returns whether a member subscribes to the topic. Also true if the members are consumers whose subscriptions are
     * unknown.
     */
    boolean isSubscribedTo(String topic);

    /** Rejects an offset commit from an unknown or fenced member. */
    Optional<OperationError> validateOffsetCommit(OffsetCommit commit);

    /** Validates one partition of a commit that has passed {@link #validateOffsetCommit}. */
    Optional<OperationError> validatePartitionCommit(OffsetCommit commit, OffsetCommit.PartitionOffset position);

    /** Rejects an offset fetch from a client that wrongly claims membership. */
    Optional<OperationError> validateOffsetFetch(OffsetFetch fetch);

    Optional<OperationError> validateOffsetDelete();

    Optional<OperationError> validateDeleteGroup();

    /** Returns the wall-clock time since which a committed offset has been unused, or empty if it is in use. */
    Optional<Long> unusedSinceMs(CommittedOffset committed);

    /** Returns whether the group has no current or pending members, so that it can be deleted with its last offset. */
    boolean isAbandoned();

    /** Returns the tombstone events that delete the group. Its offsets are deleted by separate events. */
    List<GroupEvent> tombstones();

    RebalanceLog history();

    /** Returns whether the group has current or pending members. */
    default boolean hasMembers() {
        return !isAbandoned();
    }

    /** Returns whether any member uses the Kafka protocol. No stream may then join or commit. */
    default boolean hasKafkaMembers() {
        return hasMembers();
    }

    /** Returns whether streams may commit without being members, because no other consumer would skip records. */
    default boolean acceptsStreamCommits() {
        return false;
    }

    /** Returns whether a stream that commits by event ID may join. */
    default boolean acceptsStreams() {
        return acceptsStreamCommits();
    }

    /** Returns the estimated heap size, without offsets, in constant time. */
    long heapBytes();

    /** Drops most diagnostic state. Called when groups have reached their heap limit. */
    default void trimDiagnostics() {
        history().trim();
    }
}
