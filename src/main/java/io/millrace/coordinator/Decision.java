package io.millrace.coordinator;

import java.util.List;

/**
 * The result of one command or timer in a state machine. Immutable.
 *
 * @param events the events, already applied, to append in order as one batch
 * @param responses the responses to release once everything applied so far is committed; may include responses to earlier
 *     commands
 * @param timers the timer changes, in order
 * @param effects the side effects to run, in order, once everything applied so far is committed
 */
public record Decision<E>(
        List<E> events, List<CommandResponse<?>> responses, List<TimerChange> timers, List<Effect> effects) {
    public Decision {
        events = List.copyOf(events);
        responses = List.copyOf(responses);
        timers = List.copyOf(timers);
        effects = List.copyOf(effects);
    }
}
