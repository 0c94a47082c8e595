/**
 * The contract of a replicated state machine backed by an internal topic. Each command produces a {@link
 * io.millrace.coordinator.Decision}: events to append, responses and side effects to release once they are committed,
 * and timers to schedule. Pure and synchronous: the current time is passed in as an argument.
 * May use common.
 *
 * <p>There are two kinds of state. <em>Durable</em> state changes only in {@code apply(event)}, both live and during
 * replay. <em>Soft</em> state (sessions, deferred responses, a rebalance in progress) is not part of Kafka's record
 * formats and is lost on failover, as in Kafka: members notice and retry. When an append fails, the runtime discards
 * the state machine, including its soft state.
 *
 * <p>Owned by one coordinator shard's worker.
 */
@NullMarked
package io.millrace.coordinator;

import org.jspecify.annotations.NullMarked;
