package io.millrace.coordinator;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Builds the {@link Decision} for one command or timer. Each event is applied as soon as it is emitted, so the rest of
 * the decision sees its effect. Confined to one call of a state machine.
 */
public final class DecisionBuilder<E> {
    private final long nowMs;
    private final Consumer<E> apply;
    private final List<E> events = new ArrayList<>(1);
    private final List<CommandResponse<?>> responses = new ArrayList<>(1);
    private final List<TimerChange> timers = new ArrayList<>(1);
    private final List<Effect> effects = new ArrayList<>(0);

    /**
     * Starts an empty decision.
     *
     * @param nowMs the wall-clock time of the decision
     * @param apply the state machine's {@code apply} method
     */
    public DecisionBuilder(long nowMs, Consumer<E> apply) {
        this.nowMs = nowMs;
        this.apply = apply;
    }

    /** Returns the time of the decision, which is fixed for its duration. */
    public long nowMs() {
        return nowMs;
    }

    /** Applies an event and queues it for appending. */
    public void emit(E event) {
        apply.accept(event);
        events.add(event);
    }

    /** Completes a command successfully. */
    public <R> void respond(ReplyToken<R> to, R reply) {
        responses.add(new CommandResponse<>(to, Outcome.done(reply)));
    }

    /** Completes a command with a result or an error. */
    public <R> void complete(ReplyToken<R> to, Outcome<R> outcome) {
        responses.add(new CommandResponse<>(to, outcome));
    }

    /** Fails a command. */
    public void reject(ReplyToken<?> to, OperationError operationError) {
        responses.add(errorResponse(to, operationError));
    }

    /** Fails a command with an error message. */
    public void reject(ReplyToken<?> to, OperationError.Reason reason, String message) {
        reject(to, new OperationError(reason, message));
    }

    /** Schedules a timer to fire once after {@code delayMs}, replacing any earlier schedule. */
    public void schedule(TimerKey timer, long delayMs) {
        timers.add(new TimerChange.Schedule(timer, nowMs + delayMs));
    }

    /** Cancels a timer. */
    public void cancel(TimerKey timer) {
        timers.add(new TimerChange.Cancel(timer));
    }

    /** Queues a side effect to run once this decision is committed. */
    public void addEffect(Effect addEffect) {
        effects.add(addEffect);
    }

    /** Builds the decision. */
    public Decision<E> build() {
        return new Decision<>(events, responses, timers, effects);
    }

    private static <R> CommandResponse<R> errorResponse(ReplyToken<R> to, OperationError operationError) {
        return new CommandResponse<>(to, new Outcome.Refused<>(operationError));
    }
}
