package io.millrace.coordinator.runtime;

import io.millrace.coordinator.Coordinator;
import io.millrace.coordinator.EventCodec;
import java.util.function.Supplier;

/**
 * The definition of one kind of coordinator. Immutable.
 *
 * @param topic the internal topic that stores its state
 * @param stateMachineFactory creates an empty state machine
 * @param effects runs the side effects of the state machines
 * @param commitTimeoutMs how long an append may wait for the in-sync replicas
 * @param loadBufferBytes how much of the log is replayed at a time
 * @param hasExternalWriters whether external clients may also write to the topic, in which case the state machine is reloaded
 *     after such a write
 */
public record CoordinatorKind<E>(
        String topic,
        Supplier<? extends Coordinator<E>> stateMachineFactory,
        EventCodec<E> codec,
        Effects effects,
        int commitTimeoutMs,
        int loadBufferBytes,
        boolean hasExternalWriters) {
    /** Creates a kind whose topic has no external writers. */
    public CoordinatorKind(
            String topic,
            Supplier<? extends Coordinator<E>> stateMachineFactory,
            EventCodec<E> codec,
            Effects effects,
            int commitTimeoutMs,
            int loadBufferBytes) {
        this(topic, stateMachineFactory, codec, effects, commitTimeoutMs, loadBufferBytes, false);
    }
}
