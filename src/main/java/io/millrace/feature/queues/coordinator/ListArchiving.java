package io.millrace.feature.queues.coordinator;

import io.millrace.coordinator.Command;
import java.util.List;

/** Lists the share partitions with records that wait to be written to the DLQ. Immutable. */
public record ListArchiving() implements Command<List<ShareKey>> {}
