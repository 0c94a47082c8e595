package io.millrace.coordinator.group.common;

import io.millrace.coordinator.TimerKey;

/** The timers of a group coordinator. */
public sealed interface GroupTimer extends TimerKey {

    /** A timer of one group. */
    sealed interface OfGroup extends GroupTimer {

        String groupId();
    }
    /** The session timeout of a member or a pending member ID. */
    record Session(String groupId, String memberId) implements OfGroup {}

    /** The timeout of the join phase. */
    record JoinPhase(String groupId) implements OfGroup {}

    /** The timeout of the sync phase. */
    record SyncPhase(String groupId) implements OfGroup {}

    /** The timeout for a member to revoke partitions. */
    record Revocation(String groupId, String memberId) implements OfGroup {}

    /** The timeout for a classic member of a consumer group to rejoin or sync. */
    record Rejoin(String groupId, String memberId) implements OfGroup {}

    /** The periodic check for expired offsets. */
    record OffsetExpiry() implements GroupTimer {}

    /** Runs the next slice of deleting the offsets of deleted topics. */
    record DeletedTopics() implements GroupTimer {}
}
