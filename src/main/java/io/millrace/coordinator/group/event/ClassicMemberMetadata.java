package io.millrace.coordinator.group.event;

import java.util.List;

/** The metadata of a classic protocol member in a consumer group during online migration. Immutable. */
public record ClassicMemberMetadata(int sessionTimeoutMs, List<MemberProtocol> protocols) {
    public ClassicMemberMetadata {
        protocols = List.copyOf(protocols);
    }
}
