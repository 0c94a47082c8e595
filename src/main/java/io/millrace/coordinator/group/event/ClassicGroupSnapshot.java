package io.millrace.coordinator.group.event;

import java.util.List;
import java.util.Optional;

/**
 * The stored metadata of a classic group between rebalances. Immutable.
 *
 * @param protocolType empty for a group that only stores offsets
 * @param protocolName empty if there are no members
 * @param leaderId empty if there are no members
 * @param stateTimestampMs when the group entered this state; -1 in records written by old brokers
 */
public record ClassicGroupSnapshot(
        String protocolType,
        int generationId,
        Optional<String> protocolName,
        Optional<String> leaderId,
        long stateTimestampMs,
        List<Member> members) {
    public ClassicGroupSnapshot {
        members = List.copyOf(members);
    }

    /**
     * A member of the generation.
     *
     * @param subscription its metadata for the chosen protocol
     */
    public record Member(
            String memberId,
            Optional<String> groupInstanceId,
            ClientIdentity client,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            OpaqueBytes subscription,
            OpaqueBytes assignment) {}
}
