package io.millrace.coordinator.group.command;

import io.millrace.coordinator.Effect;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import java.util.List;

/**
 * An effect that deletes a share group's state for these partitions. Immutable.
 *
 * @param answered whether the coordinator waits for {@link ShareStateDeleted}
 */
public record DeleteShareState(String groupId, List<SharedTopic> topics, boolean answered) implements Effect {}
