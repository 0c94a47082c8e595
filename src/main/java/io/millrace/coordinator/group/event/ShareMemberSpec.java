package io.millrace.coordinator.group.event;

import java.util.List;
import java.util.Optional;

/** The metadata that a share consumer has reported. Immutable. */
public record ShareMemberSpec(Optional<String> rackId, ClientIdentity client, List<String> topicNames) {
    public static final ShareMemberSpec UNKNOWN =
            new ShareMemberSpec(Optional.empty(), new ClientIdentity("", ""), List.of());

    public ShareMemberSpec {
        topicNames = List.copyOf(topicNames);
    }
}
