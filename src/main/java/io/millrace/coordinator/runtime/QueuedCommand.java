package io.millrace.coordinator.runtime;

import io.millrace.coordinator.Command;
import io.millrace.coordinator.Coordinator;
import io.millrace.coordinator.Decision;

/** A command in a shard's inbox, with its pending reply. Immutable. */
record QueuedCommand<R>(Command<R> command, PendingReply<R> reply) {
    <E> Decision<E> decide(Coordinator<E> machine, long nowMs) {
        return machine.decide(command, reply, nowMs);
    }
}
