package io.millrace.feature.queues.coordinator;

import io.millrace.coordinator.Command;

/**
 * Writes full snapshots of share partitions, so that their earlier records are no longer needed. Immutable.
 *
 * @param round identifies the checkpoint while this broker is the coordinator; a partition is written once per round
 * @param limit the maximum number of partitions to write at once. One with many delays takes several commands
 */
public record Checkpoint(long round, int limit) implements Command<Checkpoint.Reply> {
    /** Whether partitions remain to be written in this round. */
    public record Reply(boolean more) {}
}
