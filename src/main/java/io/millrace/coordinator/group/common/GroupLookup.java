package io.millrace.coordinator.group.common;

import java.util.Collection;
import java.util.Optional;

/** Looks up the groups of one shard, regardless of protocol. */
public interface GroupLookup {
    Optional<Group> byId(String groupId);

    /** Returns a view of all groups. */
    Collection<Group> all();
}
